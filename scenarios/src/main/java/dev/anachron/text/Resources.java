package dev.anachron.text;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Reads resources: a single shipped file as text, or all files below a folder as a map from
 * relative path to bytes.
 */
public final class Resources {
    private Resources() {}

    /** The text of a file that is shipped beside a class. */
    public static String text(Class<?> beside, String name) {
        try (InputStream in = beside.getResourceAsStream(name)) {
            return new String(
                    Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A folder beside this class: in its jar, or among the compiled classes. */
    public static SortedMap<String, byte[]> shipped(String folder) {
        try {
            URL url = Resources.class.getResource("/" + folder);
            return url != null && url.getProtocol().equals("file")
                    ? below(Path.of(url.toURI()))
                    : inJar(folder + "/");
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException("the resources in " + folder + " cannot be read", e);
        }
    }

    /** A folder on the disk; empty if there is none. */
    public static SortedMap<String, byte[]> below(Path folder) {
        SortedMap<String, byte[]> found = new TreeMap<>();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String path = folder.relativize(file).toString();
                    found.put(path.replace(File.separatorChar, '/'), Files.readAllBytes(file));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return found;
    }

    private static SortedMap<String, byte[]> inJar(String prefix)
            throws IOException, URISyntaxException {
        SortedMap<String, byte[]> found = new TreeMap<>();
        CodeSource code = Resources.class.getProtectionDomain().getCodeSource();
        Path jar =
                Path.of(code == null ? new URI("file:///") : code.getLocation().toURI());
        if (Files.isRegularFile(jar)) {
            try (ZipFile files = new ZipFile(jar.toFile())) {
                for (ZipEntry file : Collections.list(files.entries())) {
                    if (file.getName().startsWith(prefix) && !file.isDirectory()) {
                        found.put(
                                file.getName().substring(prefix.length()),
                                files.getInputStream(file).readAllBytes());
                    }
                }
            }
        }
        return found;
    }
}

package dev.anachron.plugin;

import dev.anachron.report.content.JarChecksum;
import dev.anachron.result.Sha256;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * A jar, a folder of classes or a folder of jars that was given with {@code --with}.
 *
 * @param given as the user named it
 * @param classes where its classes are; for a source file, the folder into which it was compiled
 * @param jars the jars directly in a folder that has no classes; else empty
 */
record CodeLocation(Path given, Path classes, List<Path> jars) {
    private static final String CLASS = ".class";

    /** A library's name and version, as Maven names jars: {@code library-1.2.jar}. */
    private static final Pattern VERSIONED = Pattern.compile("(.+?)-(\\d.*?)(\\.jar)?");

    /** The name of a library and its release. */
    record Versioned(String library, String release) {}

    static CodeLocation of(Path given, Path classes) throws UnusableProtocolException {
        CodeLocation place = new CodeLocation(given, classes, List.of());
        if (!Files.isDirectory(classes) || !place.classFiles().isEmpty()) {
            return place;
        }
        try (Stream<Path> files = Files.list(classes)) {
            return new CodeLocation(
                    given, classes, files.filter(CodeLocation::isJar).sorted().toList());
        } catch (IOException e) {
            throw place.unreadable(e);
        }
    }

    private static boolean isJar(Path file) {
        return file.toString().endsWith(".jar") && Files.isRegularFile(file);
    }

    List<Path> classPath() {
        return jars.isEmpty() ? List.of(classes) : jars;
    }

    /** The library and release that the file name tells; null if the name has no version. */
    @Nullable
    Versioned versioned() {
        Matcher name = VERSIONED.matcher(
                String.valueOf(given.toAbsolutePath().normalize().getFileName()));
        return name.matches() ? new Versioned(name.group(1), name.group(2)) : null;
    }

    List<JarChecksum> checksums() throws UnusableProtocolException {
        List<JarChecksum> all = new ArrayList<>();
        try {
            for (Path jar : classPath().stream().filter(Files::isRegularFile).toList()) {
                all.add(new JarChecksum(
                        String.valueOf(jar.getFileName()), Sha256.of(Files.readAllBytes(jar))));
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
        return all;
    }

    /**
     * The names of the classes in alphabetical order, so that protocols are always listed in the
     * same order.
     */
    List<String> classNames() throws UnusableProtocolException {
        return classFiles().stream()
                .filter(file -> !file.endsWith("-info.class") && !file.startsWith("META-INF"))
                .map(file -> file.substring(0, file.length() - CLASS.length()).replace('/', '.'))
                .sorted()
                .toList();
    }

    private List<String> classFiles() throws UnusableProtocolException {
        try {
            if (Files.isDirectory(classes)) {
                try (Stream<Path> files = Files.walk(classes)) {
                    return files.map(file -> classes.relativize(file)
                                    .toString()
                                    .replace(File.separatorChar, '/'))
                            .filter(file -> file.endsWith(CLASS))
                            .toList();
                }
            }
            try (ZipFile jar = new ZipFile(classes.toFile())) {
                return jar.stream()
                        .map(ZipEntry::getName)
                        .filter(file -> file.endsWith(CLASS))
                        .toList();
            }
        } catch (IOException | UncheckedIOException e) {
            throw unreadable(e);
        }
    }

    /**
     * Whether this place is a library rather than a place of protocols, since it refers to none of
     * these names.
     */
    boolean isLibrary(List<String> names) throws UnusableProtocolException {
        return !jars.isEmpty()
                || (Files.isRegularFile(classes) && !classFiles().isEmpty() && !refersTo(names));
    }

    /**
     * Whether this place refers to a class whose name begins like one of these. It loads no class,
     * since that may need optional jars.
     */
    boolean refersTo(List<String> names) throws UnusableProtocolException {
        // Class files name classes with slashes, in UTF-8 (JVMS 4.2.1).
        List<String> internal = names.stream()
                .map(name -> latin1(name.replace('.', '/').getBytes(StandardCharsets.UTF_8)))
                .toList();
        try (ZipFile jar = Files.isDirectory(classes) ? null : new ZipFile(classes.toFile())) {
            for (String file : classFiles()) {
                try (InputStream in = jar == null
                        ? Files.newInputStream(classes.resolve(file))
                        : jar.getInputStream(jar.getEntry(file))) {
                    if (internal.stream().anyMatch(latin1(in.readAllBytes())::contains)) {
                        return true;
                    }
                }
            }
            return false;
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** One character for each byte, for searching. */
    private static String latin1(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private UnusableProtocolException unreadable(Exception e) {
        return new UnusableProtocolException(
                given,
                e instanceof ZipException
                        ? "this is no jar; expected one, a folder of classes, a file in Java or a program"
                                + " (a script begins with #! or ends with .py or .js)"
                        : "it cannot be read: " + e.getMessage());
    }
}

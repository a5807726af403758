package dev.anachron.compat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Samples of the stored formats. They are packed, which keeps them unchanged. */
public final class Archives {
    static final Path ALL = Path.of("src/test/resources/dev/anachron/compat");

    private Archives() {}

    /** Unpacks an archive of a version into a new subfolder, and returns that. */
    public static Path unpacked(String version, String name, Path folder) throws IOException {
        Path into = Files.createTempDirectory(folder, name);
        try (ZipFile zip =
                new ZipFile(ALL.resolve(version).resolve(name + ".zip").toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                Path file = into.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                try (InputStream in = zip.getInputStream(entry)) {
                    Files.copy(in, file);
                }
            }
        }
        return into;
    }
}

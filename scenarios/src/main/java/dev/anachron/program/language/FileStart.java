package dev.anachron.program.language;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the first bytes of a file, which tell what kind of program it is. */
public final class FileStart {
    private FileStart() {}

    /** The first four bytes; empty if there are none. */
    public static String begin(Path file) {
        String first = head(file, 4);
        return first.length() < 4 ? "" : first;
    }

    /** At most this many bytes from the beginning; empty if the file cannot be read. */
    public static String head(Path file, int bytes) {
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(bytes), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}

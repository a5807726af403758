package dev.anachron.text;

import dev.anachron.result.InputFiles;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Reads a text file that a user named, and explains errors in plain words. */
public final class SavedText {
    /** Much more than a scenario may have, so that the loader can report the actual size. */
    private static final int LARGEST_BYTES = 8_000_000;

    private SavedText() {}

    /**
     * The text of a file, with a newline at the end of each line.
     *
     * @param expected the expected content, for messages
     */
    public static String read(String path, String expected) throws UnreadableFileException {
        return read(path, expected, LARGEST_BYTES);
    }

    /** Reads a text file with another limit. */
    public static String read(String path, String expected, int largestBytes)
            throws UnreadableFileException {
        try {
            Path file = Path.of(path);
            if (Files.isDirectory(file)) {
                throw new UnreadableFileException(path + " is a folder; expected " + expected);
            }
            InputFiles.add(file);
            try (InputStream in = Files.newInputStream(file)) {
                return read(path, in, expected, largestBytes);
            }
        } catch (InvalidPathException e) {
            throw new UnreadableFileException("'" + path + "' is not a path");
        } catch (IOException e) {
            throw new UnreadableFileException(path + ": " + reason(path, e));
        }
    }

    /** Why a file cannot be opened or read, for a message that begins with its path. */
    public static String reason(String path, IOException failure) {
        if (failure instanceof NoSuchFileException) {
            return "there is no such file" + hint(Path.of(path));
        }
        if (failure instanceof CharacterCodingException) {
            return "this is not UTF-8; save the file as UTF-8";
        }
        return failure instanceof AccessDeniedException
                ? "may not be read by you"
                : "cannot be read; expected a file";
    }

    /**
     * A hint at a file whose name differs only in upper and lower case, or in an ending that
     * Windows hides.
     */
    private static String hint(Path missing) {
        String name = String.valueOf(missing.getFileName());
        Path folder = missing.toAbsolutePath().getParent();
        String[] found = folder == null ? null : folder.toFile().list();
        return Stream.of(found == null ? new String[0] : found)
                .filter(other -> other.equalsIgnoreCase(name)
                        || other.equalsIgnoreCase(name + ".txt")
                        || other.equalsIgnoreCase(name.replaceFirst("\\.yaml$", ".yml"))
                        || other.equalsIgnoreCase(name.replaceFirst("\\.yml$", ".yaml")))
                .sorted()
                .findFirst()
                .map(other -> "; did you mean " + missing.resolveSibling(other) + "?")
                .orElse("");
    }

    /** Reads a text from a stream such as standard input. */
    public static String read(String name, InputStream in, String expected)
            throws IOException, UnreadableFileException {
        return read(name, in, expected, LARGEST_BYTES);
    }

    private static String read(String name, InputStream in, String expected, int largestBytes)
            throws IOException, UnreadableFileException {
        byte[] bytes = in.readNBytes(largestBytes + 1);
        if (bytes.length > largestBytes) {
            throw new UnreadableFileException(
                    name + " is larger than " + largestBytes + " bytes; expected " + expected);
        }
        try {
            return new Characters(new ByteArrayInputStream(bytes)).all();
        } catch (CharacterCodingException e) {
            throw new UnreadableFileException(name + ": " + reason(name, e));
        } catch (MalformedException e) {
            throw new UnreadableFileException(
                    name + ":" + e.line() + ":" + e.column() + ": " + e.what());
        }
    }
}

package dev.anachron.load.yaml;

import dev.anachron.load.Source;
import dev.anachron.text.SavedText;
import dev.anachron.text.UnreadableFileException;

import java.util.List;

/** Reads files that may name others beside them. */
public final class SourceFiles {
    private SourceFiles() {}

    /** As {@link SavedText#read(String, String)}. */
    public static Source read(String path, String expected) throws UnreadableFileException {
        return new Source(path, SavedText.read(path, expected), true);
    }

    /**
     * Reads a file that another one names. It must be in the same folder or below, so that a file
     * from others cannot show what else is on this machine.
     */
    public static Source beside(Source from, String name, String expected)
            throws UnreadableFileException {
        return read(pathBeside(from, name, expected), expected);
    }

    /** The path of such a file. */
    public static String pathBeside(Source from, String name, String expected)
            throws UnreadableFileException {
        if (!from.file()) {
            throw new UnreadableFileException("this text does not come from a file, so "
                    + Text.quoted(name) + " is not beside it");
        }
        int end = Math.max(from.name().lastIndexOf('/'), from.name().lastIndexOf('\\')) + 1;
        String down = name.replace('\\', '/');
        if (down.startsWith("/")
                || down.contains(":")
                || List.of(down.split("/", -1)).contains("..")) {
            throw new UnreadableFileException(Text.quoted(name) + " is elsewhere; expected "
                    + expected + " in the folder of this file, or in a folder below");
        }
        return from.name().substring(0, end) + down;
    }
}

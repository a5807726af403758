package dev.anachron.load.yaml;

import dev.anachron.text.UnreadableFileException;

import java.util.List;

/**
 * YAML text with the name of its source. If it comes from a file, it can refer to other files in
 * that file's folder.
 */
public interface YamlText {
    /** The name for messages, usually the file's path. */
    String name();

    String text();

    /** Whether the name is a path. */
    boolean file();

    /**
     * The path of a file that this text names. That file must be in the same folder or below, so
     * that a file from others cannot show what else is on this machine.
     */
    default String pathBeside(String other, String expected) throws UnreadableFileException {
        if (!file()) {
            throw new UnreadableFileException("this text does not come from a file, so "
                    + Text.quoted(other) + " is not beside it");
        }
        int end = Math.max(name().lastIndexOf('/'), name().lastIndexOf('\\')) + 1;
        String down = other.replace('\\', '/');
        if (down.startsWith("/")
                || down.contains(":")
                || List.of(down.split("/", -1)).contains("..")) {
            throw new UnreadableFileException(Text.quoted(other) + " is elsewhere; expected "
                    + expected + " in the folder of this file, or in a folder below");
        }
        return name().substring(0, end) + down;
    }
}

package dev.anachron.result;

import java.io.IOException;
import java.nio.file.Path;

/** A result cannot be written to its folder. The message tells users why. */
public final class CannotWriteException extends Exception {
    public CannotWriteException(String message) {
        super(message);
    }

    CannotWriteException(Path named, String why) {
        this("cannot write " + named + ": " + why);
    }

    CannotWriteException(Path named, IOException cause) {
        this(named, ResultFolder.reason(cause));
    }
}

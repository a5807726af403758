package dev.anachron.plugin;

import java.nio.file.Path;

/** A jar, folder or file has no usable protocol. The message tells users why. */
public final class UnusableProtocolException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String reason;

    UnusableProtocolException(Path place, String why) {
        super("--with " + place + ": " + why);
        this.reason = why;
    }

    /** The message without the option. */
    public String reason() {
        return reason;
    }
}

package dev.anachron.plugin;

import java.nio.file.Path;

/** A jar, folder or file has no usable protocol. The message tells users why. */
public final class UnusableProtocolException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String reason;
    private boolean ofMachine;

    UnusableProtocolException(Path place, String why) {
        super("--with " + place + ": " + why);
        this.reason = why;
    }

    /** The message without the option. */
    public String reason() {
        return reason;
    }

    static UnusableProtocolException ofMachine(Path place, String why) {
        UnusableProtocolException lack = new UnusableProtocolException(place, why);
        lack.ofMachine = true;
        return lack;
    }

    /** Whether a tool is missing, so that the code is not to blame. */
    public boolean isOfMachine() {
        return ofMachine;
    }
}

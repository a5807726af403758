package dev.anachron.cli.terminal;

import dev.anachron.check.Verdict.Status;

/** The colours of verdicts. */
public final class VerdictColours {
    private VerdictColours() {}

    public static String of(Terminal terminal, Status status, String text) {
        return switch (status) {
            case VALID -> terminal.good(text);
            case INVALID -> terminal.bad(text);
            case UNKNOWN -> terminal.doubtful(text);
        };
    }
}

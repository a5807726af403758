package dev.anachron.cli.terminal;

import dev.anachron.report.search.SearchOutcome;

/** The exit codes, on which users' scripts rely. */
public final class Exit {
    /** All expectations are met, or the runs are equal. */
    public static final int OK = 0;
    /** An expectation is not met, or the runs differ. */
    public static final int NOT_MET = 1;
    /** Bad usage or invalid input. */
    public static final int USAGE = 2;
    /** A checker has exceeded its budget, or a search has proved too little. */
    public static final int UNDECIDED = 3;
    /** An error in Anachron itself. */
    public static final int OWN_FAULT = 70;

    private Exit() {}

    public static int of(SearchOutcome outcome) {
        return switch (outcome) {
            case MET -> OK;
            case NOT_MET -> NOT_MET;
            case UNDECIDED -> UNDECIDED;
        };
    }
}

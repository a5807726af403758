package dev.anachron.report.search;

import java.util.List;

/**
 * The answer of many runs, which decides the exit code. A later constant outweighs an earlier one.
 */
public enum SearchOutcome {
    MET,
    UNDECIDED,
    NOT_MET;

    /**
     * The rule of all searches: one failure is enough, and success needs evidence.
     *
     * @param doubts the reasons for which runs without a failure prove too little
     */
    public static SearchOutcome of(boolean failed, List<Doubt> doubts) {
        return failed ? NOT_MET : doubts.isEmpty() ? MET : UNDECIDED;
    }

    /** The outcome of both together. */
    public SearchOutcome and(SearchOutcome other) {
        return compareTo(other) >= 0 ? this : other;
    }
}

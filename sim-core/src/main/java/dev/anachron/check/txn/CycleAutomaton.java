package dev.anachron.check.txn;

/**
 * A small automaton that reads the edges of a cycle, and decides which edges a forbidden cycle may
 * have in which order. For snapshot isolation, for example, it remembers whether the last edge was
 * a missed write, since two of these in a row are allowed.
 */
final class CycleAutomaton {
    /** The state after an edge that is not allowed. */
    static final int NO = -1;

    private final int states;
    private final int[] next;

    private CycleAutomaton(int states, int[] next) {
        this.states = states;
        this.next = next;
    }

    /** Allows every edge, to find the components with cycles. */
    static final CycleAutomaton ALL = new CycleAutomaton(1, new int[Edge.values().length]);

    /**
     * Accepts the cycles that a level forbids, except those with one missed write, which
     * {@link MissedWrites} finds.
     */
    static CycleAutomaton of(Isolation.Forbids forbids, Isolation.Time time) {
        // One row per state, with the next state for an edge WW, WR, RW and CONDITION.
        int[][] data = switch (forbids) {
            case WRITES -> new int[][] {{0, NO, NO, NO}};
            case WRITES_AND_READS, VANISHING, LOST_UPDATES, FRACTURED, CHAINS, ONE_MISSED ->
                new int[][] {{0, 0, NO, NO}};
            case MISSED_AFTER_READ -> new int[][] {{0, 1, NO, NO}, {0, 1, 0, 0}};
            case MISSED_APART -> new int[][] {{0, 0, 1, 1}, {0, 0, NO, NO}};
            case ITEMS -> new int[][] {{0, 0, 0, NO}};
            case ALL -> new int[][] {{0, 0, 0, 0}};
        };
        return of(data, forbids == Isolation.Forbids.WRITES ? Edge.WW : Edge.WR, time);
    }

    /** Accepts paths with at most one missed write, which the state counts. */
    static CycleAutomaton withOneMissed(Isolation.Time time) {
        return of(new int[][] {{0, 0, 1, 1}, {1, 1, NO, NO}}, Edge.WR, time);
    }

    /**
     * Builds the table. Edges of a session or of time act like the data edge {@code same}, if the
     * level considers them.
     */
    private static CycleAutomaton of(int[][] data, Edge same, Isolation.Time time) {
        int kinds = Edge.values().length;
        int[] next = new int[data.length * kinds];
        for (int state = 0; state < data.length; state++) {
            int like = data[state][same.label()];
            System.arraycopy(data[state], 0, next, state * kinds, data[state].length);
            next[state * kinds + Edge.SESSION.label()] = time == Isolation.Time.NONE ? NO : like;
            next[state * kinds + Edge.TIME.label()] = time == Isolation.Time.REAL ? like : NO;
        }
        return new CycleAutomaton(data.length, next);
    }

    int states() {
        return states;
    }

    /** The state after an edge, or {@link #NO}. */
    int next(int state, int label) {
        return next[state * (next.length / states) + Edge.of(label).label()];
    }
}

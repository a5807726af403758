package dev.anachron.check.linearizability;

import java.util.Arrays;

/**
 * A set of configurations, none of which covers another one. A configuration is one possible state
 * of the search, stored as a row of words:
 *
 * <ul>
 *   <li>the state of the object;
 *   <li><em>done</em>, a bit for each slot of an open call: the call has taken effect;
 *   <li><em>free</em>, a bit for each slot: the call need not take effect any more, and can still
 *       return. This holds for a call that only observes, once its answer has fitted. It also holds
 *       for a write that was open when another write took effect: it may have happened just before
 *       that one, which overwrote it. Such a write may still take effect later;
 *   <li>for each kind of effect, the number of calls of unknown outcome that were used so far,
 *       several {@link PackedCounts} in a word.
 * </ul>
 *
 * A configuration covers another one if it allows every continuation that the other one allows.
 */
final class Frontier {
    private static final int NONE = -1;
    private static final int COVERED = -1;

    /** The number of words of a mask. */
    private final int maskWords;
    /** The number of words of a configuration. */
    private final int width;

    private final long countTops;

    private long[] rows = new long[0];
    private int size;
    private int alive;
    /**
     * By state, its latest configuration; and by configuration, the previous one of the same state.
     */
    private int[] lastOfState = new int[0];

    private int[] previous = new int[0];
    private long comparisons;

    /**
     * An empty set.
     *
     * @param maskWords the number of words of a mask of all slots
     * @param counts the layout of the counts of calls of unknown outcome
     */
    Frontier(int maskWords, PackedCounts counts) {
        this.maskWords = maskWords;
        this.width = 1 + 2 * maskWords + counts.words();
        this.countTops = counts.tops();
    }

    int width() {
        return width;
    }

    /** The number of configurations ever added, including those that others cover by now. */
    int size() {
        return size;
    }

    /** The number of configurations that no other one covers. */
    int alive() {
        return alive;
    }

    /** The number of comparisons of configurations so far. */
    long comparisons() {
        return comparisons;
    }

    /** The memory that the frontier uses. */
    long bytes() {
        return (long) size * (width * (long) Long.BYTES + Integer.BYTES);
    }

    void clear() {
        for (int i = 0; i < size; i++) {
            int state = (int) rows[i * width];
            if (state != COVERED) {
                lastOfState[state] = NONE;
            }
        }
        size = 0;
        alive = 0;
    }

    /** Whether no later configuration covers this one. */
    boolean isAlive(int index) {
        return rows[index * width] != COVERED;
    }

    /** Copies a configuration. */
    void get(int index, long[] into) {
        System.arraycopy(rows, index * width, into, 0, width);
    }

    /** Adds a configuration and returns its number; negative if another one covers it already. */
    int add(long[] row) {
        int state = (int) row[0];
        makeRoom(state);
        for (int i = lastOfState[state]; i != NONE; i = previous[i]) {
            comparisons++;
            if (covers(rows, i * width, row, 0)) {
                return NONE;
            }
        }
        removeCoveredBy(row, state);
        System.arraycopy(row, 0, rows, size * width, width);
        previous[size] = lastOfState[state];
        lastOfState[state] = size;
        alive++;
        return size++;
    }

    private void removeCoveredBy(long[] row, int state) {
        int newer = NONE;
        for (int i = lastOfState[state]; i != NONE; i = previous[i]) {
            comparisons++;
            if (!covers(row, 0, rows, i * width)) {
                newer = i;
                continue;
            }
            rows[i * width] = COVERED;
            alive--;
            if (newer == NONE) {
                lastOfState[state] = previous[i];
            } else {
                previous[newer] = previous[i];
            }
        }
    }

    private void makeRoom(int state) {
        if (state >= lastOfState.length) {
            int from = lastOfState.length;
            lastOfState = Arrays.copyOf(lastOfState, Math.max(16, 2 * (state + 1)));
            Arrays.fill(lastOfState, from, lastOfState.length, NONE);
        }
        if (size == previous.length) {
            int to = Math.max(16, 2 * size);
            previous = Arrays.copyOf(previous, to);
            rows = Arrays.copyOf(rows, Math.multiplyExact(to, width));
        }
    }

    private boolean covers(long[] covering, int at, long[] other, int otherAt) {
        for (int word = 1; word <= maskWords; word++) {
            long free = covering[at + maskWords + word];
            if ((other[otherAt + maskWords + word] & ~free) != 0
                    || ((covering[at + word] ^ other[otherAt + word]) & ~free) != 0) {
                return false;
            }
        }
        for (int i = 1 + 2 * maskWords; i < width; i++) {
            // Subtracts all counts at once. A count keeps its top bit if the other's is no less.
            long difference = (other[otherAt + i] | countTops) - covering[at + i];
            if ((difference & countTops) != countTops) {
                return false;
            }
        }
        return true;
    }
}

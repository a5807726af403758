package dev.anachron.check.txn;

import java.util.Arrays;

/**
 * Sorts the committed transactions into <i>rows</i>, each with a certain order, for vector clocks.
 * Each session is a row. A transaction of unknown outcome may have taken effect after later ones of
 * its session, so it gets a row of its own unless it is the last.
 */
final class SessionRows {
    private static final int NONE = -1;

    /** All committed transactions, sorted by their rows. */
    private final int[] order;
    /** By transaction, its row. */
    private final int[] row;
    /** By transaction, its place in its row. */
    private final int[] place;
    /** By transaction, the one before it in its session; -1 if there is none. */
    private final int[] before;

    private final int rows;

    SessionRows(Transactions txns, ValueWriters writers) {
        int size = txns.size();
        this.row = new int[size];
        this.place = new int[size];
        this.before = new int[size];
        int[] last = new int[txns.sessions()];
        int[] lastCommitted = new int[txns.sessions()];
        Arrays.fill(last, NONE);
        Arrays.fill(lastCommitted, NONE);
        for (int i = 0; i < size; i++) {
            if (writers.committed(i)) {
                lastCommitted[txns.session(i)] = i;
            }
        }
        int count = 0;
        int nextRow = txns.sessions();
        for (int i = 0; i < size; i++) {
            int session = txns.session(i);
            before[i] = last[session];
            row[i] = NONE;
            if (!writers.committed(i)) {
                continue;
            }
            count++;
            if (txns.answered(i) || lastCommitted[session] == i) {
                row[i] = session;
                place[i] = last[session] == NONE ? 0 : place[last[session]] + 1;
                last[session] = i;
            } else {
                row[i] = nextRow++;
            }
        }
        this.rows = nextRow;
        int[] next = new int[rows + 1];
        for (int i = 0; i < size; i++) {
            if (row[i] != NONE) {
                next[row[i] + 1]++;
            }
        }
        for (int i = 0; i < rows; i++) {
            next[i + 1] += next[i];
        }
        this.order = new int[count];
        for (int i = 0; i < size; i++) {
            if (row[i] != NONE) {
                order[next[row[i]]++] = i;
            }
        }
    }

    int[] order() {
        return order;
    }

    int rows() {
        return rows;
    }

    int row(int transaction) {
        return row[transaction];
    }

    int place(int transaction) {
        return place[transaction];
    }

    int before(int transaction) {
        return before[transaction];
    }
}

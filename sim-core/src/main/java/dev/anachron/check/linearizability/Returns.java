package dev.anachron.check.linearizability;

import java.util.Arrays;

/**
 * The open operations in the order of their returns; if these are equal, in the order of their
 * numbers. A binary heap.
 */
final class Returns {
    private long[] returnNanos = new long[16];
    /** The number of the operation in the high half, and that of its cluster in the low half. */
    private long[] payloads = new long[16];

    private int size;

    void clear() {
        size = 0;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** The next return. */
    long firstNanos() {
        return returnNanos[0];
    }

    /** The number of the operation that returns next. */
    int firstOperation() {
        return (int) (payloads[0] >>> Integer.SIZE);
    }

    /** The cluster of the operation that returns next. */
    int firstCluster() {
        return (int) payloads[0];
    }

    void add(long returnedNanos, int operation, int cluster) {
        if (size == returnNanos.length) {
            returnNanos = Arrays.copyOf(returnNanos, 2 * size);
            payloads = Arrays.copyOf(payloads, 2 * size);
        }
        siftUp(size++, returnedNanos, (long) operation << Integer.SIZE | cluster);
    }

    /**
     * Removes the first operation. The gap moves down to a leaf before the last operation fills it.
     * The last operation nearly always belongs there, so no comparisons with it are needed on the
     * way.
     */
    void removeFirst() {
        size--;
        int gap = 0;
        int child = 1;
        while (child < size) {
            child += child + 1 < size ? earlier(child + 1, child) : 0;
            move(child, gap);
            gap = child;
            child = 2 * gap + 1;
        }
        siftUp(gap, returnNanos[size], payloads[size]);
    }

    /** Moves an operation up from a place while it is earlier than those above it. */
    private void siftUp(int from, long risingNanos, long rising) {
        int place = from;
        while (place > 0) {
            int parent = (place - 1) >>> 1;
            if (!later(parent, risingNanos, rising)) {
                break;
            }
            move(parent, place);
            place = parent;
        }
        returnNanos[place] = risingNanos;
        payloads[place] = rising;
    }

    /**
     * 1 if the first operation returns before the second, otherwise 0. It is computed without a
     * branch, which no processor could predict.
     */
    private int earlier(int left, int right) {
        long order = returnNanos[left] == returnNanos[right]
                ? payloads[left] - payloads[right]
                : returnNanos[left] - returnNanos[right];
        return (int) (order >>> (Long.SIZE - 1));
    }

    private boolean later(int place, long otherNanos, long otherPayload) {
        return returnNanos[place] > otherNanos
                || (returnNanos[place] == otherNanos && payloads[place] > otherPayload);
    }

    private void move(int from, int to) {
        returnNanos[to] = returnNanos[from];
        payloads[to] = payloads[from];
    }
}

package dev.anachron.check.linearizability;

import java.util.Arrays;

/**
 * Work to do, as a queue with two ends: entries added at the front are taken first, the latest of
 * these before the others. Those added at the back follow in their order.
 */
final class WorkDeque {
    private int[] front = new int[16];
    private int inFront;
    private int[] behind = new int[16];
    private int head;
    private int tail;

    boolean isEmpty() {
        return inFront == 0 && head == tail;
    }

    void clear() {
        inFront = 0;
        head = 0;
        tail = 0;
    }

    void addFirst(int entry) {
        if (inFront == front.length) {
            front = Arrays.copyOf(front, 2 * inFront);
        }
        front[inFront++] = entry;
    }

    void addLast(int entry) {
        if (tail == behind.length) {
            behind = Arrays.copyOf(behind, 2 * tail);
        }
        behind[tail++] = entry;
    }

    int removeFirst() {
        return inFront > 0 ? front[--inFront] : behind[head++];
    }
}

package dev.anachron.check.linearizability;

import dev.anachron.check.IntList;

/**
 * Work to do, as a queue with two ends: entries added at the front are taken first, the latest of
 * these before the others. Those added at the back follow in their order.
 */
final class WorkDeque {
    private final IntList front = new IntList();
    private final IntList behind = new IntList();
    private int head;

    boolean isEmpty() {
        return front.size() == 0 && head == behind.size();
    }

    void clear() {
        front.cut(0);
        behind.cut(0);
        head = 0;
    }

    void addFirst(int entry) {
        front.add(entry);
    }

    void addLast(int entry) {
        behind.add(entry);
    }

    int removeFirst() {
        return front.size() > 0 ? front.removeLast() : behind.get(head++);
    }
}

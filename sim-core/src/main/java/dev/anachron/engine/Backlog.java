package dev.anachron.engine;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Work that waits for a process: messages and due timers, first in, first out. It is a ring of
 * parallel arrays, so waiting creates no objects.
 */
final class Backlog {
    private static final int FIRST_LENGTH = 8;
    private static final @Nullable Object[] NO_WORKS = {};
    private static final long[] NO_NUMBERS = {};

    // Most processes never have work that waits.
    private @Nullable Object[] works = NO_WORKS;
    private long[] words = NO_NUMBERS;
    private long[] instants = NO_NUMBERS;
    private int first;
    private int size;

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /**
     * Adds work.
     *
     * @param work a message or a timer
     * @param word the number of the message, or of the timer's latest setting
     * @param atNanos when the message arrived, or when the timer was due
     */
    void add(Object work, long word, long atNanos) {
        if (size == works.length) {
            grow();
        }
        int slot = (first + size) & (works.length - 1);
        works[slot] = work;
        words[slot] = word;
        instants[slot] = atNanos;
        size++;
    }

    /** The first work; there must be one. */
    Object work() {
        return Objects.requireNonNull(works[first]);
    }

    long word() {
        return words[first];
    }

    long atNanos() {
        return instants[first];
    }

    void removeFirst() {
        works[first] = null;
        first = (first + 1) & (works.length - 1);
        size--;
    }

    /** Moves all work of another backlog here. */
    void addAll(Backlog other) {
        while (!other.isEmpty()) {
            add(other.work(), other.word(), other.atNanos());
            other.removeFirst();
        }
    }

    void clear() {
        while (!isEmpty()) {
            removeFirst();
        }
    }

    private void grow() {
        int length = works.length;
        int more = Math.max(FIRST_LENGTH, 2 * length);
        @Nullable Object[] moreWorks = new Object[more];
        long[] moreWords = new long[more];
        long[] moreInstants = new long[more];
        for (int i = 0; i < size; i++) {
            int slot = (first + i) & (length - 1);
            moreWorks[i] = works[slot];
            moreWords[i] = words[slot];
            moreInstants[i] = instants[slot];
        }
        works = moreWorks;
        words = moreWords;
        instants = moreInstants;
        first = 0;
    }
}

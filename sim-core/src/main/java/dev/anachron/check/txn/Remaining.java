package dev.anachron.check.txn;

import java.util.Arrays;

/**
 * Doubly linked lists ("rows") of numbers, in arrays, for a search that backtracks. A number can be
 * taken out in constant time, and put back if that happens in reverse order. Index {@code numbers +
 * row} marks the end of a row.
 */
final class Remaining {
    private final int[] next;
    private final int[] previous;
    private final int numbers;

    /** Rows without any numbers yet. */
    Remaining(int numbers, int rows) {
        this.numbers = numbers;
        this.next = new int[numbers + rows];
        this.previous = new int[numbers + rows];
        Arrays.setAll(next, i -> i);
        Arrays.setAll(previous, i -> i);
    }

    /** Puts a number at the end of a row. */
    void add(int row, int number) {
        int end = numbers + row;
        next[number] = end;
        previous[number] = previous[end];
        putBack(number);
    }

    void take(int number) {
        next[previous[number]] = next[number];
        previous[next[number]] = previous[number];
    }

    void putBack(int number) {
        next[previous[number]] = number;
        previous[next[number]] = number;
    }

    int first(int row) {
        return next[numbers + row];
    }

    int after(int number) {
        return next[number];
    }

    /** Whether this is the end of a row instead of a number. */
    boolean isEnd(int number) {
        return number >= numbers;
    }
}

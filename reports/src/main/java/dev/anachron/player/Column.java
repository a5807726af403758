package dev.anachron.player;

import java.util.Arrays;

/** A column of numbers that can grow. */
final class Column {
    private static final long[] EMPTY = {};

    /** Every entry of a log has columns, and most of them stay empty. */
    private long[] numbers = EMPTY;

    private int size;

    void add(long number) {
        if (size == numbers.length) {
            numbers = Arrays.copyOf(numbers, 2 * size + 2);
        }
        numbers[size++] = number;
    }

    long get(int row) {
        return numbers[row];
    }

    void set(int row, long number) {
        numbers[row] = number;
    }

    int size() {
        return size;
    }

    Numbers numbers() {
        return Numbers.of(Arrays.copyOf(numbers, size));
    }
}

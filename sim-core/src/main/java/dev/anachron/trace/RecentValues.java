package dev.anachron.trace;

import dev.anachron.base.BinarySearch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A ring buffer of the latest values, looked up by their ascending numbers. It has no entry
 * objects, since every event of a trace passes through.
 */
final class RecentValues<V> {
    private final int capacity;
    private final List<V> values = new ArrayList<>();
    private long[] numbers = new long[16];

    /** The slot of the oldest value, which the next one replaces once all slots are used. */
    private int oldest;

    RecentValues(int capacity) {
        this.capacity = capacity;
    }

    void add(long number, V value) {
        int size = values.size();
        if (size == capacity) {
            numbers[oldest] = number;
            values.set(oldest, value);
            oldest = slot(1);
            return;
        }
        if (size == numbers.length) {
            numbers = Arrays.copyOf(numbers, 2 * size);
        }
        numbers[size] = number;
        values.add(value);
    }

    /** Null for a number that is forgotten, or was never added. */
    @Nullable
    V get(long number) {
        if (values.isEmpty()) {
            return null;
        }
        int last = values.size() - 1;
        long withoutGaps = last - (numbers[slot(last)] - number);
        int index = withoutGaps >= 0
                        && withoutGaps <= last
                        && numbers[slot((int) withoutGaps)] == number
                ? (int) withoutGaps
                : BinarySearch.first(0, last, at -> numbers[slot(at)] >= number);
        return numbers[slot(index)] == number ? values.get(slot(index)) : null;
    }

    private int slot(int index) {
        return oldest + index - (oldest + index < capacity ? 0 : capacity);
    }
}

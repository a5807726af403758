package dev.anachron.base;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The reading of a logical clock: one number (Lamport, "Time, clocks, and the ordering of events in
 * a distributed system", 1978), or one per node (Fidge, 1988; Mattern, 1989).
 */
public record LogicalTime(List<Long> counts) implements Described {
    public LogicalTime {
        counts = List.copyOf(counts);
    }

    /** Whether this time is less: not greater in any number, and not equal. */
    public boolean isBefore(LogicalTime other) {
        for (int i = 0; i < counts.size(); i++) {
            if (counts.get(i) > other.counts.get(i)) {
                return false;
            }
        }
        return !counts.equals(other.counts);
    }

    @Override
    public void describe(Description to) {
        to.value(toString());
    }

    /** {@code 5} or {@code [2 0 1]}. */
    @Override
    public String toString() {
        return counts.size() == 1
                ? counts.getFirst().toString()
                : counts.stream()
                        .map(count -> Long.toString(count))
                        .collect(Collectors.joining(" ", "[", "]"));
    }
}

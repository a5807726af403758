package dev.anachron.engine.loop;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A table of scheduled events, one per row: the event and its place in the order of scheduling. The
 * owner of the table knows the times. Rows are reused, so scheduling creates no objects.
 */
final class Entries {
    private long[] sequences;
    private @Nullable Event[] events;

    Entries(int rows) {
        sequences = new long[rows];
        events = new Event[rows];
    }

    void grow(int rows) {
        sequences = Arrays.copyOf(sequences, rows);
        events = Arrays.copyOf(events, rows);
    }

    void set(int row, long sequence, Event event) {
        sequences[row] = sequence;
        events[row] = event;
    }

    void copy(Entries from, int fromRow, int row) {
        set(row, from.sequence(fromRow), from.event(fromRow));
    }

    /** Removes the events of the first rows. */
    void clear(int rows) {
        Arrays.fill(events, 0, rows, null);
    }

    long sequence(int row) {
        return sequences[row];
    }

    Event event(int row) {
        return Objects.requireNonNull(events[row]);
    }
}

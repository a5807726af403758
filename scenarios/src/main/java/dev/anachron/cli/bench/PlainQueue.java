package dev.anachron.cli.bench;

import java.util.PriorityQueue;

/**
 * The reference for measurements: a {@link PriorityQueue} with a constant number of entries. The
 * earliest is removed and inserted again later, without actions or new objects, and with a simple
 * comparison.
 */
public final class PlainQueue {
    private static final class Entry {
        long atNanos;
        long sequence;
    }

    private final PriorityQueue<Entry> queue = new PriorityQueue<>((a, b) -> {
        int byTime = Long.compare(a.atNanos, b.atNanos);
        return byTime != 0 ? byTime : Long.compare(a.sequence, b.sequence);
    });
    private final Delays delays = new Delays();
    private long nowNanos;
    private long sequence;

    /** A queue with this number of entries. */
    public PlainQueue(int pending) {
        for (int i = 0; i < pending; i++) {
            schedule(new Entry(), delays.draw());
        }
    }

    private void schedule(Entry entry, long atNanos) {
        entry.atNanos = atNanos;
        entry.sequence = sequence++;
        queue.add(entry);
    }

    /** Removes and inserts this often; returns the virtual time of the last entry. */
    public long run(long events) {
        for (long i = 0; i < events; i++) {
            Entry earliest = queue.remove();
            nowNanos = earliest.atNanos;
            schedule(earliest, nowNanos + delays.next());
        }
        return nowNanos;
    }
}

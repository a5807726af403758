package dev.anachron.engine;

import dev.anachron.base.SimTime;
import dev.anachron.spi.Timer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The timers of one process, found by their values in a hash table that is never iterated in its
 * own order.
 *
 * <p>Deadlines are lazy. A timer that is set again for a later instant leaves its event in the
 * queue. If the timer is not due yet when the event comes, the event is scheduled again. So a timer
 * that is reset with every message costs the queue nothing.
 */
final class Timers {
    /** One timer and its state. */
    static final class Entry {
        final Timer timer;
        /**
         * The number of its latest setting or cancellation. A due timer only counts if it still has
         * this number.
         */
        long generation;

        boolean armed;
        /** Whether it is due and waits for its process. */
        boolean waiting;

        long localSetNanos;
        long localDueNanos;
        long dueNanos;
        /** When it would be due if no fault had changed the clock's speed since it was set. */
        long properlyDueNanos;

        /** The instant of its event in the queue, or {@link SimTime#NEVER}. */
        long askedAtNanos = SimTime.NEVER;
        /** The number of its current event in the queue, from 1; earlier events are ignored. */
        long question;

        /** The input whose handler set it last. */
        int cause;

        Entry(Timer timer) {
            this.timer = timer;
        }

        long lengthNanos() {
            return localDueNanos - localSetNanos;
        }

        private boolean outlasts(Entry other) {
            return lengthNanos() == other.lengthNanos()
                    ? generation < other.generation
                    : lengthNanos() > other.lengthNanos();
        }

        private boolean isIdle() {
            return !armed && askedAtNanos == SimTime.NEVER;
        }
    }

    /** A larger table belongs to an overloaded node, and is too costly to search after every handler. */
    private static final int SEARCHED_SLOTS = 1024;

    private @Nullable Entry[] table = new Entry[8];
    private int size;
    private long settings;
    /** The timers used last, since a process sets a few timers again and again. */
    private final @Nullable Entry[] recent = new Entry[4];

    private int oldest;

    /** The entry of the timer, or null. */
    @Nullable
    Entry find(Timer timer) {
        for (Entry entry : recent) {
            if (entry != null && entry.timer == timer) {
                return entry;
            }
        }
        Entry entry = table[slotOf(timer)];
        recent[oldest] = entry;
        oldest = (oldest + 1) % recent.length;
        return entry;
    }

    /** Sets a timer for an instant, by the process's own clock and in true time. */
    Entry arm(Timer timer, long localDueNanos, long dueNanos) {
        Entry entry = find(timer);
        if (entry == null) {
            entry = new Entry(timer);
            table[slotOf(timer)] = entry;
            size++;
        }
        entry.generation = ++settings;
        entry.armed = true;
        entry.waiting = false;
        entry.localDueNanos = localDueNanos;
        entry.dueNanos = dueNanos;
        if (4 * size > 3 * table.length) {
            rebuild();
        }
        return entry;
    }

    void disarm(Entry entry) {
        entry.armed = false;
        entry.waiting = false;
        entry.generation = ++settings;
    }

    /** The timers that are set, in the order of setting. */
    List<Entry> armed() {
        List<Entry> armed = new ArrayList<>();
        for (Entry entry : table) {
            if (entry != null && entry.armed) {
                armed.add(entry);
            }
        }
        armed.sort(Comparator.comparingLong(entry -> entry.generation));
        return armed;
    }

    /** The traced timer that was set for the longest time, and of several the first; null if none is known. */
    @Nullable
    Entry longest() {
        if (table.length > SEARCHED_SLOTS) {
            return null;
        }
        Entry longest = null;
        for (Entry entry : table) {
            if (entry != null
                    && entry.armed
                    && entry.timer.isTraced()
                    && (longest == null || entry.outlasts(longest))) {
                longest = entry;
            }
        }
        return longest;
    }

    /** Removes all timers; their events in the queue are ignored. */
    void clear() {
        for (Entry entry : table) {
            if (entry != null) {
                entry.question = 0;
            }
        }
        Arrays.fill(table, null);
        Arrays.fill(recent, null);
        size = 0;
    }

    // The table

    private int slotOf(Timer timer) {
        int mask = table.length - 1;
        int slot = home(timer, mask);
        Entry entry = table[slot];
        while (entry != null && entry.timer != timer && !entry.timer.equals(timer)) {
            slot = (slot + 1) & mask;
            entry = table[slot];
        }
        return slot;
    }

    private static int home(Timer timer, int mask) {
        int hash = timer.hashCode() * 0x9e3779b9;
        return (hash ^ hash >>> 15) & mask;
    }

    /** Makes room by removing timers that are not set and have no event in the queue. */
    private void rebuild() {
        Arrays.fill(recent, null);
        @Nullable Entry[] old = table;
        int kept = 0;
        for (Entry entry : old) {
            kept += entry == null || entry.isIdle() ? 0 : 1;
        }
        table = new Entry[2 * kept >= old.length ? 2 * old.length : old.length];
        size = kept;
        for (Entry entry : old) {
            if (entry != null && !entry.isIdle()) {
                table[slotOf(entry.timer)] = entry;
            }
        }
    }
}

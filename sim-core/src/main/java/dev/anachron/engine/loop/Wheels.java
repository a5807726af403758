package dev.anachron.engine.loop;

import org.jspecify.annotations.Nullable;

/**
 * Holds the far events of the {@link EventQueue} on eleven wheels, one for each six bits of a time.
 * Each wheel has 64 buckets. A bucket of the lowest wheel covers one nanosecond, and a bucket of
 * each other wheel covers 64 times as much as one of the wheel below. An event is on the wheel of
 * the highest bits in which its time differs from the current time of the wheels. This is a radix
 * heap of base 64 (Ahuja, Mehlhorn, Orlin and Tarjan, 1990), arranged like the hierarchical timing
 * wheels of Varghese and Lauck (1987). Adding an event takes a few instructions, however many there
 * are. The wheels cover all 292 years that a {@code long} of nanoseconds can count.
 */
final class Wheels {
    static final int DIGIT_BITS = 6;

    private static final int DIGITS = 1 << DIGIT_BITS;
    /** Enough wheels for the 63 bits of a time. */
    private static final int WHEELS = 11;

    private static final int ROWS = 128;

    /**
     * A part of a bucket's table. Buckets share their trays, so that memory is only needed for the
     * pending events.
     */
    private static final class Tray {
        final long[] atNanos = new long[ROWS];
        final Entries entries = new Entries(ROWS);
        /** The next full tray of the bucket, or the next unused one. */
        @Nullable
        Tray next;
    }

    /** The tray that is being filled; null for an empty bucket. */
    private final @Nullable Tray[] buckets = new Tray[WHEELS * DIGITS];

    private final int[] counts = new int[WHEELS * DIGITS];
    /**
     * By wheel, a bit for each bucket that is not empty; and below, a bit for each wheel that is
     * not empty.
     */
    private final long[] occupied = new long[WHEELS];

    private int occupiedWheels;
    private @Nullable Tray unused;
    /** The current time of the wheels. No event on them is earlier. */
    private long turnedTo;

    // Adding

    void add(long atNanos, long sequence, Event event) {
        int bucket = occupy(atNanos);
        int row = counts[bucket]++ & (ROWS - 1);
        Tray tray = tray(bucket, row);
        tray.atNanos[row] = atNanos;
        tray.entries.set(row, sequence, event);
    }

    void add(long atNanos, Entries from, int fromRow) {
        int bucket = occupy(atNanos);
        int row = counts[bucket]++ & (ROWS - 1);
        Tray tray = tray(bucket, row);
        tray.atNanos[row] = atNanos;
        tray.entries.copy(from, fromRow, row);
    }

    private int occupy(long atNanos) {
        int topBit = 63 - Long.numberOfLeadingZeros((atNanos ^ turnedTo) | 1);
        int wheel = topBit / DIGIT_BITS;
        int digit = (int) (atNanos >>> (wheel * DIGIT_BITS)) & (DIGITS - 1);
        occupied[wheel] |= 1L << digit;
        occupiedWheels |= 1 << wheel;
        return wheel << DIGIT_BITS | digit;
    }

    /** The tray of a bucket with this row free; a full one gets a successor. */
    private Tray tray(int bucket, int row) {
        Tray filling = buckets[bucket];
        if (filling == null || row == 0) {
            Tray fresh = unused;
            if (fresh == null) {
                fresh = new Tray();
            } else {
                unused = fresh.next;
            }
            fresh.next = filling;
            buckets[bucket] = fresh;
            filling = fresh;
        }
        return filling;
    }

    // The earliest bucket; there must be one

    private int wheel() {
        return Integer.numberOfTrailingZeros(occupiedWheels);
    }

    private int earliest() {
        int wheel = wheel();
        return wheel << DIGIT_BITS | Long.numberOfTrailingZeros(occupied[wheel]);
    }

    /** The width of the earliest bucket, as a power of 2 in nanoseconds. */
    int bits() {
        return wheel() * DIGIT_BITS;
    }

    /** The number of events in the earliest bucket. */
    int count() {
        return counts[earliest()];
    }

    /** Whether there is a bucket narrower than 2 to the power of {@code bits} nanoseconds. */
    boolean isWithin(int bits) {
        return occupiedWheels != 0 && bits() < bits;
    }

    /** Turns the wheels to the first nanosecond of the bucket. */
    void turn() {
        int bucket = earliest();
        int bits = bits();
        long digit = bucket & (DIGITS - 1);
        int above = bits + DIGIT_BITS;
        long start = above >= Long.SIZE ? 0 : turnedTo >>> above << above;
        turnedTo = start | digit << bits;
    }

    /** Distributes the events of the bucket to the wheels below. */
    void dealOut() {
        int bucket = earliest();
        int rows = rowsOfLast(bucket);
        for (Tray tray = empty(bucket); tray != null; tray = putAway(tray, rows), rows = ROWS) {
            for (int row = 0; row < rows; row++) {
                add(tray.atNanos[row], tray.entries, row);
            }
        }
    }

    /** Moves the events of the bucket to the tournament. */
    void moveTo(Tournament near) {
        int bucket = earliest();
        int rows = rowsOfLast(bucket);
        for (Tray tray = empty(bucket); tray != null; tray = putAway(tray, rows), rows = ROWS) {
            for (int row = 0; row < rows; row++) {
                near.seat(tray.atNanos[row], tray.entries, row);
            }
        }
    }

    /** The number of events in the tray that was being filled. */
    private int rowsOfLast(int bucket) {
        return (counts[bucket] - 1 & ROWS - 1) + 1;
    }

    private @Nullable Tray empty(int bucket) {
        int wheel = bucket >> DIGIT_BITS;
        occupied[wheel] &= ~(1L << bucket);
        if (occupied[wheel] == 0) {
            occupiedWheels &= ~(1 << wheel);
        }
        counts[bucket] = 0;
        Tray last = buckets[bucket];
        buckets[bucket] = null;
        return last;
    }

    /** Frees a tray for other buckets; returns the previous one of its bucket. */
    private @Nullable Tray putAway(Tray tray, int rows) {
        Tray before = tray.next;
        tray.entries.clear(rows);
        tray.next = unused;
        unused = tray;
        return before;
    }

    // Turning

    /**
     * Turns the wheels to the block of 2 to the power of {@code bits} nanoseconds around this
     * instant.
     */
    void turnTo(long atNanos, int bits) {
        turnedTo = atNanos >>> bits << bits;
    }

    long turnedTo() {
        return turnedTo;
    }
}

package dev.anachron.engine.loop;

import java.util.Arrays;

/**
 * The near events of the {@link EventQueue}. Each event has a seat, and the seats play a knock-out
 * tournament that the earliest event wins. The winner of a match goes on to the next one, up to the
 * final. When an event is added or removed, only the matches between its seat and the final are
 * played again. Their number is the logarithm of the number of seats.
 *
 * <p>A player is a number that consists of the time and, in the low bits, the seat. The smaller
 * number wins. Java compiles this choice without a branch: no processor can predict which of
 * two events is earlier, and a wrong prediction costs more than all matches up to the final. The
 * order of scheduling is compared only between events of one instant.
 *
 * <p>All events are in one block of 2<sup>36</sup> nanoseconds, about a minute, and a player
 * contains the time within this block. With the seat this makes 60 bits, so it cannot overflow.
 */
final class Tournament {
    static final int BLOCK_BITS = 36;

    private static final long IN_BLOCK = (1L << BLOCK_BITS) - 1;
    private static final int SEAT_BITS = 24;
    private static final int SEATS_AT_MOST = 1 << SEAT_BITS;
    private static final int SEATS_AT_LEAST = 16;
    private static final int NO_SEAT = -1;
    /** The player of an empty seat, which loses every match. */
    private static final long NOBODY = Long.MAX_VALUE;

    private final Entries entries = new Entries(SEATS_AT_LEAST);
    private int seats;
    /**
     * Match m is between the winners of matches 2m and 2m + 1. Match 1 is the final, and the seats
     * come last.
     */
    private long[] winners = new long[2 * SEATS_AT_LEAST];

    private int[] freeSeats = new int[SEATS_AT_LEAST];
    private int freeCount;
    /**
     * The seat of the event taken last, until another event takes it or the matches are settled.
     */
    private int vacatedSeat;

    private long blockNanos;

    // The event taken last
    private long atNanos;
    private int seat;

    Tournament() {
        open(0, 0);
    }

    // Seats

    /** Starts again without players, in the block of this instant. */
    void open(long at, int players) {
        blockNanos = at & ~IN_BLOCK;
        vacatedSeat = NO_SEAT;
        freeCount = 0;
        resize(Math.max(SEATS_AT_LEAST, 2 * Integer.highestOneBit(players)), 0);
    }

    /** Doubles the number of seats. */
    void grow() {
        int before = seats;
        resize(2 * before, before);
        System.arraycopy(winners, before, winners, seats, before);
        Arrays.fill(winners, seats + before, 2 * seats, NOBODY);
        playAll();
    }

    private void resize(int wanted, int taken) {
        if (wanted > SEATS_AT_MOST) {
            throw new IllegalStateException(SEATS_AT_MOST + " events at one instant are too many");
        }
        if (wanted > freeSeats.length) {
            entries.grow(wanted);
            winners = Arrays.copyOf(winners, 2 * wanted);
            freeSeats = Arrays.copyOf(freeSeats, wanted);
        }
        seats = wanted;
        if (taken == 0) {
            Arrays.fill(winners, 0, 2 * seats, NOBODY);
        }
        for (int free = seats - 1; free >= taken; free--) {
            freeSeats[freeCount++] = free;
        }
    }

    int seats() {
        return seats;
    }

    boolean isFull() {
        return freeCount == 0 && vacatedSeat == NO_SEAT;
    }

    /** Whether there are no players; the matches must be settled. */
    boolean isEmpty() {
        return freeCount == seats;
    }

    // Adding

    void add(long at, long sequence, Event event) {
        int free = vacatedSeat;
        if (free == NO_SEAT) {
            free = freeSeats[--freeCount];
        } else {
            vacatedSeat = NO_SEAT;
        }
        entries.set(free, sequence, event);
        play(free, player(at, free));
    }

    /** Gives a seat to an event that takes part from the next {@link #playAll} on. */
    void seat(long at, Entries from, int row) {
        if (freeCount == 0) {
            grow();
        }
        int free = freeSeats[--freeCount];
        entries.copy(from, row, free);
        winners[seats + free] = player(at, free);
    }

    private static long player(long at, int seat) {
        return (at & IN_BLOCK) << SEAT_BITS | seat;
    }

    private long at(long player) {
        return blockNanos | player >>> SEAT_BITS;
    }

    // Removing

    /**
     * Takes the earliest event; there must be one. The matches are not played again yet. Usually
     * this event schedules another one, which gets its seat, so that one way to the final is enough
     * for both.
     */
    Event take() {
        long winner = winners[1];
        seat = seatOf(winner);
        atNanos = at(winner);
        vacatedSeat = seat;
        return entries.event(seat);
    }

    long nextNanos() {
        return at(winners[1]);
    }

    /** Settles the matches of the event taken last, if its seat is still empty. */
    void settle() {
        if (vacatedSeat != NO_SEAT) {
            freeSeats[freeCount++] = vacatedSeat;
            play(vacatedSeat, NOBODY);
            vacatedSeat = NO_SEAT;
        }
    }

    /** Moves the events after an instant to the wheels. */
    void moveLater(long until, Wheels far) {
        for (int later = 0; later < seats; later++) {
            long player = winners[seats + later];
            if (player != NOBODY && at(player) > until) {
                far.add(at(player), entries, later);
                winners[seats + later] = NOBODY;
                freeSeats[freeCount++] = later;
            }
        }
        playAll();
    }

    // The event taken last, until another one is scheduled

    long atNanos() {
        return atNanos;
    }

    long sequence() {
        return entries.sequence(seat);
    }

    // Matches

    private void play(int from, long player) {
        long[] matches = winners;
        int match = seats + from;
        long winner = player;
        matches[match] = winner;
        while (match > 1) {
            winner = earlier(winner, matches[match ^ 1]);
            match >>= 1;
            matches[match] = winner;
        }
    }

    /** Plays all matches, the final last. */
    void playAll() {
        for (int match = seats - 1; match > 0; match--) {
            winners[match] = earlier(winners[2 * match], winners[2 * match + 1]);
        }
    }

    private long earlier(long player, long other) {
        // Different times differ in bits above the seat. Two empty seats do not differ at all,
        // which becomes -1.
        if (((player ^ other) - 1) >>> SEAT_BITS == 0) {
            return entries.sequence(seatOf(player)) < entries.sequence(seatOf(other))
                    ? player
                    : other;
        }
        return player < other ? player : other;
    }

    private static int seatOf(long player) {
        return (int) player & (SEATS_AT_MOST - 1);
    }
}

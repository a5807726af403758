package dev.anachron.engine.loop;

/**
 * A priority queue of events by (time, sequence); the sequence is the order of scheduling. To
 * understand the loop, {@link #schedule} and {@link #take} are enough. The rest is for speed.
 *
 * <p>Events that are <em>near</em> are in a {@link Tournament}, whose winner is the next event.
 * With up to some thousand events, the whole next minute is near. With more events, only a shorter
 * time is near. All later events are on {@link Wheels}, unsorted, until their time is near: an
 * event in the far future needs a place, but no order yet.
 *
 * <p>Events are rows of tables and buckets share their memory, so scheduling allocates nothing.
 * Sorted buckets or the tournament alone are slower, and a calendar queue is no faster.
 */
final class EventQueue {
    private static final int NEAR_AT_MOST = 1 << 15;
    /**
     * A bucket is split further while it has more than 1/STRETCHES of the greatest number of near
     * events.
     */
    private static final int STRETCHES = 32;

    private final Tournament near = new Tournament();
    private final Wheels far = new Wheels();
    /** The tournament has at most this many seats, unless all its events are of one instant. */
    private final int nearAtMost;

    /**
     * The near events are those in the same block of 2 to the power of this many nanoseconds as the
     * last event.
     */
    private int nearBits = Tournament.BLOCK_BITS;
    /** The last nanosecond of this block. */
    private long nearUntil = (1L << Tournament.BLOCK_BITS) - 1;

    private int size;
    private long scheduled;

    EventQueue() {
        this(NEAR_AT_MOST);
    }

    /** A queue for tests, in which few events are enough for some to be far. */
    EventQueue(int nearAtMost) {
        this.nearAtMost = nearAtMost;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** The number of events that wait. */
    int size() {
        return size;
    }

    /** The number of events ever scheduled, which is the sequence of the next one. */
    long scheduled() {
        return scheduled;
    }

    /**
     * Schedules an event, not before the one that was taken or looked at last; returns its
     * sequence.
     */
    long schedule(long atNanos, Event event) {
        long sequence = scheduled++;
        size++;
        if (atNanos <= nearUntil && near.isFull()) {
            makeRoom();
        }
        if (atNanos <= nearUntil) {
            near.add(atNanos, sequence, event);
        } else {
            far.add(atNanos, sequence, event);
        }
        return sequence;
    }

    /**
     * Makes room for more near events: from now on a shorter time is near, or the tournament has
     * more seats.
     */
    private void makeRoom() {
        while (near.isFull() && near.seats() >= nearAtMost && nearBits > 0) {
            far.turnTo(near.atNanos(), nearBits - Wheels.DIGIT_BITS);
            setNearBlock(nearBits - Wheels.DIGIT_BITS);
            near.moveLater(nearUntil, far);
        }
        if (near.isFull()) {
            near.grow();
        }
    }

    private void setNearBlock(int bits) {
        nearBits = bits;
        nearUntil = far.turnedTo() | ((1L << bits) - 1);
    }

    /** Takes the earliest event; the queue must not be empty. */
    Event take() {
        nextNanos();
        size--;
        return near.take();
    }

    /** Finds the earliest event, and returns its time. */
    long nextNanos() {
        near.settle();
        if (near.isEmpty()) {
            refillNear();
        }
        return near.nextNanos();
    }

    /** Moves the next events from the wheels to the tournament. */
    private void refillNear() {
        far.turn();
        while (far.bits() > Tournament.BLOCK_BITS
                || (far.bits() > 0 && far.count() > nearAtMost / STRETCHES)) {
            far.dealOut();
            far.turn();
        }
        setNearBlock(far.bits());
        near.open(far.turnedTo(), far.count());
        far.moveTo(near);
        if (size <= nearAtMost / 2) {
            setNearBlock(Tournament.BLOCK_BITS);
            while (far.isWithin(Tournament.BLOCK_BITS)) {
                far.moveTo(near);
            }
        }
        near.playAll();
    }

    // The event taken last, until another one is scheduled

    long atNanos() {
        return near.atNanos();
    }

    /** The place of the event taken last in the order of scheduling, from 0. */
    long sequence() {
        return near.sequence();
    }
}

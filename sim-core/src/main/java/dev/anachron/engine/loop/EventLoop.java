package dev.anachron.engine.loop;

import dev.anachron.base.SimTime;
import dev.anachron.observation.SimulationException;

import java.util.function.BooleanSupplier;

/**
 * Keeps the virtual time, and executes one event after the other: by time, and within an instant in
 * the order of scheduling.
 */
public final class EventLoop {
    static final long NOT_SCHEDULED = -1;

    /**
     * Limits for events that cause each other without any time passing. Beyond them, the run is
     * taken to be stuck.
     */
    private static final int MAX_CHAIN_LENGTH = 1_000_000;

    private static final int MAX_EVENTS_AT_ONCE = 2_000_000;

    private final EventQueue queue = new EventQueue();
    private long endNanos;
    private boolean stopped;
    private long nowNanos;
    private long events;
    private long eventsBeforeInstant;

    /**
     * How many events in a row have caused each other at this instant, and the least sequence
     * number that continues this chain.
     */
    private int chainLength;

    private long nextLink;

    public EventLoop(long endNanos) {
        if (endNanos < 0 || endNanos > SimTime.LAST) {
            throw new IllegalArgumentException("a run of " + endNanos + "ns");
        }
        this.endNanos = endNanos;
    }

    /** Runs until no event is left, or until the condition holds before one. */
    public void runUntil(BooleanSupplier enough) {
        while (hasNext() && !enough.getAsBoolean()) {
            step();
        }
    }

    /** Executes the earliest event; there must be one. */
    public void step() {
        Event event = queue.take();
        refuseEndlessInstant(event);
        nowNanos = queue.atNanos();
        events++;
        event.happen();
    }

    /**
     * Schedules an event unless it is beyond the end of the run, and returns its sequence number.
     */
    public long at(long atNanos, Event event) {
        if (atNanos < nowNanos) {
            throw new SimulationException(
                    nowNanos,
                    event.text() + " was to happen at " + SimTime.text(atNanos)
                            + ", which is past");
        }
        return atNanos <= endNanos ? queue.schedule(atNanos, event) : NOT_SCHEDULED;
    }

    public void at(long atNanos, String text, Runnable action) {
        at(atNanos, new Event() {
            @Override
            public void happen() {
                action.run();
            }

            @Override
            public String text() {
                return text;
            }
        });
    }

    /** The true virtual time, which no clock of a node need show. */
    public long nowNanos() {
        return nowNanos;
    }

    /** The number of events so far. */
    public long events() {
        return events;
    }

    /**
     * The present event's place in the order of scheduling; valid until that event schedules
     * another.
     */
    long sequence() {
        return queue.sequence();
    }

    /** For the condition of {@link #runUntil}, if no event will be added from outside. */
    public boolean isInstantOver() {
        return queue.nextNanos() != nowNanos;
    }

    /** Ends the run after the present event. */
    public void stop() {
        stopped = true;
        endNanos = nowNanos;
    }

    /** Lets the rest of the run's time pass if no event is left. */
    public void idleToEnd() {
        nowNanos = hasNext() ? nowNanos : endNanos;
    }

    private boolean hasNext() {
        return !stopped && !queue.isEmpty();
    }

    private void refuseEndlessInstant(Event event) {
        if (queue.atNanos() != nowNanos) {
            eventsBeforeInstant = events;
            chainLength = 0;
            nextLink = queue.scheduled();
        } else if (queue.sequence() >= nextLink) {
            nextLink = queue.scheduled();
            if (++chainLength > MAX_CHAIN_LENGTH) {
                throw endless(event, MAX_CHAIN_LENGTH + " events of which each caused the next");
            } else if (events - eventsBeforeInstant > MAX_EVENTS_AT_ONCE) {
                throw endless(
                        event,
                        "more than " + MAX_EVENTS_AT_ONCE + " events that caused one another");
            }
        }
    }

    private SimulationException endless(Event event, String what) {
        return new SimulationException(
                nowNanos,
                event.text() + ": the last of " + what
                        + " at this same instant; time would never go on (a delay of nought"
                        + " somewhere?)");
    }
}

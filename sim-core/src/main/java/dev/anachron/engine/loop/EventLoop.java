package dev.anachron.engine.loop;

import dev.anachron.base.SimTime;
import dev.anachron.observation.SimulationException;

import java.util.function.BooleanSupplier;

/** Virtual time. It executes one event after the other: by time, and within an instant in the order of scheduling. */
public final class EventLoop {
    static final long NOT_SCHEDULED = -1;

    /** Events that cause each other at one instant soon come to an end; beyond these limits they never do. */
    private static final int CHAIN_AT_MOST = 1_000_000;

    private static final int EVENTS_AT_ONCE = 2_000_000;

    private final EventQueue queue = new EventQueue();
    private long endNanos;
    private boolean stopped;
    private long nowNanos;
    private long events;
    private long eventsBeforeInstant;

    /** The length of the chain at this instant, and the first sequence number of its next link. */
    private int chain;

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

    /** Schedules an event unless it is beyond the end of the run, and returns its sequence number. */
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

    /** True time. */
    public long nowNanos() {
        return nowNanos;
    }

    /** The number of events so far. */
    public long events() {
        return events;
    }

    /** The present event's place in the order of scheduling; valid until that event schedules another. */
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
            chain = 0;
            nextLink = queue.scheduled();
        } else if (queue.sequence() >= nextLink) {
            nextLink = queue.scheduled();
            if (++chain > CHAIN_AT_MOST) {
                throw endless(event, CHAIN_AT_MOST + " events of which each caused the next");
            } else if (events - eventsBeforeInstant > EVENTS_AT_ONCE) {
                throw endless(
                        event, "more than " + EVENTS_AT_ONCE + " events that caused one another");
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

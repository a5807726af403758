package dev.anachron.engine;

import dev.anachron.base.SimTime;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Virtual time and the event queue. It takes one event after the other and executes it, until the
 * end of the run. Events beyond the end are not kept.
 */
final class EventLoop {
    /**
     * The limit for a chain of events in which each causes the next at the same instant. Normal
     * chains end after a few events; a chain of a million is endless.
     */
    private static final int CHAIN_AT_MOST = 1_000_000;
    /**
     * The limit for the events of one instant: a chain that branches may be short, but it produces
     * many events.
     */
    private static final int EVENTS_AT_ONCE = 2_000_000;

    /** More events than lie between two samples of a burst. */
    private static final int POSTPONED_EVENTS = 2_000;

    private final EventQueue queue = new EventQueue();
    private long endNanos;
    private boolean stopped;
    private long postponedUntilEvent;
    private long nowNanos;
    private long events;
    /** The number of events before this instant. */
    private long eventsBefore;
    /** The length of the chain at this instant, and the first sequence number of its next link. */
    private int chain;

    private long nextLink;

    EventLoop(long endNanos) {
        if (endNanos < 0 || endNanos > SimTime.LAST) {
            throw new IllegalArgumentException("a run of " + endNanos + "ns");
        }
        this.endNanos = endNanos;
    }

    /** True time. */
    long nowNanos() {
        return nowNanos;
    }

    /** The number of events so far. */
    long events() {
        return events;
    }

    /** Schedules an event. */
    void at(long atNanos, Event event, @Nullable Object what, long word) {
        if (atNanos < nowNanos) {
            throw new SimulationException(
                    nowNanos,
                    event.text(what, word) + " was to happen at " + SimTime.text(atNanos)
                            + ", which is past");
        }
        if (atNanos <= endNanos) {
            queue.schedule(atNanos, event, what, word);
        }
    }

    /** Schedules an action that is rare enough to be an object of its own. The text names it in messages to people. */
    void at(long atNanos, String text, Runnable action) {
        Event event = new Event() {
            @Override
            void happen(@Nullable Object what, long word) {
                action.run();
            }

            @Override
            String text(@Nullable Object what, long word) {
                return text;
            }
        };
        at(atNanos, event, null, 0);
    }

    /** Ends the run after the present event. */
    void stop() {
        stopped = true;
        endNanos = nowNanos;
    }

    /** Keeps overseer and observer from ending the run for a while, so that a burst can prove to be a storm. */
    void postponeEarlyEnd() {
        postponedUntilEvent = events + POSTPONED_EVENTS;
    }

    private boolean mayEndEarly() {
        return events >= postponedUntilEvent;
    }

    private boolean goesOn() {
        return !stopped && !queue.isEmpty();
    }

    /** Runs to the end. */
    void run() {
        while (goesOn()) {
            step();
        }
        nowNanos = endNanos;
    }

    /**
     * Runs to the end, unless the overseer stops it.
     *
     * @param overseer gets the number of events before each event, and may throw an exception
     */
    void run(LongConsumer overseer) {
        while (goesOn()) {
            if (mayEndEarly()) {
                overseer.accept(events);
            }
            step();
        }
        nowNanos = endNanos;
    }

    /** As {@link #run(LongConsumer)}, but the run ends with the instant at which the observer has seen enough. */
    void run(LongConsumer overseer, Observer observer) {
        while (goesOn()) {
            if (mayEndEarly()) {
                overseer.accept(events);
            }
            queue.take();
            if (queue.atNanos() != nowNanos && observer.hasSeenEnough(nowNanos) && mayEndEarly()) {
                return;
            }
            happen();
        }
        nowNanos = endNanos;
    }

    /** Runs until a condition holds, or until no event is left. */
    void runUntil(BooleanSupplier enough) {
        while (goesOn() && !enough.getAsBoolean()) {
            step();
        }
    }

    /** Executes the earliest event; there must be one. */
    void step() {
        queue.take();
        happen();
    }

    private void happen() {
        if (queue.atNanos() != nowNanos) {
            nowNanos = queue.atNanos();
            eventsBefore = events;
            chain = 0;
            nextLink = queue.scheduled();
        } else if (queue.sequence() >= nextLink) {
            lengthenChain();
        }
        events++;
        queue.letHappen();
    }

    private void lengthenChain() {
        nextLink = queue.scheduled();
        chain++;
        if (chain > CHAIN_AT_MOST) {
            throw endless(CHAIN_AT_MOST + " events of which each caused the next");
        } else if (events - eventsBefore > EVENTS_AT_ONCE) {
            throw endless("more than " + EVENTS_AT_ONCE + " events that caused one another");
        }
    }

    private SimulationException endless(String what) {
        return new SimulationException(
                nowNanos,
                queue.event().text(queue.what(), queue.word())
                        + ": the last of " + what
                        + " at this same instant; time would never go on (a delay of nought"
                        + " somewhere?)");
    }
}

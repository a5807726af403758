package dev.anachron.trace;

import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.List;
import java.util.stream.Stream;

/**
 * The events of a run, oldest first. There may be more than memory can hold. So readers go through
 * them from the beginning, as often as necessary, and keep only what they need.
 */
public interface Events extends Iterable<TraceEvent> {
    long size();

    /** Whether there are none, which may be known before their number. */
    default boolean isEmpty() {
        return size() == 0;
    }

    /** Whether another pass costs little. Otherwise it is better to do more in one pass. */
    default boolean inMemory() {
        return false;
    }

    /**
     * The insights, in order: the facts of nodes, and the changes of processes, clocks and faults.
     */
    default Iterable<Insight> insights() {
        return () -> of(Insight.class).iterator();
    }

    /** At least the insights and the calls and returns of clients, in order. */
    default Iterable<TraceEvent> insightsAndCalls() {
        return this;
    }

    /** The insights that concern one shard, in order. */
    default Iterable<Insight> insights(Shards shards, Shard shard) {
        return () -> of(Insight.class)
                .filter(insight -> {
                    Shard home = insight.home(shards);
                    return home == null || home.name().equals(shard.name());
                })
                .iterator();
    }

    /** The facts of one kind, in order. */
    default Iterable<Noted> noted(Class<? extends Fact> kind) {
        return () ->
                of(Noted.class).filter(noted -> kind.isInstance(noted.fact())).iterator();
    }

    default boolean hasNoted(Class<? extends Fact> kind) {
        return noted(kind).iterator().hasNext();
    }

    /**
     * A fact from elsewhere in the form that it would have here, since an original does not equal
     * its copy in a file.
     */
    default Noted asKept(Noted noted) {
        return noted;
    }

    /** The number of messages sent. */
    default long sent() {
        return of(Sent.class).count();
    }

    /** The most requests of clients that a node had not taken up yet. */
    default int longestQueue() {
        return WaitingRequests.longest(this);
    }

    /** All events, or only the ones that {@link LeaderEvents} picks. */
    default Events aboutLeaders() {
        return this;
    }

    /** The time of the last event; 0 if there is none. */
    long endNanos();

    /** The events of one kind. */
    default <E extends TraceEvent> Stream<E> of(Class<E> kind) {
        return stream().filter(kind::isInstance).map(kind::cast);
    }

    default Stream<TraceEvent> stream() {
        return new IterableCollection<>(this).stream();
    }

    /** A view of a list in memory. */
    static Events of(List<TraceEvent> events) {
        EventsInMemory kept = new EventsInMemory();
        events.forEach(kept::add);
        return kept;
    }
}

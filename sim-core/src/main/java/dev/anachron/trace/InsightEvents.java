package dev.anachron.trace;

import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.Iterator;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The events of a run that kept only its insights (facts of nodes, and changes of processes, clocks
 * and faults), a fifth of all events. Most checkers read no others. When one does, this class
 * repeats the run to get all events.
 */
public final class InsightEvents implements Events {
    private final Events insights;
    private final boolean withCalls;
    private final long sent;
    private final long endNanos;
    private final int longestQueue;
    private final @Nullable Events aboutLeaders;
    private final Supplier<Events> rerun;
    private @Nullable Events allEvents;

    /**
     * The events of a finished run.
     *
     * @param insights the insights
     * @param withCalls whether the calls and returns of clients are among them
     * @param sent the number of messages sent
     * @param endNanos the time of the last event
     * @param longestQueue the most requests that a node had not taken up yet
     * @param aboutLeaders see {@link #aboutLeaders}; null if they were not picked
     * @param rerun repeats the run and returns all its events
     */
    public InsightEvents(
            Events insights,
            boolean withCalls,
            long sent,
            long endNanos,
            int longestQueue,
            @Nullable Events aboutLeaders,
            Supplier<Events> rerun) {
        this.aboutLeaders = aboutLeaders;
        this.insights = insights;
        this.withCalls = withCalls;
        this.sent = sent;
        this.endNanos = endNanos;
        this.longestQueue = longestQueue;
        this.rerun = rerun;
    }

    /** Whether the run had to be repeated for other events. */
    public boolean wasTooLittle() {
        return allEvents != null;
    }

    private Events allEvents() {
        if (allEvents == null) {
            allEvents = rerun.get();
        }
        return allEvents;
    }

    @Override
    public long sent() {
        return sent;
    }

    @Override
    public long endNanos() {
        return endNanos;
    }

    @Override
    public int longestQueue() {
        return longestQueue;
    }

    @Override
    public Events aboutLeaders() {
        return aboutLeaders == null ? this : aboutLeaders;
    }

    @Override
    public boolean inMemory() {
        return insights.inMemory();
    }

    @Override
    public Iterable<Insight> insights() {
        return insights.insights();
    }

    @Override
    public Iterable<Insight> insights(Shards shards, Shard shard) {
        return insights.insights(shards, shard);
    }

    @Override
    public Iterable<Noted> noted(Class<? extends Fact> kind) {
        return insights.noted(kind);
    }

    @Override
    public <E extends TraceEvent> Stream<E> of(Class<E> kind) {
        return (Insight.includes(kind) ? insights : allEvents()).of(kind);
    }

    @Override
    public Iterator<TraceEvent> iterator() {
        return allEvents().iterator();
    }

    @Override
    public long size() {
        return allEvents().size();
    }

    @Override
    public Iterable<TraceEvent> insightsAndCalls() {
        return withCalls ? insights : allEvents();
    }

    @Override
    public TraceEvent.Noted asKept(TraceEvent.Noted noted) {
        return insights.asKept(noted);
    }
}

package dev.anachron.store;

import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Events;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Insight;

import java.util.Iterator;
import java.util.stream.Stream;

/**
 * A trace in a file. Its {@link Insight}s and the starts and ends of operations are also in memory
 * ({@code few}), since checkers read those often.
 */
record PartlyInMemory(TraceFile file, Events few) implements Events {
    static boolean keeps(TraceEvent event) {
        return event instanceof TraceEvent.Invoked
                || event instanceof TraceEvent.Completed
                || Insight.includes(event.getClass());
    }

    @Override
    public Iterator<TraceEvent> iterator() {
        return file.iterator();
    }

    @Override
    public long size() {
        return file.size();
    }

    @Override
    public long sent() {
        return file.sent();
    }

    @Override
    public long endNanos() {
        return file.endNanos();
    }

    @Override
    public Iterable<TraceEvent> insightsAndCalls() {
        return few;
    }

    @Override
    public Iterable<Insight> insights() {
        return few.insights();
    }

    @Override
    public Iterable<Insight> insights(Shards shards, Shard shard) {
        return few.insights(shards, shard);
    }

    @Override
    public Iterable<TraceEvent.Noted> noted(Class<? extends Fact> kind) {
        return few.noted(kind);
    }

    @Override
    public <E extends TraceEvent> Stream<E> of(Class<E> kind) {
        return Insight.includes(kind) ? few.of(kind) : file.of(kind);
    }

    @Override
    public TraceEvent.Noted asKept(TraceEvent.Noted noted) {
        return file.asKept(noted);
    }
}

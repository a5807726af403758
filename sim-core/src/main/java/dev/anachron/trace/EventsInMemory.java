package dev.anachron.trace;

import dev.anachron.base.Series;
import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Spliterator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A run's events in memory, indexed by kind. Every checker reads the insights (facts of nodes, and
 * changes of processes, clocks and faults), which are a fifth of the events, and most checkers only
 * a few kinds of facts. These are collected separately as they arrive. Finding them later takes
 * more time, because they are no longer in the processor's caches.
 */
final class EventsInMemory implements Events {
    /** All events in order. As long as there are only insights, these are in no other list. */
    private Series.Builder<TraceEvent> all = new Series.Builder<>();

    private boolean onlyInsights = true;
    private final Series.Builder<Insight> insights = new Series.Builder<>();
    private final Series.Builder<Sent> sent = new Series.Builder<>();
    /** The changes of processes, clocks and faults. */
    private final Series.Builder<Insight> changes = new Series.Builder<>();

    private final ByFact<Series.Builder<Noted>> byFact = new ByFact<>();

    /** Null until the insights of one shard are needed. */
    private @Nullable DividedInsights divided;

    void add(TraceEvent event) {
        switch (event) {
            case Noted noted -> {
                add(noted);
                byFact.of(noted.fact(), first -> new Series.Builder<>()).add(noted);
            }
            case Insight insight -> {
                add(insight);
                changes.add(insight);
            }
            default -> {
                if (onlyInsights) {
                    onlyInsights = false;
                    insights.series().forEach(all::add);
                }
                all.add(event);
                if (event instanceof Sent message) {
                    sent.add(message);
                }
            }
        }
    }

    private void add(Insight insight) {
        insights.add(insight);
        if (!onlyInsights) {
            all.add(insight);
        }
    }

    private Series<? extends TraceEvent> all() {
        return onlyInsights ? insights.series() : all.series();
    }

    @Override
    public long size() {
        return all().size();
    }

    @Override
    public long endNanos() {
        List<? extends TraceEvent> events = all();
        return events.isEmpty() ? 0 : events.getLast().atNanos();
    }

    @Override
    public boolean inMemory() {
        return true;
    }

    @Override
    public Iterator<TraceEvent> iterator() {
        return Collections.<TraceEvent>unmodifiableList(all()).iterator();
    }

    @Override
    public Spliterator<TraceEvent> spliterator() {
        return Collections.<TraceEvent>unmodifiableList(all()).spliterator();
    }

    @Override
    @SuppressWarnings("unchecked") // the list for a kind has only events of this kind
    public <E extends TraceEvent> Stream<E> of(Class<E> kind) {
        if (kind == Sent.class) {
            return (Stream<E>) sent.series().stream();
        }
        return candidatesFor(kind).stream().filter(kind::isInstance).map(kind::cast);
    }

    private List<? extends TraceEvent> candidatesFor(Class<? extends TraceEvent> kind) {
        if (!Insight.includes(kind)) {
            return all();
        }
        return kind == Noted.class || kind == Insight.class ? insights.series() : changes.series();
    }

    @Override
    public Iterable<Noted> noted(Class<? extends Fact> kind) {
        Series.Builder<Noted> ofKind = byFact.find(kind);
        return ofKind == null ? List.of() : ofKind.series();
    }

    @Override
    public Iterable<Insight> insights() {
        return insights.series();
    }

    /** Several readers may divide them at the same time, with the same result. */
    @Override
    public Iterable<Insight> insights(Shards shards, Shard shard) {
        DividedInsights known = divided;
        if (known == null || !known.isFor(shards)) {
            known = new DividedInsights(insights.series(), shards);
            divided = known;
        }
        return known.of(shard);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof EventsInMemory events && events.all().equals(all());
    }

    @Override
    public int hashCode() {
        return all().hashCode();
    }
}

package dev.anachron.store;

import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Events;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceSink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Writes the events of one run to a temporary file, and reads them back. The system deletes the
 * file when it is closed or when the process ends, in whatever way.
 *
 * <p>Checkers often read only the {@link Insight} events, about a fifth of all, or those of one
 * shard. So these are written once more, after all events, when they are first needed.
 */
final class TraceFile implements TraceSink, Events, AutoCloseable {
    private static final int BLOCK = 1 << 16;
    /** Many shards are written at the same time. */
    private static final int SHARD_BLOCK = 1 << 13;

    /** The shards that are written in one pass, since each needs its own memory. */
    private static final int SHARDS_PER_PASS = 100;

    private final FileChannel file;
    private final Words words = new Words();
    private final EventBlocks all;
    /**
     * The classes of its events and facts, since a search for any other would decode the whole
     * file.
     */
    private final Set<Class<?>> kinds = new HashSet<>();

    private long sent;
    private @Nullable RoundTrip roundTrip;
    private @Nullable EventBlocks insights;
    private @Nullable Shards indexedShards;
    /** The insights of each shard that was asked for, and of the others of the same pass. */
    private final Map<String, EventBlocks> byShard = new LinkedHashMap<>();

    private TraceFile(FileChannel file) {
        this.file = file;
        this.all = new EventBlocks(file, words, BLOCK);
    }

    static TraceFile in(Path folder) {
        try {
            Path path = Files.createTempFile(folder, ".anachron-", ".trace");
            return new TraceFile(FileChannel.open(
                    path,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void take(TraceEvent event) {
        all.take(event);
        if (event instanceof TraceEvent.Sent) {
            sent++;
        } else if (event instanceof TraceEvent.Noted noted) {
            kinds.add(noted.fact().getClass());
        }
        kinds.add(event.getClass());
    }

    @Override
    public long sent() {
        return sent;
    }

    @Override
    public Iterable<TraceEvent.Noted> noted(Class<? extends Fact> kind) {
        return has(kind) ? Events.super.noted(kind) : List.of();
    }

    private boolean has(Class<?> kind) {
        return kinds.stream().anyMatch(kind::isAssignableFrom);
    }

    /** Writes the events that are still in memory. */
    void flush() {
        all.flush();
    }

    @Override
    public long size() {
        return all.size();
    }

    @Override
    public long endNanos() {
        return all.endNanos();
    }

    @Override
    public Iterator<TraceEvent> iterator() {
        return all.iterator();
    }

    @Override
    public Iterable<Insight> insights() {
        return cast(storedInsights());
    }

    @Override
    public Iterable<Insight> insights(Shards shards, Shard shard) {
        return cast(storedInsights(shards, shard));
    }

    @Override
    public <E extends TraceEvent> Stream<E> of(Class<E> kind) {
        Iterable<TraceEvent> candidates =
                !has(kind) ? List.of() : Insight.includes(kind) ? storedInsights() : all;
        return StreamSupport.stream(candidates.spliterator(), false)
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    private static Iterable<Insight> cast(EventBlocks insights) {
        return () -> {
            Iterator<TraceEvent> events = insights.iterator();
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return events.hasNext();
                }

                @Override
                public Insight next() {
                    return (Insight) events.next();
                }
            };
        };
    }

    /**
     * The insights, written when they are first needed. Pictures of one run are drawn in parallel.
     */
    private synchronized EventBlocks storedInsights() {
        if (insights == null) {
            EventBlocks fresh = new EventBlocks(file, words, BLOCK);
            for (TraceEvent event : all) {
                if (event instanceof Insight) {
                    fresh.take(event);
                }
            }
            fresh.end();
            insights = fresh;
        }
        return insights;
    }

    private synchronized EventBlocks storedInsights(Shards shards, Shard shard) {
        if (indexedShards == null || !shards.equals(indexedShards)) {
            byShard.clear();
            indexedShards = shards;
        }
        if (!byShard.containsKey(shard.name())) {
            int first = shards.all().indexOf(shard) / SHARDS_PER_PASS * SHARDS_PER_PASS;
            int end = Math.min(first + SHARDS_PER_PASS, shards.all().size());
            divide(shards, shards.all().subList(first, end));
        }
        return Objects.requireNonNull(byShard.get(shard.name()));
    }

    private void divide(Shards shards, List<Shard> together) {
        Map<String, EventBlocks> fresh = new LinkedHashMap<>();
        together.forEach(
                shard -> fresh.put(shard.name(), new EventBlocks(file, words, SHARD_BLOCK)));
        for (Insight insight : insights()) {
            Shard home = insight.home(shards);
            if (home == null) {
                fresh.values().forEach(blocks -> blocks.take(insight));
            } else if (fresh.containsKey(home.name())) {
                Objects.requireNonNull(fresh.get(home.name())).take(insight);
            }
        }
        fresh.values().forEach(EventBlocks::end);
        byShard.putAll(fresh);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    @Override
    public TraceEvent.Noted asKept(TraceEvent.Noted noted) {
        if (roundTrip == null) {
            roundTrip = new RoundTrip(words);
        }
        return (TraceEvent.Noted) roundTrip.copy(noted);
    }
}

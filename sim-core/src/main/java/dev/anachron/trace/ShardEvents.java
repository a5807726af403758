package dev.anachron.trace;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.trace.TraceEvent.Completed;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Invoked;
import dev.anachron.trace.TraceEvent.Saved;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The events that concern one shard: all except those of other shards' nodes and objects. The
 * insights are divided once for all shards, since every checker reads those of each shard.
 */
record ShardEvents(Events whole, Shards shards, Shard shard) implements Events {
    /** For messages from one shard to another, which concern neither. */
    private static final Shard NONE = new Shard("", List.of());

    /** Passes every event to the reader of each shard that it concerns, in one pass. */
    static void deal(Events whole, Shards shards, Function<Shard, Consumer<TraceEvent>> readers) {
        Map<String, Consumer<TraceEvent>> byShard = new LinkedHashMap<>();
        shards.all().forEach(shard -> byShard.put(shard.name(), readers.apply(shard)));
        for (TraceEvent event : whole) {
            Shard home = home(event, shards);
            if (home == null) {
                byShard.values().forEach(reader -> reader.accept(event));
            } else if (!home.equals(NONE)) {
                Objects.requireNonNull(byShard.get(home.name())).accept(event);
            }
        }
    }

    @Override
    public Iterator<TraceEvent> iterator() {
        return whole.stream().filter(this::concerned).iterator();
    }

    @Override
    public long size() {
        return whole.stream().filter(this::concerned).count();
    }

    @Override
    public boolean isEmpty() {
        return whole.isEmpty() || !iterator().hasNext();
    }

    @Override
    public boolean inMemory() {
        return whole.inMemory();
    }

    @Override
    public Iterable<Insight> insights() {
        return whole.insights(shards, shard);
    }

    @Override
    public <E extends TraceEvent> Stream<E> of(Class<E> kind) {
        return Insight.includes(kind)
                ? new IterableCollection<>(insights())
                        .stream().filter(kind::isInstance).map(kind::cast)
                : whole.of(kind).filter(this::concerned);
    }

    /** The end of the whole run. */
    @Override
    public long endNanos() {
        return whole.endNanos();
    }

    private boolean concerned(TraceEvent event) {
        Shard home = home(event, shards);
        return home == null || home.name().equals(shard.name());
    }

    /** The shard that an event concerns; null if it concerns all. */
    private static @Nullable Shard home(TraceEvent event, Shards shards) {
        return switch (event) {
            case Insight insight -> insight.home(shards);
            case Sent sent -> between(sent.from(), sent.to(), shards);
            case Delivered delivered -> between(delivered.from(), delivered.to(), shards);
            case Dropped dropped -> between(dropped.from(), dropped.to(), shards);
            case TimerFired fired -> shards.home(fired.node());
            case Saved saved -> shards.home(saved.node());
            case Invoked invoked -> shards.of(invoked.command().key());
            case Completed completed -> shards.of(completed.command().key());
        };
    }

    private static @Nullable Shard between(NodeId from, NodeId to, Shards shards) {
        Shard sender = shards.home(from);
        Shard receiver = shards.home(to);
        if (sender == null || receiver == null) {
            return sender == null ? receiver : sender;
        }
        return sender.name().equals(receiver.name()) ? sender : NONE;
    }
}

package dev.anachron.trace;

import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.trace.TraceEvent.FaultChanged;

import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Everything that happened in a run, in order.
 *
 * @param events the events, oldest first
 * @param hash the run's fingerprint, 64 hexadecimal digits: it covers every event and the name and
 *     number of draws of every random stream
 * @param shards the division of the cluster
 * @param visibility the times that a continuation of the run measured; empty if there was none
 * @param aftermath the data on disks at the end, and the traitors
 * @param reasons why nodes refused or waited, in the order of time; empty unless all events were
 *     kept
 * @param log the lines that nodes logged, likewise
 * @param journal the first steps of transactions, likewise
 */
public record Trace(
        Events events,
        String hash,
        Shards shards,
        Visibility visibility,
        Aftermath aftermath,
        List<Reason> reasons,
        List<LogLine> log,
        List<JournalEntry> journal) {
    /** For a history without a trace. */
    public static final Trace NONE = new Trace(List.of(), "");

    private static final Events NOT_KEPT = new NotKept();

    /** A trace without traitors, reasons and logs, and with all nodes up at the end. */
    public Trace(Events events, String hash, Shards shards) {
        this(
                events,
                hash,
                shards,
                Visibility.NONE,
                Aftermath.NONE,
                List.of(),
                List.of(),
                List.of());
    }

    public Trace(List<TraceEvent> events, String hash) {
        this(Events.of(events), hash, Shards.UNDIVIDED);
    }

    /** A copy of this trace with the given measurements. */
    public Trace with(Visibility measured) {
        return new Trace(events, hash, shards, measured, aftermath, reasons, log, journal);
    }

    /** A copy of this trace with the given state at the end. */
    public Trace with(Aftermath found) {
        return new Trace(
                events, hash, shards, visibility, found.asKeptIn(events), reasons, log, journal);
    }

    /** A copy of this trace with the reasons that its nodes gave and the lines that they logged. */
    public Trace with(List<Reason> given, List<LogLine> logged) {
        return new Trace(events, hash, shards, visibility, aftermath, given, logged, journal);
    }

    /** A copy of this trace with the given steps of transactions. */
    public Trace withJournal(List<JournalEntry> steps) {
        return new Trace(events, hash, shards, visibility, aftermath, reasons, log, steps);
    }

    /** A trace that has only a hash, since its events were not kept. */
    public static Trace notKept(String hash) {
        return new Trace(NOT_KEPT, hash, Shards.UNDIVIDED);
    }

    /**
     * The events of one shard: those of its nodes, of operations on its objects, and all faults.
     */
    public Trace of(Shard shard) {
        Shards alone = Shards.undivided(shard.nodes());
        Aftermath shardAftermath = aftermath.of(party -> !shards.isElsewhere(party, shard));
        return new Trace(
                new ShardEvents(events, shards, shard),
                hash,
                alone,
                visibility,
                shardAftermath,
                reasons.stream()
                        .filter(reason -> !shards.isElsewhere(reason.node(), shard))
                        .toList(),
                log.stream()
                        .filter(line -> !shards.isElsewhere(line.node(), shard))
                        .toList(),
                journal);
    }

    /** One trace per shard; the whole trace if the cluster is not divided. */
    public List<Trace> byShard() {
        return shards.divided() ? shards.all().stream().map(this::of).toList() : List.of(this);
    }

    /** Passes every event to the reader of each shard that it concerns, all in one pass. */
    public void deal(Function<Shard, Consumer<TraceEvent>> readers) {
        if (shards.divided()) {
            ShardEvents.deal(events, shards, readers);
        } else {
            events.forEach(readers.apply(shards.all().getFirst()));
        }
    }

    /** The events of one kind. */
    public <E extends TraceEvent> Stream<E> of(Class<E> kind) {
        return events.of(kind);
    }

    /** The end of the run. */
    public long endNanos() {
        return Math.max(events.endNanos(), aftermath.endNanos());
    }

    /** The time of the last start or end of a fault that had an effect; empty if there was none. */
    public OptionalLong lastEffectiveFaultNanos() {
        return of(FaultChanged.class)
                .filter(faultChanged -> aftermath().hadEffect(faultChanged.fault()))
                .mapToLong(FaultChanged::atNanos)
                .max();
    }

    /** The transcript, with one line per event. */
    public String text() {
        StringBuilder text = new StringBuilder();
        for (TraceEvent event : events) {
            text.append(event.line()).append('\n');
        }
        return text.toString();
    }

    /**
     * Throws an exception when read, since a checker would find nothing wrong in an empty trace.
     */
    private static final class NotKept implements Events {
        @Override
        public Iterator<TraceEvent> iterator() {
            throw notKept();
        }

        @Override
        public long size() {
            throw notKept();
        }

        @Override
        public long endNanos() {
            throw notKept();
        }

        private static IllegalStateException notKept() {
            return new IllegalStateException("the events of this run were not kept");
        }
    }
}

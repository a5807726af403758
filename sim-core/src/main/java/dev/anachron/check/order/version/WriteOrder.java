package dev.anachron.check.order.version;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Completed;
import dev.anachron.trace.TraceEvent.Invoked;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the writes to a store without a leader from the trace, and tells which of two is newer,
 * for measurements and explanations. A write counts from the time at which its coordinator had
 * enough replicas. Models are judged by the {@link VersionOrder} instead.
 */
public final class WriteOrder {
    private static final Question<WriteOrder> QUESTION = part -> of(part.trace());

    private final Map<Version, Write> writes;
    private final Recency recency;

    /**
     * A write to a store without a leader.
     *
     * @param beganNanos when its client asked for it
     * @param committedNanos when as many replicas had it as its coordinator required;
     *     {@link SimTime#NEVER} if this never happened
     */
    public record Write(
            Version version, Noted began, Fact.Written what, long beganNanos, long committedNanos) {
        public Command command() {
            return what.command();
        }

        Write committedAt(long nanos) {
            return new Write(version, began, what, beganNanos, nanos);
        }
    }

    private WriteOrder(Map<Version, Write> writes, InvocationTimes calls) {
        this.writes = writes;
        this.recency = new Recency(writes.values().stream()
                .map(write -> new Recency.Write(
                        write.version(),
                        write.command(),
                        write.beganNanos(),
                        Math.min(write.committedNanos(), calls.answered(write.version()))))
                .toList());
    }

    /** The writes of one shard, or of a cluster without shards. */
    public static WriteOrder of(Dossier part) {
        return part.answer(QUESTION);
    }

    /** The writes in a trace. */
    public static WriteOrder of(Trace trace) {
        if (trace.shards().divided()) {
            throw new IllegalArgumentException("several shards have no common order of writes");
        }
        Map<Version, Write> writes = new LinkedHashMap<>();
        InvocationTimes calls = new InvocationTimes();
        if (!mayBeLeaderless(trace)) {
            return new WriteOrder(writes, calls);
        }

        trace.events().insightsAndCalls().forEach(event -> {
            switch (event) {
                case Invoked invoked -> calls.add(invoked);
                case Completed completed -> calls.add(completed);
                case Noted noted -> recordFact(noted, calls, writes);
                default -> {}
            }
        });
        return new WriteOrder(writes, calls);
    }

    /**
     * Decides by the first relevant fact, since stores with a log or a leader record something else
     * before the first write.
     */
    private static boolean mayBeLeaderless(Trace trace) {
        return trace.of(Noted.class)
                .filter(noted -> !(noted.fact() instanceof Fact.Served
                        || noted.fact() instanceof Fact.Ring
                        || noted.fact() instanceof Fact.Acknowledged))
                .findFirst()
                .filter(noted -> noted.fact() instanceof Fact.Written)
                .isPresent();
    }

    /**
     * Records a write or its commit. A write begins with its client's call, since the coordinator
     * may give the version later.
     */
    private static void recordFact(Noted noted, InvocationTimes calls, Map<Version, Write> writes) {
        if (noted.fact() instanceof Fact.Written written) {
            writes.computeIfAbsent(
                    written.version(),
                    version -> new Write(
                            version,
                            noted,
                            written,
                            calls.began(written, noted.atNanos()),
                            SimTime.NEVER));
        } else if (noted.fact() instanceof Fact.Acknowledged acknowledged) {
            writes.computeIfPresent(
                    acknowledged.version(),
                    (version, write) ->
                            write.committedAt(Math.min(write.committedNanos(), noted.atNanos())));
        }
    }

    /** Whether the store has no leader that orders the writes. */
    public boolean leaderless() {
        return !writes.isEmpty();
    }

    /** All writes, in the order in which they got their versions. */
    public List<Write> all() {
        return List.copyOf(writes.values());
    }

    /** The write of a version in a store without a leader; null if there is none. */
    public @Nullable Write find(Version version) {
        return writes.get(version);
    }

    /** The version that a read returned; see {@link Deletions}. */
    public Version seen(Operation read) {
        return recency.deletions.seen(read);
    }

    /**
     * The version that a read returned after this one had been committed; see {@link Deletions}.
     */
    public Version seenAfter(Version known, Operation read) {
        return recency.deletions.seenAfter(known, read);
    }

    /** Orders the writes of one object from the oldest to the newest. */
    public int compare(Version left, Version right) {
        return precedes(left, right) ? -1 : precedes(right, left) ? 1 : 0;
    }

    /** Whether the second version is certainly newer; see {@link Recency}. */
    public boolean precedes(Version older, Version newer) {
        return leaderless() ? recency.precedes(older, newer) : older.precedes(newer);
    }
}

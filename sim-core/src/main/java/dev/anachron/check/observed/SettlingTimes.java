package dev.anachron.check.observed;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.base.Command;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a store had the time to show a write. Before that, a read that lacks it is only
 * stale.
 *
 * <p>Taking every last read as final would blame a correct store for a lagging replica.
 *
 * <p>In a store without a leader no node is in charge, so a read at one of several nodes proves no
 * loss.
 *
 * <p>A cluster's only node must show a write as soon as it has restarted.
 */
final class SettlingTimes {
    /**
     * The time to show a write that the node in charge gets: the node that acknowledged it, or one
     * that took over.
     */
    static final long OF_NODE_NANOS = SimTime.millis(500);

    /** The time that replicas get, as for {@code convergence}. */
    static final long OF_REPLICAS_NANOS = SimTime.SECOND;

    private static final Dossier.Question<SettlingTimes> QUESTION = SettlingTimes::new;

    private final Dossier run;
    private final List<Interval> disturbedTimes;
    private final List<Interval> anyNodeDown;
    private final Map<NodeId, List<Interval>> downByNode = new LinkedHashMap<>();

    /** By node, the changes that it acknowledged, in the order of their returns. */
    private final Map<NodeId, List<Operation>> acknowledgements = new LinkedHashMap<>();

    /** By object, the calls of the reads that missed nothing, in order. */
    private final Map<String, List<Long>> freshReads = new LinkedHashMap<>();

    static SettlingTimes of(Dossier run) {
        return run.answer(QUESTION);
    }

    private SettlingTimes(Dossier run) {
        this.run = run;
        List<Interval> times = new ArrayList<>();
        run.timeline().faults().stream()
                .filter(fault -> run.trace().aftermath().hadEffect(fault.began().fault()))
                .forEach(fault ->
                        add(fault, fault.began().description().type().preventsRecovery(), times));
        for (Span<ProcessChanged> stop : run.timeline().stops()) {
            NodeId node = stop.began().node();
            boolean crash = stop.began().change() == ProcessChanged.Change.CRASHED;
            if (run.trace().shards().home(node) != null) {
                add(stop, !crash, times);
                if (crash) {
                    downByNode
                            .computeIfAbsent(node, _ -> new ArrayList<>())
                            .add(new Interval(stop.fromNanos(), stop.toNanos()));
                }
            }
        }
        this.disturbedTimes = Interval.union(times);
        this.anyNodeDown = Interval.union(
                downByNode.values().stream().flatMap(List::stream).toList());
        ObservedObject.of(run).stream()
                .flatMap(ObservedObject::acknowledged)
                .forEach(change -> acknowledgements
                        .computeIfAbsent(node(change), _ -> new ArrayList<>())
                        .add(change));
        acknowledgements
                .values()
                .forEach(changes ->
                        changes.sort(Comparator.comparingLong(Operation::returnedNanos)));
    }

    private static void add(Span<?> span, boolean lasting, List<Interval> times) {
        times.add(new Interval(span.fromNanos(), lasting ? span.toNanos() : span.fromNanos()));
        if (span.ended() != null) {
            times.add(new Interval(span.toNanos(), span.toNanos()));
        }
    }

    static NodeId node(Operation operation) {
        return Objects.requireNonNullElse(operation.servedBy(), operation.client());
    }

    /** Whether nothing disturbed the store during a read, and for this long before it. */
    boolean isCalm(Operation read, long nanos) {
        return !new Interval(read.invokedNanos() - nanos, read.returnedNanos())
                .overlaps(disturbedTimes);
    }

    /** Whether the node that acknowledged a write crashed between that and a read. */
    boolean crashedBetween(Operation write, Operation read) {
        return crashBetween(write, read) != null;
    }

    private @Nullable Interval crashBetween(Operation write, Operation read) {
        List<Interval> crashes = downByNode.getOrDefault(node(write), List.of());
        int before = firstIndex(crashes, crash -> crash.fromNanos() >= read.returnedNanos());
        return before > 0 && crashes.get(before - 1).fromNanos() >= write.invokedNanos()
                ? crashes.get(before - 1)
                : null;
    }

    /**
     * Whether the node of a read is in charge of a write, because it acknowledged it or took over,
     * and has recovered.
     */
    boolean mustShow(Operation read, Operation write) {
        NodeId node = node(read);
        boolean onlyNode =
                run.trace().shards().of(read.command().key()).nodes().equals(List.of(node));
        if ((run.history().circumstances().leaderless() && !onlyNode)
                || node.equals(read.client())) {
            return false;
        }
        Interval crash = crashBetween(write, read);
        Interval since = new Interval(write.returnedNanos(), read.invokedNanos());
        boolean calm = since.nanos() >= OF_NODE_NANOS && isCalm(read, OF_NODE_NANOS);
        if (!node.equals(node(write))) {
            boolean writerRetired =
                    !acknowledges(node(write), read.invokedNanos() - OF_NODE_NANOS, SimTime.NEVER);
            return calm
                    && writerRetired
                    && (crash != null || hasTakenOver(read, write))
                    && !isShownElsewhere(read);
        } else if (crash != null) {
            return calm || onlyNode || hasRecovered(node, crash, read);
        }
        if (write.command() instanceof Command.Add add && isInSum(add, write, read)) {
            return true;
        }
        // In a set that merges, a removal concerns only the insertions that its node has.
        boolean mayBeVoid =
                write.command() instanceof Command.Remove && acknowledgements.size() > 1;
        return calm
                && !mayBeVoid
                && !new Interval(read.invokedNanos(), read.returnedNanos()).overlaps(anyNodeDown);
    }

    /**
     * Whether another read of the object has just lacked nothing, as on the other side of a split
     * brain.
     */
    private boolean isShownElsewhere(Operation read) {
        List<Long> times = freshReads.computeIfAbsent(read.command().key(), this::freshReadsOf);
        int first = firstIndex(times, nanos -> nanos > read.invokedNanos() - OF_NODE_NANOS);
        return first < times.size() && times.get(first) <= read.invokedNanos();
    }

    private List<Long> freshReadsOf(String key) {
        return ObservedStaleness.of(run).stream()
                .filter(read ->
                        read.missed() == 0 && read.read().command().key().equals(key))
                .map(read -> read.read().invokedNanos())
                .toList();
    }

    /**
     * Whether the node of a read has taken writes since a fault, or has had the time to catch up
     * after its own restart.
     */
    private boolean hasTakenOver(Operation read, Operation write) {
        Interval since = new Interval(write.returnedNanos(), read.invokedNanos());
        return (since.overlaps(disturbedTimes)
                        && acknowledges(node(read), since.fromNanos(), since.toNanos()))
                || (new Interval(0, read.invokedNanos())
                                .overlaps(downByNode.getOrDefault(node(read), List.of()))
                        && since.nanos() >= OF_REPLICAS_NANOS
                        && isCalm(read, OF_REPLICAS_NANOS));
    }

    /**
     * Whether the node must have applied its own recent addition by the read. If not, its absence
     * could be taken for the loss of an older one.
     */
    private boolean isInSum(Command.Add add, Operation addition, Operation read) {
        return add.answers()
                ? addition.value() instanceof Value.Int ownSum
                        && read.value() instanceof Value.Int readSum
                        && add.delta() > 0
                        && ownSum.number() <= readSum.number()
                        && isCalm(read, OF_NODE_NANOS)
                : !downByNode.isEmpty() && isCalm(read, OF_NODE_NANOS);
    }

    /**
     * An answer that arrives after a restart may have left before the crash, so only a later change
     * shows that the node works again.
     */
    private boolean hasRecovered(NodeId node, Interval crash, Operation read) {
        return acknowledged(node, crash.toNanos(), read.invokedNanos()).stream()
                .anyMatch(change -> change.invokedNanos() >= crash.fromNanos());
    }

    private boolean acknowledges(NodeId node, long afterNanos, long untilNanos) {
        return !acknowledged(node, afterNanos, untilNanos).isEmpty();
    }

    private List<Operation> acknowledged(NodeId node, long afterNanos, long untilNanos) {
        List<Operation> all = acknowledgements.getOrDefault(node, List.of());
        int first = firstIndex(all, operation -> operation.returnedNanos() > afterNanos);
        int end = firstIndex(all, operation -> operation.returnedNanos() > untilNanos);
        return all.subList(first, Math.max(first, end));
    }

    /** When a node last crashed; -1 if none did. */
    long lastCrashNanos() {
        return downByNode.values().stream()
                .flatMap(List::stream)
                .mapToLong(Interval::fromNanos)
                .max()
                .orElse(-1);
    }
}

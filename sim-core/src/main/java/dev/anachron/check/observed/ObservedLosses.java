package dev.anachron.check.observed;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.Operations;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds the acknowledged writes that reads prove lost, without using what the nodes have noted. A
 * read must lack the write, and no later read may show it. That is a proof if it is a strong read
 * at a node that {@linkplain SettlingTimes#mustShow must show} the write, or if the final reads at
 * all nodes lack it.
 */
public final class ObservedLosses {

    private final Dossier run;
    private final BitSet alreadyLost = new BitSet();
    private final List<Missing> lost = new ArrayList<>();

    /** A write and a read that lacks it. Either may be a statement of a transaction. */
    public record Missing(Operation write, Operation read) {}

    /**
     * Finds the losses of a run.
     *
     * @param known the writes that are lost by other evidence; a sum that lacks them must not count
     *     twice
     */
    public ObservedLosses(Dossier run, List<Operation> known) {
        this.run = run;
        known.forEach(write -> alreadyLost.set(write.id()));
        for (ObservedObject object : ObservedObject.of(run)) {
            if (run.clientsOnly()) {
                findInRecorded(object);
            } else if (mayHaveLost(object)) {
                findAtNodesInCharge(object);
                findAtAllNodes(object);
            }
        }
    }

    /** The lost writes besides the known ones. */
    public List<Missing> lost() {
        return List.copyOf(lost);
    }

    /**
     * A quick test that skips most objects: those without stale reads, or whose replicas only lag a
     * little.
     */
    private boolean mayHaveLost(ObservedObject object) {
        boolean faults = !run.timeline().stops().isEmpty()
                || run.history().circumstances().finalReadsNanos() != SimTime.NEVER;
        for (ObservedRead read : object.reads()) {
            if (read.missed() > 0
                    && (faults
                            || read.staleNanos() >= SettlingTimes.OF_NODE_NANOS
                            || object.type() instanceof ObservedCounter)) {
                return true;
            }
        }
        return false;
    }

    private void findAtNodesInCharge(ObservedObject object) {
        // Of a node's reads only the last one matters, unless later writes can hide a loss.
        Set<List<Object>> tried = new LinkedHashSet<>();
        List<Integer> deciding = new ArrayList<>();
        for (int i = object.reads().size() - 1; i >= 0; i--) {
            Operation read = object.reads().get(i).read();
            Operation first = object.reads().get(i).first();
            if (first == null) {
                continue;
            }
            Object overwritten = object.type() instanceof ObservedRegister ? first.id() : "";
            boolean calm = SettlingTimes.of(run).isCalm(read, SettlingTimes.OF_NODE_NANOS);
            if (tried.add(
                    List.of(SettlingTimes.node(read), read.client().owner(), overwritten, calm))) {
                deciding.add(i);
            }
        }
        // The additions that an early sum lacks may explain a later sum, too.
        if (object.type() instanceof ObservedCounter) {
            Collections.reverse(deciding);
        }
        for (int i : deciding) {
            Operation read = object.reads().get(i).read();
            List<Operation> missing =
                    neverShownFrom(object, i, write -> SettlingTimes.of(run).mustShow(read, write));
            if (!missing.isEmpty() && RequestLog.of(run).isStrong(read)) {
                addLosses(
                        hasOneCopy(object) ? neverShownFrom(object, i, write -> true) : missing,
                        read);
            }
        }
    }

    /**
     * All coordinators of a database use the same copy, so it does not matter which of them
     * acknowledged a write.
     */
    private boolean hasOneCopy(ObservedObject object) {
        return object.accesses().ofTransactions() && run.trace().aftermath().finalState() != null;
    }

    private void findAtAllNodes(ObservedObject object) {
        List<ObservedRead> reads = object.reads();
        Set<NodeId> unread = new TreeSet<>(
                run.trace().shards().of(reads.getFirst().read().command().key()).nodes());
        int from = reads.size();
        while (from > 0 && !unread.isEmpty()) {
            unread.remove(SettlingTimes.node(reads.get(--from).read()));
        }
        if (!unread.isEmpty() || from == reads.size()) {
            return;
        }
        Operation first = reads.get(from).read();
        boolean isMarkedFinal = run.history().isFinal(first);
        List<Operation> last = reads.subList(from, reads.size()).stream()
                .map(ObservedRead::read)
                .toList();
        if (!isMarkedFinal
                && !last.stream()
                        .allMatch(read -> SettlingTimes.of(run)
                                .isCalm(read, SettlingTimes.OF_REPLICAS_NANOS))) {
            return;
        }
        // Replicas that have not merged yet may each have a part of a sum.
        if (object.type() instanceof ObservedCounter && !isOneSum(object, last)) {
            return;
        }
        addLosses(
                lackedAtEachNode(
                        object,
                        from,
                        write -> !(write.command() instanceof Command.Remove)
                                && (isMarkedFinal
                                        || (isLongBefore(write, first)
                                                && !wasOnlyLate(write, object)))),
                first);
    }

    /**
     * The writes that each node lacks in its first read from this one on. A node that shows a later
     * write, or a later removal of the item, may have had the write. Sums do not name their parts,
     * so the first one speaks for all.
     */
    private List<Operation> lackedAtEachNode(
            ObservedObject object, int from, Predicate<Operation> eligible) {
        Set<Operation> lacked = new LinkedHashSet<>(neverShownFrom(object, from, eligible));
        Set<NodeId> asked = new TreeSet<>();
        for (int i = from;
                i < object.reads().size() && !(object.type() instanceof ObservedCounter);
                i++) {
            boolean isFirstOfNode =
                    asked.add(SettlingTimes.node(object.reads().get(i).read()));
            if (isFirstOfNode && i > from && !lacked.isEmpty()) {
                lacked = new LinkedHashSet<>(neverShownFrom(object, i, lacked::contains));
            }
        }
        return List.copyOf(lacked);
    }

    /**
     * Whether every replica got the write, and no read contradicts that: neither the last one, nor
     * a strong one.
     */
    private boolean wasOnlyLate(Operation write, ObservedObject object) {
        long sinceNanos = FullReplication.of(run).sinceNanos(write);
        List<ObservedRead> reads = object.reads();
        for (int i = reads.size() - 1;
                i >= 0 && reads.get(i).read().invokedNanos() >= sinceNanos;
                i--) {
            Operation missed = reads.get(i).first();
            if (missed != null
                    && missed.returnedNanos() <= write.returnedNanos()
                    && (i == reads.size() - 1
                            || RequestLog.of(run).isStrong(reads.get(i).read()))) {
                return false;
            }
        }
        return sinceNanos != SimTime.NEVER;
    }

    /**
     * Whether all replicas show the same sum, unless each merely shows the additions that it
     * acknowledged itself.
     */
    private static boolean isOneSum(ObservedObject counter, List<Operation> reads) {
        Map<NodeId, Long> acknowledgedByNode = new LinkedHashMap<>();
        counter.acknowledged()
                .forEach(operation -> acknowledgedByNode.merge(
                        SettlingTimes.node(operation), Operations.delta(operation), Long::sum));
        return reads.stream().map(Operation::value).distinct().count() == 1
                && !reads.stream()
                        .allMatch(read -> read.value()
                                .equals(Value.of(acknowledgedByNode.getOrDefault(
                                        SettlingTimes.node(read), 0L))));
    }

    private static boolean isLongBefore(Operation write, Operation read) {
        return read.invokedNanos() - write.returnedNanos() >= SettlingTimes.OF_REPLICAS_NANOS;
    }

    /** Finds losses in a history from a file, which shows neither all nodes nor their recovery. */
    private void findInRecorded(ObservedObject object) {
        int from = object.firstFinalRead(run.history());
        if (from < object.reads().size()) {
            addLosses(
                    lackedAtEachNode(object, from, write -> true),
                    object.reads().get(from).read());
        } else if (from > 0 && !run.history().circumstances().leaderless()) {
            Operation last = object.reads().get(from - 1).read();
            boolean nodeIsKnown =
                    last.servedBy() != null || !(object.type() instanceof ObservedRegister);
            addLosses(
                    neverShownFrom(
                            object,
                            from - 1,
                            write -> nodeIsKnown
                                    && Objects.equals(write.servedBy(), last.servedBy())
                                    && isLongBefore(write, last)),
                    last);
        }
    }

    private List<Operation> neverShownFrom(
            ObservedObject object, int read, Predicate<Operation> eligible) {
        return object.neverShown(
                read, write -> !alreadyLost.get(write.id()) && eligible.test(write));
    }

    private void addLosses(List<Operation> writes, Operation read) {
        for (Operation write : writes) {
            if (!alreadyLost.get(write.id())) {
                alreadyLost.set(write.id());
                lost.add(new Missing(write, read));
            }
        }
    }
}

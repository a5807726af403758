package dev.anachron.check.staleness;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Effect;
import dev.anachron.check.Operations;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Groups the operations of one register for {@link Atomicity}. A <i>cluster</i> is the write of a
 * value with the reads that return it (Gibbons and Korach, "Testing shared memories", 1997).
 * Clusters are sorted by their first returned operation.
 */
final class SortedClusters {
    /** A register without operations. */
    static final SortedClusters NONE = new SortedClusters();

    private final Map<Value, Cluster> byValue = new LinkedHashMap<>();
    private List<Cluster> inOrder = List.of();

    /** A write and the reads of its value. */
    static final class Cluster {
        private int place;
        private boolean written;
        /** When the write was called; the initial value was written before everything. */
        private long writeNanos = Long.MIN_VALUE;

        private long firstReturnNanos = SimTime.NEVER;
        private long firstReadReturnNanos = SimTime.NEVER;
        /** When the last read was called. */
        private long readNanos = Long.MIN_VALUE;

        /** The cluster's place in the order of first returns. */
        int place() {
            return place;
        }

        /** The earliest return. Every operation that is called later comes after the write. */
        long firstReturnNanos() {
            return firstReturnNanos;
        }

        /** The latest call, if reads count as called this much earlier. */
        long lastCallNanos(long earlierNanos) {
            return readNanos == Long.MIN_VALUE
                    ? writeNanos
                    : Math.max(writeNanos, readNanos - earlierNanos);
        }

        /**
         * The time by which reads must count as earlier so that none is called after {@code nanos}.
         */
        long earlierBy(long nanos) {
            return writeNanos > nanos ? SimTime.NEVER : Math.max(0, readNanos - nanos);
        }

        /** Whether a read returned the value before its write was called. */
        private boolean foreseen() {
            return readNanos != Long.MIN_VALUE && (!written || firstReadReturnNanos < writeNanos);
        }
    }

    private SortedClusters() {
        Cluster initial = new Cluster();
        initial.written = true;
        initial.firstReturnNanos = Long.MIN_VALUE;
        byValue.put(Value.NIL, initial);
    }

    /**
     * The clusters of a register; null if a value was written twice, or if there are other commands
     * than reads and writes.
     */
    static @Nullable SortedClusters of(List<Operation> operations) {
        SortedClusters clusters = new SortedClusters();
        for (Operation operation : operations) {
            if (operation.outcome() != Outcome.FAIL && !clusters.add(operation)) {
                return null;
            }
        }
        clusters.sortByFirstReturn();
        return clusters;
    }

    private boolean add(Operation operation) {
        boolean writes = operation.command() instanceof Command.Write;
        if (!writes && (!(operation.command() instanceof Command.Read) || !operation.ok())) {
            return operation.command() instanceof Command.Read;
        }
        Cluster cluster = byValue.computeIfAbsent(value(operation), _ -> new Cluster());
        if (writes && cluster.written) {
            return false;
        }
        if (writes) {
            cluster.written = true;
            cluster.writeNanos = operation.invokedNanos();
        } else {
            cluster.readNanos = Math.max(cluster.readNanos, operation.invokedNanos());
            cluster.firstReadReturnNanos =
                    Math.min(cluster.firstReadReturnNanos, operation.returnedNanos());
        }
        cluster.firstReturnNanos =
                Math.min(cluster.firstReturnNanos, operation.latestEffectNanos());
        return true;
    }

    private void sortByFirstReturn() {
        List<Cluster> known = new ArrayList<>(byValue.values());
        known.removeIf(cluster -> cluster.firstReturnNanos == SimTime.NEVER);
        known.sort(Comparator.comparingLong(Cluster::firstReturnNanos));
        for (int place = 0; place < known.size(); place++) {
            known.get(place).place = place;
        }
        inOrder = known;
    }

    /** The values that some client knew, the initial one first. */
    List<Cluster> inOrder() {
        return inOrder;
    }

    /** Whether some read returned a value before its write was called. */
    boolean foreseen() {
        return inOrder.stream().anyMatch(Cluster::foreseen);
    }

    /** The cluster of an operation. */
    @Nullable
    Cluster of(Operation operation) {
        return byValue.get(value(operation));
    }

    /** The value of an operation; nil counts as the empty text. */
    private static Value value(Operation operation) {
        return Effect.found(Operations.writtenOrRead(operation));
    }
}

package dev.anachron.history;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.NodeId;
import dev.anachron.base.Series;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * All operations of a run, in the order of their beginnings.
 *
 * @param operations in the order of {@link Operation#id}
 * @param circumstances other properties of the run that checkers need
 * @param words how proofs name the operations
 */
public record History(
        List<Operation> operations, Circumstances circumstances, OperationWords words) {
    public History {
        operations = Series.copyOf(operations);
    }

    /** A history in the usual words. */
    public History(List<Operation> operations, Circumstances circumstances) {
        this(operations, circumstances, OperationWords.USUAL);
    }

    /** A history without other information about its run. */
    public History(List<Operation> operations) {
        this(operations, Circumstances.UNKNOWN);
    }

    /**
     * Properties of the run that the operations do not show.
     *
     * @param leaderless whether the versions come from a store in which several nodes accept
     *     writes, so that they are not positions in a log
     * @param lastFaultNanos the last beginning or end of a fault that had an effect;
     *     {@link Long#MIN_VALUE} if there was none
     * @param finalReadsNanos the operations from this moment on are final reads;
     *     {@link SimTime#NEVER} without any
     */
    public record Circumstances(boolean leaderless, long lastFaultNanos, long finalReadsNanos) {
        /** Of a run without final reads. */
        public Circumstances(boolean leaderless, long lastFaultNanos) {
            this(leaderless, lastFaultNanos, SimTime.NEVER);
        }

        public static final Circumstances UNKNOWN = new Circumstances(false, Long.MIN_VALUE);
    }

    /** Other operations of the same run. */
    public History with(List<Operation> others) {
        return new History(others, circumstances, words);
    }

    public long count(Outcome outcome) {
        long count = 0;
        for (Operation operation : operations) {
            count += operation.outcome() == outcome ? 1 : 0;
        }
        return count;
    }

    /** The operation with this number. */
    public Operation operation(int id) {
        return find(id).orElseThrow(
                        () -> new IllegalArgumentException("there is no operation " + id));
    }

    /** The operation with this number; empty if it belongs to another shard. */
    public Optional<Operation> find(int id) {
        if (id < operations.size() && operations.get(id).id() == id) {
            return Optional.of(operations.get(id));
        }
        int place = BinarySearch.firstIndex(operations, operation -> operation.id() >= id);
        return place < operations.size() && operations.get(place).id() == id
                ? Optional.of(operations.get(place))
                : Optional.empty();
    }

    /** Every object that an operation used, in alphabetical order. */
    public SortedSet<String> keys() {
        SortedSet<String> keys = new TreeSet<>();
        for (Operation operation : operations) {
            keys.add(operation.command().key());
        }
        return keys;
    }

    /** The operations on each object, in alphabetical order of objects. */
    public SortedMap<String, History> byKey() {
        Map<String, List<Operation>> operationsOf = new LinkedHashMap<>();
        String lastKey = "";
        List<Operation> ofLastKey = new ArrayList<>();
        for (Operation operation : operations) {
            String key = operation.command().key();
            if (!key.equals(lastKey) || ofLastKey.isEmpty()) {
                lastKey = key;
                ofLastKey = operationsOf.computeIfAbsent(key, _ -> new ArrayList<>());
            }
            ofLastKey.add(operation);
        }
        SortedMap<String, History> byKey = new TreeMap<>();
        operationsOf.forEach((key, ofKey) -> byKey.put(key, with(ofKey)));
        return byKey;
    }

    /** The operations of each client, with those of its further connections. */
    public Map<NodeId, List<Operation>> byClient() {
        Map<NodeId, List<Operation>> byClient = new LinkedHashMap<>();
        for (Operation operation : operations) {
            byClient.computeIfAbsent(operation.client().owner(), _ -> new ArrayList<>())
                    .add(operation);
        }
        return byClient;
    }

    /** Whether the operation is one of the final reads, which run after all faults have healed. */
    public boolean isFinal(Operation operation) {
        return operation.invokedNanos() >= circumstances.finalReadsNanos();
    }

    /** The reads that returned a value. */
    public Stream<Operation> reads() {
        return operations.stream().filter(o -> o.ok() && o.isRead());
    }

    /**
     * The operations from which a write got its version vector: the client's last earlier one on
     * the object that the vector covers, and any that overlap it.
     */
    public List<Operation> sourcesOf(VersionVector context, Operation write) {
        List<Operation> covered = operations().subList(0, write.id()).stream()
                .filter(operation -> operation.ok()
                        && operation.client().owner().equals(write.client().owner())
                        && operation.command().key().equals(write.command().key())
                        && operation.returnedNanos() <= write.invokedNanos()
                        && !operation.version().equals(Version.NONE)
                        && context.covers(operation.version()))
                .toList();
        return covered.stream()
                .filter(operation -> !operation.precedes(covered.getLast()))
                .toList();
    }
}

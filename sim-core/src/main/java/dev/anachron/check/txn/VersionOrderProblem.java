package dev.anachron.check.txn;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;

/**
 * The input of a search for an order of writes: a few transactions of a history, their versions and
 * reads, and the edges and orders that are certain. Versions and transactions are renumbered from
 * 0.
 */
final class VersionOrderProblem {

    /** A read of a version, or of a key before its first one. */
    record Read(int reader, int operation, boolean byCondition) {}

    /** A version: its writer, its key, its place among all versions, and the operation. */
    private record Made(int writer, int key, int place, int write) {}

    private final int[] transactions;
    private final List<Made> versions = new ArrayList<>();

    private final Map<Integer, List<Integer>> byKey = new LinkedHashMap<>();
    private final List<List<Read>> reads = new ArrayList<>();
    private final Map<Integer, List<Read>> initial = new LinkedHashMap<>();
    /** The start, end and label of each edge that does not depend on the order of writes. */
    private final List<int[]> fixed = new ArrayList<>();

    private final List<BitSet> sure = new ArrayList<>();

    /**
     * Takes some transactions of a history.
     *
     * @param versions all versions, in an order that may be wrong from {@code loose} on
     * @param loose by key, the place from which its versions may be in the wrong order
     * @param graph the graph of the whole history, for its times
     * @param some these transactions, in the order of their calls
     * @param fixed the transactions whose writes keep their places
     */
    VersionOrderProblem(
            Transactions txns,
            VersionChain versions,
            IntUnaryOperator loose,
            ReadSources reads,
            Graph graph,
            int[] some,
            BitSet fixed) {
        this.transactions = some;
        Map<Integer, Integer> byPlace = new LinkedHashMap<>();
        for (int transaction : some) {
            for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
                int place = txns.writes(i) ? versions.place(i) : VersionChain.NONE;
                if (place != VersionChain.NONE) {
                    byPlace.put(place, this.versions.size());
                    byKey.computeIfAbsent(txns.key(i), key -> new ArrayList<>())
                            .add(this.versions.size());
                    this.versions.add(new Made(local(transaction), txns.key(i), place, i));
                    this.reads.add(new ArrayList<>());
                }
            }
        }
        for (int transaction : some) {
            for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
                int saw = reads.saw(i);
                Read read = new Read(local(transaction), i, txns.byCondition(i));
                if (saw == ReadSources.INITIAL) {
                    initial.computeIfAbsent(txns.key(i), key -> new ArrayList<>())
                            .add(read);
                } else if (saw != ReadSources.NONE && local(reads.source(i)) >= 0) {
                    int writer = local(reads.source(i));
                    this.fixed.add(new int[] {writer, read.reader(), Edge.WR.label(txns.key(i))});
                    Integer version = byPlace.get(versions.place(saw));
                    if (version != null) {
                        this.reads.get(version).add(read);
                    }
                }
            }
        }
        findCertainOrder(loose, fixed);
        addTimeEdges(txns, graph);
    }

    private void findCertainOrder(IntUnaryOperator loose, BitSet kept) {
        for (int i = 0; i < versions.size(); i++) {
            sure.add(new BitSet());
        }
        byKey.forEach((key, some) -> {
            for (int version : some) {
                for (int other : some) {
                    int place = place(version);
                    boolean known = place < loose.applyAsInt(key)
                            || writer(version) == writer(other)
                            || kept.get(transactions[writer(version)])
                            || kept.get(transactions[writer(other)]);
                    if (known && place < place(other)) {
                        sure.get(version).set(other);
                    }
                }
            }
        });
    }

    private void addTimeEdges(Transactions txns, Graph graph) {
        for (int earlier = 0; earlier < transactions.length; earlier++) {
            for (int later = earlier + 1; later < transactions.length; later++) {
                if (txns.precedesInSession(transactions[earlier], transactions[later])) {
                    fixed.add(new int[] {earlier, later, Edge.SESSION.label()});
                }
                if (graph.returnedBefore(transactions[earlier], transactions[later])) {
                    fixed.add(new int[] {earlier, later, Edge.TIME.label()});
                }
            }
        }
    }

    /**
     * The number in this problem of a transaction of the history; negative if it is not part of it.
     */
    private int local(int transaction) {
        return Arrays.binarySearch(transactions, transaction);
    }

    int size() {
        return transactions.length;
    }

    /** The number of a transaction in the history. */
    int transaction(int local) {
        return transactions[local];
    }

    int versions() {
        return versions.size();
    }

    int writer(int version) {
        return versions.get(version).writer;
    }

    int key(int version) {
        return versions.get(version).key;
    }

    /** The operation that wrote a version. */
    int write(int version) {
        return versions.get(version).write;
    }

    /** The place of a version among all versions of the history. */
    int place(int version) {
        return versions.get(version).place;
    }

    Iterable<List<Integer>> keys() {
        return byKey.values();
    }

    /** All versions of the same key. */
    List<Integer> sameKey(int version) {
        return byKey.getOrDefault(key(version), List.of());
    }

    List<Read> readsOf(int version) {
        return reads.get(version);
    }

    /** The reads that saw a key before its first version. */
    List<Read> firstReads(int key) {
        return initial.getOrDefault(key, List.of());
    }

    List<int[]> fixed() {
        return fixed;
    }

    /** By version, the versions that certainly come later. */
    List<BitSet> sure() {
        return sure.stream().map(set -> (BitSet) set.clone()).toList();
    }
}

package dev.anachron.check.linearizability;

import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The first return at which a register is not linearizable any more. It also picks a few operations
 * as the proof. A cluster is the write of one value and the reads that return it.
 *
 * @param entries the register's entries
 * @param entry the entry of the operation that returned
 * @param ownValue the value of that operation's cluster
 * @param otherValue the value of the cluster that contradicts the operation; equal to
 *     {@code ownValue} if the value was never written
 * @param from the first entry that can belong to the contradiction
 * @param to the end of the register's entries
 */
record Clash(Entries entries, int entry, long ownValue, long otherValue, int from, int to) {
    /**
     * Up to this many operations, all are candidates for the proof. Of more, only
     * {@link #keyEntries} are.
     */
    private static final int FULL_PROOF_LIMIT = 100;

    /** The operation that returned. */
    Operation stuck() {
        return entries.operation(entry);
    }

    /**
     * The operations of both clusters that were called by then.
     *
     * @param contradict whether some operations contradict each other
     */
    List<Operation> operations(Predicate<List<Operation>> contradict) {
        List<Integer> concerned = new ArrayList<>();
        for (int i = from; i < to && entries.called(i) <= entries.answered(entry); i++) {
            if (entries.content(i) == ownValue || entries.content(i) == otherValue) {
                concerned.add(i);
            }
        }
        List<Integer> few =
                concerned.size() <= FULL_PROOF_LIMIT ? concerned : keyEntries(concerned);
        return operationsAt(
                withoutReads(ownValue, withoutReads(otherValue, few, contradict), contradict));
    }

    /** Leaves out the reads of one value if the others contradict each other without them. */
    private List<Integer> withoutReads(
            long content, List<Integer> chosen, Predicate<List<Operation>> contradict) {
        List<Integer> fewer = chosen.stream()
                .filter(i -> entries.writes(i) || i == entry || entries.content(i) != content)
                .toList();
        return contradict.test(operationsAt(fewer)) ? fewer : chosen;
    }

    private List<Operation> operationsAt(List<Integer> chosen) {
        return chosen.stream().map(entries::operation).toList();
    }

    /**
     * The writes, the earliest return and the latest call of each cluster. These are enough for a
     * contradiction.
     */
    private List<Integer> keyEntries(List<Integer> concerned) {
        NavigableSet<Integer> few = new TreeSet<>(List.of(entry));
        for (long content : new long[] {ownValue, otherValue}) {
            List<Integer> cluster = concerned.stream()
                    .filter(i -> entries.content(i) == content)
                    .toList();
            cluster.stream().filter(entries::writes).forEach(few::add);
            returnedInTime(cluster)
                    .min(Comparator.comparingLong(entries::answered))
                    .ifPresent(few::add);
            returnedInTime(cluster)
                    .max(Comparator.comparingLong(entries::called))
                    .ifPresent(few::add);
        }
        return List.copyOf(few);
    }

    private Stream<Integer> returnedInTime(List<Integer> cluster) {
        return cluster.stream()
                .filter(i -> entries.returns(i) && entries.answered(i) <= entries.answered(entry));
    }
}

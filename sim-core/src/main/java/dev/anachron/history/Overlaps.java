package dev.anachron.history;

import dev.anachron.base.NodeId;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds and separates the operations that one client has under way at once. Operations of one
 * connection never count as overlapping.
 */
public final class Overlaps {
    private Overlaps() {}

    /** Whether two operations of one client were under way at once. */
    public static boolean between(Operation operation, Operation other) {
        return operation.invokedNanos() < other.returnedNanos()
                && other.invokedNanos() < operation.returnedNanos()
                && !operation.client().equals(other.client())
                && operation.client().owner().equals(other.client().owner());
    }

    /**
     * The numbers of the operations that overlap another one of these.
     *
     * @param operations in the order of their beginnings
     */
    public static Set<Integer> among(List<Operation> operations) {
        Set<Integer> overlapping = new LinkedHashSet<>();
        Map<NodeId, Operation> lastToEnd = new LinkedHashMap<>();
        for (Operation operation : operations) {
            Operation last = lastToEnd.getOrDefault(operation.client().owner(), operation);
            if (between(last, operation)) {
                overlapping.add(last.id());
                overlapping.add(operation.id());
            }
            lastToEnd.put(
                    operation.client().owner(),
                    operation.returnedNanos() > last.returnedNanos() ? operation : last);
        }
        return overlapping;
    }

    /** The operations that remain if each one that overlaps an earlier remaining one is dropped. */
    public static List<Operation> apart(List<Operation> operations) {
        Map<Integer, Integer> rows = rows(operations, 1);
        return operations.stream()
                .filter(operation -> rows.containsKey(operation.id()))
                .toList();
    }

    /**
     * Assigns each client's operations to rows, so that none overlap within a row. Maps the id of
     * an operation to its row, counted from 0.
     *
     * @param operations those that are earlier in the list choose first
     * @param maxRows an operation that fits into none of this many rows gets none
     */
    public static Map<Integer, Integer> rows(List<Operation> operations, int maxRows) {
        Map<Integer, Integer> rows = new LinkedHashMap<>();
        Map<NodeId, List<NavigableMap<Long, Operation>>> byClient = new LinkedHashMap<>();
        for (Operation operation : operations) {
            List<NavigableMap<Long, Operation>> clientRows =
                    byClient.computeIfAbsent(operation.client().owner(), _ -> new ArrayList<>());
            for (int row = 0; row < maxRows && !rows.containsKey(operation.id()); row++) {
                if (row == clientRows.size()) {
                    clientRows.add(new TreeMap<>());
                }
                Map.Entry<Long, Operation> before =
                        clientRows.get(row).lowerEntry(operation.returnedNanos());
                if (before == null || !between(before.getValue(), operation)) {
                    clientRows.get(row).put(operation.invokedNanos(), operation);
                    rows.put(operation.id(), row);
                }
            }
        }
        return rows;
    }
}

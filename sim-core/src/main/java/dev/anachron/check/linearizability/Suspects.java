package dev.anachron.check.linearizability;

import dev.anachron.base.Version;
import dev.anachron.check.ObjectKind;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The answers on one object that most probably contradict others: the last read, which may miss a
 * lost change, and answers with an older version than one that had already returned. A suspect
 * proves nothing by itself.
 */
final class Suspects {
    /** Examining one takes a pass over all operations. */
    private static final int MOST = 100;

    private Suspects() {}

    /** The last read, and then some outdated answers from the latest to the first. */
    static List<Operation> latestFirst(List<Operation> operations) {
        List<Operation> suspects = new ArrayList<>();
        operations.stream()
                .filter(operation -> operation.ok() && operation.isRead())
                .max(Comparator.comparingLong(Operation::returnedNanos))
                .ifPresent(suspects::add);
        // Of a collection, each item would be examined for each suspect.
        List<Operation> outdated =
                ObjectKind.of(operations).hasItems() ? List.of() : outdated(operations);
        int some = Math.min(MOST, outdated.size());
        for (long i = some - 1L; i >= 0; i--) {
            suspects.add(outdated.get((int) (i * outdated.size() / some)));
        }
        return suspects;
    }

    private static List<Operation> outdated(List<Operation> operations) {
        List<Operation> answered = operations.stream().filter(Operation::ok).toList();
        List<Operation> byReturn = answered.stream()
                .sorted(Comparator.comparingLong(Operation::returnedNanos))
                .toList();
        List<Operation> outdated = new ArrayList<>();
        Version newest = Version.NONE;
        int returned = 0;
        for (Operation operation : answered) {
            while (returned < byReturn.size()
                    && byReturn.get(returned).returnedNanos() < operation.invokedNanos()) {
                newest = newest.max(byReturn.get(returned++).version());
            }
            if (operation.command().answers() && operation.version().compareTo(newest) < 0) {
                outdated.add(operation);
            }
        }
        return outdated;
    }
}

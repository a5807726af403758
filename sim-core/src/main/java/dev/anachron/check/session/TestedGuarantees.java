package dev.anachron.check.session;

import dev.anachron.base.Command;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Tells whether some client made the two operations that a session guarantee relates. If none did,
 * the history does not test the guarantee.
 */
public final class TestedGuarantees {
    private TestedGuarantees() {}

    /** Whether some client read an object that it had read or changed before. */
    public static boolean readKnownObject(History history) {
        return follows(history, _ -> true, TestedGuarantees::read, true);
    }

    static boolean readTwice(History history) {
        return follows(history, TestedGuarantees::read, TestedGuarantees::read, true);
    }

    static boolean readAfterChange(History history) {
        return follows(history, TestedGuarantees::change, TestedGuarantees::read, true);
    }

    static boolean changeTwice(History history) {
        return follows(history, TestedGuarantees::change, TestedGuarantees::change, false);
    }

    /**
     * Whether some client changed something after a read. Any answer counts as a read; a
     * conditional change or a dequeue is both.
     */
    static boolean changeAfterRead(History history) {
        return follows(
                        history,
                        operation -> operation.command().answers(),
                        TestedGuarantees::change,
                        false)
                || history.operations().stream()
                        .filter(TestedGuarantees::change)
                        .map(Operation::command)
                        .anyMatch(command ->
                                command.conditional() || command instanceof Command.Dequeue);
    }

    /**
     * Turns a valid verdict into "untested" unless {@code tested}, since a search succeeds even if
     * nothing could have gone wrong.
     */
    static Verdict untestedUnless(boolean tested, Verdict verdict, String reason) {
        return tested || verdict.status() != Status.VALID
                ? verdict
                : Verdict.untested("Nothing to judge: " + reason);
    }

    private static boolean read(Operation operation) {
        return operation.ok() && operation.isRead();
    }

    private static boolean change(Operation operation) {
        return !operation.isRead() && operation.outcome() != Outcome.FAIL;
    }

    /**
     * Whether a client began a {@code second} operation after its {@code first} one was answered.
     */
    static boolean follows(
            History history,
            Predicate<Operation> first,
            Predicate<Operation> second,
            boolean onOneObject) {
        // By client and object, the first of these operations to be answered.
        Map<List<String>, Operation> answered = new LinkedHashMap<>();
        for (Operation operation : history.operations()) {
            List<String> session = List.of(
                    operation.client().owner().name(),
                    onOneObject ? operation.command().key() : "");
            Operation before = answered.get(session);
            if (before != null && second.test(operation) && before.precedesInSession(operation)) {
                return true;
            } else if (operation.ok()
                    && first.test(operation)
                    && (before == null || operation.returnedNanos() < before.returnedNanos())) {
                answered.put(session, operation);
            }
        }
        return false;
    }
}

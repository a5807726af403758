package dev.anachron.check.txn;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.history.History;
import dev.anachron.history.Operation;

import java.util.List;

/** What the transactions in the history of a run asked for, and what they did. */
final class TransactionContents {

    private TransactionContents() {}

    /** Whether a run's clients asked for transactions. */
    static boolean areTransactions(History history) {
        return !history.operations().isEmpty()
                && history.operations().getFirst().command() instanceof Command.Transaction;
    }

    /** The statements that a client sent; none for another command. */
    static List<Statement> statements(Operation operation) {
        return operation.command() instanceof Command.Transaction transaction
                ? transaction.statements()
                : List.of();
    }

    /** The reads and writes that a client was told of; none without an answer. */
    static List<Action> actions(Operation operation) {
        return operation.value() instanceof Value.Actions done ? done.actions() : List.of();
    }
}

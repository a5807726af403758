package dev.anachron.report.script;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.Enumerations;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a committed transaction stopped at a condition, and puts its reads and writes
 * into words for the steps of a script.
 */
public final class Effects {
    private Effects() {}

    /** Whether the client got all that it had asked for: no condition was in the way. */
    public static boolean areWhole(Operation operation) {
        Value value = operation.value();
        boolean stopped = operation.command() instanceof Command.Transaction transaction
                && value instanceof Value.Actions performed
                && stoppedAt(transaction.statements(), performed.actions()) != null;
        return operation.ok() && !stopped && !(value instanceof Value.Flag flag && !flag.truth());
    }

    /**
     * The end of a sentence about the transaction, such as {@code : it read x=1.} Only a full stop
     * if it just wrote as asked.
     */
    static String of(List<Statement> asked, List<Action> done) {
        List<String> parts = new ArrayList<>();
        String verb = "";
        for (Action action : done) {
            String text = " " + action.assignment().text();
            if (action.kind().verb().equals(verb)) {
                parts.set(parts.size() - 1, parts.getLast() + text);
            } else {
                verb = action.kind().verb();
                parts.add(verb + text);
            }
        }
        Statement condition = stoppedAt(asked, done);
        if (condition != null) {
            parts.add("stopped at \"" + condition.text() + "\"");
        } else if (done.stream().allMatch(action -> action.kind().writes())) {
            return ".";
        }
        return ": it " + Enumerations.all(parts) + ".";
    }

    /**
     * The condition that was not met: no later statement was done. Null if all conditions were met.
     */
    private static @Nullable Statement stoppedAt(List<Statement> asked, List<Action> done) {
        Statement condition = null;
        int next = 0;
        for (Statement statement : asked) {
            if (statement instanceof Statement.OnlyIf) {
                condition = statement;
            } else if (!(statement instanceof Statement.Wait)) {
                if (next == done.size()) {
                    return condition;
                }
                next = nextActionIndex(statement, done, next);
            }
        }
        return null;
    }

    /** The number of the first action that belongs to the next statement. */
    private static int nextActionIndex(Statement statement, List<Action> done, int first) {
        int next = first + 1;
        if (statement instanceof Statement.ReadAll) {
            while (next < done.size() && done.get(next).kind() == Action.Kind.FOUND) {
                next++;
            }
        } else if (statement.writes()) { // an addition in the store reads first
            while (next < done.size() && !done.get(next - 1).kind().writes()) {
                next++;
            }
        }
        return next;
    }
}

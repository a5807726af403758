package dev.anachron.histories.event;

import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.histories.edn.Edn;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Fills in the arguments that a history names only at an operation's end. A client that chooses its
 * own values records, for example, {@code :invoke :write nil} and then {@code :ok :write 5}; this
 * becomes a write of 5.
 */
public final class LateValues {
    /**
     * The error for a change of unknown outcome without a value, which could explain any later
     * answer.
     */
    public static final String NEVER_NAMED =
            "this may have taken effect, but names no value, while other changes name theirs when they end;"
                    + " expected the value that it tried to store or remove";

    private LateValues() {}

    /** The argument of a change, with the values that only its end has. */
    public static Edn filled(Edn argument, @Nullable Edn end) {
        if (end == null || isStatus(end)) {
            return argument;
        } else if (isBlank(argument)) {
            return end;
        } else if (argument instanceof Edn.Vec asked
                && end instanceof Edn.Vec answered
                && asked.size() == answered.size()
                && lacksValue(argument)) {
            List<Edn> items = new ArrayList<>(asked.items());
            int first = TransactionSyntax.matches(asked) ? 0 : items.size() - 1;
            for (int i = first; i < items.size(); i++) {
                items.set(i, filled(items.get(i), answered.get(i)));
            }
            return new Edn.Vec(items, asked.line(), asked.column());
        }
        return argument;
    }

    /** Whether an argument is like {@code nil}, {@code [key nil]} or {@code [[:w key nil]]}. */
    public static boolean lacksValue(Edn argument) {
        if (!(argument instanceof Edn.Vec all)) {
            return argument instanceof Edn.Nil;
        }
        List<Edn> items = all.items();
        if (TransactionSyntax.matches(all)) {
            return items.stream().anyMatch(LateValues::lacksValue);
        } else if (items.size() == 3 && TransactionSyntax.isOne(all)) {
            return items.get(2) instanceof Edn.Nil
                    && TransactionSyntax.kind(items.get(0).name()) != Kind.READ;
        }
        return items.size() == 2 && isBlank(items.get(1));
    }

    private static boolean isBlank(Edn value) {
        return value instanceof Edn.Nil
                || (value instanceof Edn.Vec pair
                        && pair.size() == 2
                        && pair.items().stream().allMatch(Edn.Nil.class::isInstance));
    }

    private static boolean isStatus(Edn end) {
        return end instanceof Edn.Nil
                || (end instanceof Edn.Str && end.name().equalsIgnoreCase("ok"))
                || (end instanceof Edn.Word && end.name().matches("(?i)ok|true|false"));
    }

    /** Completes arguments and keys. A failed change that never names its value is left out. */
    static void fill(List<Recorded> operations, Findings findings) {
        Set<String> statuses = operations.stream()
                .filter(recorded -> recorded.result instanceof Edn.Word
                        && recorded.function.repeats()
                        && !(recorded.argument instanceof Edn.Word)
                        && !lacksValue(recorded.argument))
                .map(recorded -> Objects.requireNonNull(recorded.result).text())
                .collect(Collectors.toSet());
        boolean anyFilled = false;
        for (Recorded operation : operations) {
            if (operation.key == null
                    || (operation.key instanceof Edn.Nil && operation.answeredKey != null)) {
                operation.key = operation.answeredKey;
            }
            // Logs have the error, such as :timed-out, in the place of the value.
            boolean status = operation.result instanceof Edn.Word word
                    && (statuses.contains(word.text())
                            || (word.isKeyword() && operation.outcome != Outcome.OK));
            if (lacksArgument(operation) && !status) {
                operation.argument = filled(operation.argument, operation.result);
                anyFilled |= !lacksArgument(operation);
            }
        }
        if (anyFilled) {
            findings.note(
                    "It names some values only at the end of their operations; those were taken.");
            operations.removeIf(
                    recorded -> lacksArgument(recorded) && recorded.outcome == Outcome.FAIL);
            operations.stream()
                    .filter(recorded -> lacksArgument(recorded) && recorded.outcome == Outcome.INFO)
                    .forEach(recorded -> findings.add(recorded.place, NEVER_NAMED));
        }
    }

    private static boolean lacksArgument(Recorded operation) {
        return operation.function.needsArgument() && lacksValue(operation.argument);
    }
}

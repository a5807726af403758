package dev.anachron.generated;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.Settings;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Each value that was read was written before, or was there at the start. Sums are left to the
 * other judges.
 */
final class ValuesJudge implements Judge {
    @Override
    public void judge(Result result, Findings findings) {
        if (result.hasLies() || !result.onlyData() || !startsAlike(result)) {
            return;
        }
        for (Operation operation : result.operations()) {
            if (operation.value() instanceof Value.Actions done) {
                done.actions().stream()
                        .filter(action -> action.kind() == Action.Kind.READ
                                || action.kind() == Action.Kind.FOUND)
                        .filter(action -> action.kind() == Action.Kind.FOUND
                                || !action.value().equals(initially(result)))
                        .forEach(action ->
                                check(operation, action.key(), action.value(), result, findings));
            } else if (operation.ok() && operation.isRead()) {
                check(operation, operation.command().key(), operation.value(), result, findings);
            }
        }
    }

    /** What an object holds before it is written. A read by a condition does not find it. */
    static Value initially(Result result) {
        return initially(result.setup().cluster().settings());
    }

    private static Value initially(Settings settings) {
        return settings.has("initially") ? Value.of(settings.number("initially")) : Value.NIL;
    }

    /** Whether all versions of the nodes' software agree on what objects hold at first. */
    static boolean startsAlike(Result result) {
        return result.setup().cluster().versions().values().stream()
                .allMatch(version -> initially(version.settings()).equals(initially(result)));
    }

    private static void check(
            Operation read, String key, Value value, Result result, Findings findings) {
        Set<Value> written = new HashSet<>(Set.of(Value.NIL));
        // A copy of a request may take effect after the refusal of the original.
        boolean copies =
                result.transactions() || result.faultModes().contains(FailureMode.DUPLICATION);
        for (Operation other : result.operations()) {
            if (other.invokedNanos() > read.returnedNanos()) {
                break;
            }
            if (computes(other.command(), key)) {
                return;
            }
            if (copies || other.outcome() != Outcome.FAIL) {
                written(other.command(), key).forEach(written::add);
            }
        }
        parts(value)
                .filter(part -> !written.contains(part) && !isJoined(part, written))
                .limit(1)
                .forEach(part -> findings.defect(
                        "a value that no client wrote", read.text() + ": " + part.text()));
    }

    private static boolean computes(Command command, String key) {
        return command instanceof Command.Transaction transaction
                ? transaction.statements().stream()
                        .anyMatch(one -> one.target().equals(key)
                                && (one instanceof Statement.Add
                                        || one instanceof Statement.Change))
                : command instanceof Command.Add && command.key().equals(key);
    }

    private static Stream<Value> written(Command command, String key) {
        if (command instanceof Command.Transaction transaction) {
            return transaction.statements().stream()
                    .filter(one -> one.target().equals(key))
                    .flatMap(ValuesJudge::written);
        }
        return command.key().equals(key) ? Changes.argument(command).stream() : Stream.empty();
    }

    private static Stream<Value> written(Statement statement) {
        if (statement instanceof Statement.Write write) {
            return Stream.of(Value.of(write.value()));
        }
        return statement instanceof Statement.Append append
                ? Stream.of(Value.of(append.item()))
                : Stream.empty();
    }

    /** Whether a text consists of texts that were written or appended. */
    private static boolean isJoined(Value value, Set<Value> written) {
        if (!(value instanceof Value.Text text)) {
            return false;
        }
        List<String> words = written.stream()
                .filter(Value.Text.class::isInstance)
                .map(word -> ((Value.Text) word).content())
                .toList();
        boolean[] reached = new boolean[text.content().length() + 1];
        reached[0] = true;
        for (int at = 0; at < reached.length; at++) {
            for (String word : reached[at] ? words : List.<String>of()) {
                if (text.content().startsWith(word, at)) {
                    reached[at + word.length()] = true;
                }
            }
        }
        return reached[reached.length - 1];
    }

    /** The items of a set or a list, the siblings of a register, or the value itself. */
    static Stream<Value> parts(Value value) {
        if (value instanceof Value.Siblings siblings) {
            return siblings.values().stream().flatMap(ValuesJudge::parts);
        } else if (value instanceof Value.Items set) {
            return set.items().stream();
        }
        return value instanceof Value.Listing list ? list.values().stream() : Stream.of(value);
    }
}

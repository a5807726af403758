package dev.anachron.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Verdict.Status;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What "tested" means, over random histories of registers. If an older value, or none, would have
 * broken the promise, it was put to the test. If it was put to the test, some other answer that was
 * possible would have broken it.
 */
class TestedTest {
    private static final int HISTORIES = 600;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "linearizable",
                "regular",
                "safe",
                "sequential",
                "causal",
                "causal-convergence",
                "pram",
                "monotonic-reads",
                "read-your-writes"
            })
    void anotherAnswerWouldHaveBrokenIt(String name) {
        Checker checker = Checkers.GENERAL.stream()
                .filter(one -> one.promise().key().equals(name))
                .findFirst()
                .orElseThrow();
        int tested = 0;
        int untested = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            List<Operation> operations = operations(new Random(seed));
            Verdict verdict = check(checker, operations);
            if (verdict.status() == Status.VALID) {
                boolean older = couldBreak(checker, operations, true);
                assertThat(verdict.tested() ? couldBreak(checker, operations, false) : !older)
                        .as(() -> name + ", tested: " + verdict.tested() + "\n" + text(operations))
                        .isTrue();
                tested += older ? 1 : 0;
                untested += verdict.tested() ? 0 : 1;
            }
        }
        assertThat(List.of(tested, untested)).allMatch(count -> count > HISTORIES / 20);
    }

    private static boolean couldBreak(
            Checker checker, List<Operation> operations, boolean onlyOlder) {
        for (Operation read : operations) {
            for (Value other : read.isRead() ? possible(operations, read) : List.<Value>of()) {
                if (onlyOlder && !isOlder(operations, other, read.value())) {
                    continue;
                }
                List<Operation> changed = new ArrayList<>(operations);
                changed.set(read.id(), answered(read, other));
                if (check(checker, changed).status() == Status.INVALID) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isOlder(List<Operation> operations, Value one, Value other) {
        return !other.equals(Value.NIL)
                && (one.equals(Value.NIL)
                        || write(operations, one).precedes(write(operations, other)));
    }

    private static Operation write(List<Operation> operations, Value value) {
        return operations.stream()
                .filter(o -> o.command() instanceof Command.Write write
                        && write.value().equals(value))
                .findFirst()
                .orElseThrow();
    }

    private static Verdict check(Checker checker, List<Operation> operations) {
        return checker.check(Dossier.of(new History(operations)));
    }

    /**
     * Two or three clients on one or two registers, whose reads return anything that they could.
     */
    private static List<Operation> operations(Random random) {
        List<Operation> made = new ArrayList<>();
        int objects = 1 + random.nextInt(2);
        int clients = 2 + random.nextInt(2);
        for (int client = 0; client < clients; client++) {
            long now = random.nextInt(8);
            for (int i = 1 + random.nextInt(3); i > 0; i--) {
                String key = random.nextInt(objects) == 0 ? "x" : "y";
                boolean read = random.nextInt(5) < 3;
                boolean unknown = !read && i == 1 && random.nextInt(4) == 0;
                long end = now + 1 + random.nextInt(8);
                made.add(new Operation(
                        0,
                        new NodeId("c" + (client + 1)),
                        client,
                        read ? new Command.Read(key) : new Command.Write(key, 1 + made.size()),
                        now,
                        unknown ? SimTime.NEVER : end,
                        unknown ? Outcome.INFO : Outcome.OK,
                        Value.NIL,
                        Version.NONE,
                        Version.NONE,
                        null));
                now = end + 1 + random.nextInt(4);
            }
        }
        made.sort(Comparator.comparingLong(Operation::invokedNanos));
        for (int i = 0; i < made.size(); i++) {
            Operation o = made.get(i);
            made.set(i, numbered(o, i, Value.NIL));
        }
        for (Operation read : List.copyOf(made)) {
            if (read.isRead()) {
                List<Value> possible = possible(made, read);
                made.set(read.id(), answered(read, possible.get(random.nextInt(possible.size()))));
            }
        }
        return made;
    }

    private static List<Value> possible(List<Operation> operations, Operation read) {
        List<Value> values = new ArrayList<>(List.of(Value.NIL));
        for (Operation operation : operations) {
            if (operation.command() instanceof Command.Write write
                    && write.key().equals(read.command().key())
                    && operation.invokedNanos() <= read.returnedNanos()) {
                values.add(write.value());
            }
        }
        return values;
    }

    private static Operation answered(Operation o, Value value) {
        return numbered(o, o.id(), value);
    }

    private static Operation numbered(Operation o, int id, Value value) {
        return new Operation(
                id,
                o.client(),
                o.process(),
                o.command(),
                o.invokedNanos(),
                o.returnedNanos(),
                o.outcome(),
                value,
                o.version(),
                o.position(),
                o.servedBy());
    }

    private static String text(List<Operation> operations) {
        StringBuilder text = new StringBuilder();
        operations.forEach(o -> text.append(o.text())
                .append(" [")
                .append(o.invokedNanos())
                .append(',')
                .append(o.returnedNanos())
                .append("]\n"));
        return text.toString();
    }
}

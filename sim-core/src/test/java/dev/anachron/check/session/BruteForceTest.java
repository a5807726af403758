package dev.anachron.check.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.order.Guarantee;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The session guarantees agree with {@link SessionDefinitions} on small histories of every data type. */
class BruteForceTest {
    private static final int HISTORIES = Integer.getInteger("anachron.histories", 1_000);
    private static final int CHANGES = 4;

    enum Type {
        REGISTER,
        COMPARE_AND_SET,
        GROWING_COUNTER,
        COUNTER,
        SET,
        LIST,
        TEXT,
        QUEUE
    }

    @ParameterizedTest
    @EnumSource
    void noViolationIsMissedAndNoneIsInvented(Type type) {
        RandomStream random = RandomStream.root(20270104).child(type.name());
        int violated = 0;
        int held = 0;
        int undecided = 0;
        for (int drawn = 0; drawn < HISTORIES; drawn++) {
            List<Operation> operations = draw(type, random);
            SessionDefinitions definitions = new SessionDefinitions(operations);
            Dossier run = Dossier.of(new History(operations));
            for (Guarantee guarantee : Guarantee.values()) {
                Checker checker = checker(guarantee);
                Status status = checker.check(run).status();
                String name = checker.name() + " of "
                        + operations.stream().map(Operation::text).toList();
                if (!definitions.mayHold(guarantee)) {
                    violated++;
                    undecided += status == Status.UNKNOWN ? 1 : 0;
                    assertThat(status).as(name).isNotEqualTo(Status.VALID);
                } else if (guarantee != Guarantee.WRITTEN_VALUES
                        && definitions.mustHold(guarantee)) {
                    held++;
                    undecided += status == Status.UNKNOWN ? 1 : 0;
                    assertThat(status).as(name).isNotEqualTo(Status.INVALID);
                    assertThat(
                                    guarantee == Guarantee.MONOTONIC_READS
                                            ? MonotonicReads.wentBack(run)
                                            : List.<Integer>of())
                            .as(name)
                            .isEmpty();
                }
            }
        }
        assertThat(violated).isGreaterThan(HISTORIES / 5);
        assertThat(held).isGreaterThan(HISTORIES);
        assertThat(undecided).isLessThan(HISTORIES / 20);
    }

    /** Of writes follow reads, the definitions only demand that each read has an explanation. */
    private static Checker checker(Guarantee guarantee) {
        return switch (guarantee) {
            case MONOTONIC_READS -> new MonotonicReads();
            case READ_YOUR_WRITES -> new ReadYourWrites();
            case MONOTONIC_WRITES -> new MonotonicWrites();
            case WRITTEN_VALUES -> new WritesFollowReads();
        };
    }

    /** Each answer comes from some of the changes, now and then from later ones or in another order. */
    private static List<Operation> draw(Type type, RandomStream random) {
        List<Operation> all = new ArrayList<>();
        int size = (int) random.between(4, 7);
        int changes = 0;
        for (int id = 0; id < size; id++) {
            boolean change = changes < CHANGES && (id == 0 || random.chance(0.5));
            changes += change ? 1 : 0;
            Command command = change ? change(type, random, id == 0) : new Command.Read("x");
            boolean unanswered = change && !command.conditional() && random.chance(0.15);
            all.add(new Operation(
                    id,
                    new NodeId(random.pick(List.of("a", "a", "b", "b", "c"))),
                    0,
                    command,
                    10L * id,
                    10L * id + 5,
                    unanswered ? Outcome.INFO : Outcome.OK,
                    Value.NIL,
                    Version.NONE,
                    Version.NONE,
                    null));
        }
        for (Operation asking : List.copyOf(all)) {
            if (asking.ok() && asking.command().answers()) {
                List<Operation> seen = all.stream()
                        .filter(one -> one.mayChange()
                                && random.chance(
                                        one.id() < asking.id() ? 0.7 : asking.isRead() ? 0.2 : 0))
                        .toList();
                Value held =
                        SessionDefinitions.after(random.chance(0.2) ? random.shuffled(seen) : seen);
                Command command = asking.command();
                Value answer = asking.isRead()
                        ? spelled(held, type, random)
                        : command.answer(held, command.appliedTo(held));
                all.set(asking.id(), asking.part(command, Outcome.OK, answer));
            }
        }
        return all;
    }

    /** Stores differ in how they answer for an empty object. */
    private static Value spelled(Value held, Type type, RandomStream random) {
        Value empty = switch (type) {
            case GROWING_COUNTER, COUNTER -> Value.of(0);
            case SET -> new Value.Items(List.of());
            default -> Value.NIL;
        };
        return held.equals(empty) || held.equals(Value.NIL)
                ? random.pick(List.of(empty, Value.NIL))
                : held;
    }

    private static Command change(Type type, RandomStream random, boolean first) {
        long number = random.between(1, 3);
        boolean other = !first && random.chance(0.35);
        return switch (type) {
            case REGISTER -> other ? new Command.Delete("x") : new Command.Write("x", number);
            case COMPARE_AND_SET ->
                other
                        ? new Command.CompareAndSet(
                                "x", Value.of(random.between(1, 3)), Value.of(number))
                        : new Command.Write("x", number);
            case GROWING_COUNTER -> new Command.Add("x", number, false);
            case COUNTER -> new Command.Add("x", other ? -number : number, false);
            case SET ->
                other
                        ? new Command.Remove("x", Value.of(number))
                        : new Command.Insert("x", Value.of(number));
            case LIST -> new Command.Append("x", Value.of(number));
            case TEXT ->
                new Command.Append("x", new Value.Text(random.pick(List.of("a", "b", "ab"))));
            case QUEUE ->
                other ? new Command.Dequeue("x") : new Command.Enqueue("x", Value.of(number));
        };
    }
}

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
import dev.anachron.check.order.ambiguous.Guarantee;
import dev.anachron.check.prefix.ConsistentPrefix;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.testing.Brief;
import dev.anachron.testing.SampleSize;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The session guarantees agree with {@link SessionDefinitions} on small histories of every data
 * type.
 */
@Tag("long")
class BruteForceTest {
    private static final int HISTORIES =
            Integer.getInteger("anachron.histories", SampleSize.of(40, 1_000));
    private static final int CHANGES = 4;
    private static final List<Guarantee> OF_READS =
            List.of(Guarantee.MONOTONIC_READS, Guarantee.READ_YOUR_WRITES);

    enum Type {
        UNIQUE_REGISTER,
        REGISTER,
        SIBLINGS,
        COMPARE_AND_SET,
        GROWING_COUNTER,
        COUNTER,
        GROWING_SET,
        SET,
        UNIQUE_LIST,
        LIST,
        TEXT,
        QUEUE
    }

    @Brief(rows = 1)
    @ParameterizedTest
    @EnumSource(names = "SIBLINGS", mode = EnumSource.Mode.EXCLUDE)
    void noViolationIsMissedAndNoneIsInvented(Type type) {
        RandomStream random = RandomStream.root(20270104).child(type.name());
        int violated = 0;
        int held = 0;
        int undecided = 0;
        for (int drawn = 0; drawn < HISTORIES; drawn++) {
            List<Operation> operations = draw(type, false, random);
            SessionDefinitions definitions = new SessionDefinitions(operations);
            Dossier run = Dossier.of(new History(operations));
            for (Guarantee guarantee : Guarantee.values()) {
                Checker checker = checker(guarantee);
                Status status = checker.check(run).status();
                String name = checker.promise().key() + " of "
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

    /** A register has one order of changes, so for it the strictest reading is exact. */
    @ParameterizedTest
    @EnumSource
    void theConnectionsOfAnOpenClientAreOneSession(Type type) {
        RandomStream random = RandomStream.root(20270105).child(type.name());
        boolean register = type == Type.UNIQUE_REGISTER || type == Type.REGISTER;
        int violated = 0;
        int held = 0;
        int undecided = 0;
        for (int drawn = 0; drawn < HISTORIES; drawn++) {
            List<Operation> operations = draw(type, true, random);
            SessionDefinitions definitions = new SessionDefinitions(operations);
            Dossier run = Dossier.of(new History(operations));
            for (Guarantee guarantee : OF_READS) {
                Status status = checker(guarantee).check(run).status();
                undecided += status == Status.UNKNOWN ? 1 : 0;
                if (definitions.mustHold(guarantee)) {
                    held++;
                    assertThat(status)
                            .as(() -> text(guarantee, operations))
                            .isNotEqualTo(Status.INVALID);
                } else if (register || !definitions.mayHold(guarantee)) {
                    violated++;
                    assertThat(status)
                            .as(() -> text(guarantee, operations))
                            .isNotEqualTo(Status.VALID);
                }
            }
        }
        assertThat(violated).isGreaterThan(HISTORIES / 10);
        assertThat(held).isGreaterThan(HISTORIES / 2);
        // Answers do not tell what siblings include, nor how a text divides into its parts.
        assertThat(undecided)
                .isLessThanOrEqualTo(
                        switch (type) {
                            case SIBLINGS -> HISTORIES;
                            case TEXT -> HISTORIES / 5;
                            case GROWING_COUNTER, COUNTER, LIST, QUEUE -> HISTORIES / 15;
                            default -> 0;
                        });
    }

    @Brief(rows = 4)
    @ParameterizedTest
    @EnumSource(names = "SIBLINGS", mode = EnumSource.Mode.EXCLUDE)
    void aPrefixKeepsTheOrderOfOpenClients(Type type) {
        RandomStream random = RandomStream.root(20270107).child(type.name());
        for (int drawn = 0; drawn < HISTORIES / 2; drawn++) {
            List<Operation> operations = draw(type, true, random);
            assertThat(new ConsistentPrefix()
                            .check(Dossier.of(new History(operations)))
                            .status())
                    .as(() -> text("consistent prefix", operations))
                    .isEqualTo(
                            new SessionDefinitions(operations).hasPrefixes()
                                    ? Status.VALID
                                    : Status.INVALID);
        }
    }

    /** An older version is a violation, unless the answer hides it. */
    @Brief(rows = 2)
    @ParameterizedTest
    @EnumSource(
            names = {"SIBLINGS", "COMPARE_AND_SET", "QUEUE"},
            mode = EnumSource.Mode.EXCLUDE)
    void theVersionsOfALogJudgeOpenClients(Type type) {
        RandomStream random = RandomStream.root(20270106).child(type.name());
        int violated = 0;
        for (int drawn = 0; drawn < HISTORIES; drawn++) {
            List<Operation> operations = answeredByLog(draw(type, true, random), random);
            SessionDefinitions definitions = new SessionDefinitions(operations);
            Dossier run = Dossier.of(new History(operations));
            for (Guarantee guarantee : OF_READS) {
                Status status = checker(guarantee).check(run).status();
                if (!goesBack(operations, guarantee == Guarantee.MONOTONIC_READS)) {
                    assertThat(status)
                            .as(() -> text(guarantee, operations))
                            .isEqualTo(Status.VALID);
                } else if (type == Type.UNIQUE_REGISTER || !definitions.mayHold(guarantee)) {
                    violated++;
                    assertThat(status)
                            .as(() -> text(guarantee, operations))
                            .isEqualTo(Status.INVALID);
                }
            }
        }
        assertThat(violated).isGreaterThan(HISTORIES / 20);
    }

    private static boolean goesBack(List<Operation> operations, boolean afterRead) {
        return operations.stream()
                .filter(known -> known.isRead() == afterRead)
                .anyMatch(known -> operations.stream()
                        .anyMatch(read -> read.isRead()
                                && SessionDefinitions.earlier(known, read)
                                && read.version().position() < known.version().position()));
    }

    /**
     * Each change enters the log while it is under way, and each read sees a beginning of the log.
     */
    private static List<Operation> answeredByLog(List<Operation> drawn, RandomStream random) {
        long[] moments = drawn.stream()
                .mapToLong(one -> random.between(one.invokedNanos(), one.returnedNanos()))
                .toArray();
        List<Operation> all = new ArrayList<>(drawn);
        List<Operation> log = new ArrayList<>();
        for (Operation one : drawn.stream()
                .sorted(Comparator.comparingLong(any -> moments[any.id()]))
                .toList()) {
            if (!one.isRead() && (one.ok() || random.chance(0.5))) {
                log.add(one);
            }
            int seen = one.isRead() && random.chance(0.4)
                    ? random.nextInt(log.size() + 1)
                    : log.size();
            Version version = seen == 0 || !one.ok() ? Version.NONE : new Version(1, seen);
            all.set(
                    one.id(),
                    new Operation(
                            one.id(),
                            one.client(),
                            one.process(),
                            one.command(),
                            one.invokedNanos(),
                            one.returnedNanos(),
                            one.outcome(),
                            one.isRead()
                                    ? SessionDefinitions.after(log.subList(0, seen))
                                    : Value.NIL,
                            version,
                            version,
                            null));
        }
        return all;
    }

    private static String text(Object promise, List<Operation> operations) {
        return promise + " of "
                + operations.stream()
                        .map(one -> one.text() + " [" + one.invokedNanos() + ","
                                + one.returnedNanos() + "] v" + one.version().position())
                        .toList();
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

    /**
     * Each answer comes from some of the changes, now and then from later ones or in another order.
     */
    private static List<Operation> draw(Type type, boolean open, RandomStream random) {
        List<Operation> all = new ArrayList<>();
        int size = (int) random.between(4, open ? 8 : 7);
        int changes = 0;
        for (int id = 0; id < size; id++) {
            boolean change = changes < CHANGES && (id == 0 || random.chance(0.5));
            changes += change ? 1 : 0;
            Command command = change ? change(type, random, id) : new Command.Read("x");
            boolean unanswered = change && !command.conditional() && random.chance(0.15);
            NodeId client = new NodeId(random.pick(List.of("a", "a", open ? "a" : "b", "b", "c")));
            all.add(new Operation(
                    id,
                    freeConnection(client, all),
                    0,
                    command,
                    10L * id,
                    10L * id + 5 + (open ? random.pick(List.of(0, 0, 10, 10, 20, 40)) : 0),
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
                        ? spelled(withSibling(held, type, seen, random), type, random)
                        : command.answer(held, command.appliedTo(held));
                all.set(asking.id(), asking.part(command, Outcome.OK, answer));
            }
        }
        return all;
    }

    private static NodeId freeConnection(NodeId client, List<Operation> begun) {
        long nowNanos = 10L * begun.size();
        return IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> number == 1 ? client : client.connection(number))
                .filter(connection -> begun.stream()
                        .noneMatch(one ->
                                one.client().equals(connection) && one.returnedNanos() > nowNanos))
                .findFirst()
                .orElseThrow();
    }

    private static Value withSibling(
            Value held, Type type, List<Operation> seen, RandomStream random) {
        return type == Type.SIBLINGS && seen.size() > 1 && random.chance(0.3)
                ? new Value.Siblings(seen.stream()
                        .map(one -> SessionDefinitions.after(List.of(one)))
                        .toList())
                : held;
    }

    /** Stores differ in how they answer for an empty object. */
    private static Value spelled(Value held, Type type, RandomStream random) {
        Value empty = switch (type) {
            case GROWING_COUNTER, COUNTER -> Value.of(0);
            case GROWING_SET, SET -> new Value.Items(List.of());
            default -> Value.NIL;
        };
        return held.equals(empty) || held.equals(Value.NIL)
                ? random.pick(List.of(empty, Value.NIL))
                : held;
    }

    private static Command change(Type type, RandomStream random, int id) {
        long number = random.between(1, 3);
        boolean other = id > 0 && random.chance(0.35);
        return switch (type) {
            case UNIQUE_REGISTER, SIBLINGS -> new Command.Write("x", id + 1);
            case GROWING_SET -> new Command.Insert("x", Value.of(id + 1));
            case UNIQUE_LIST -> new Command.Append("x", Value.of(id + 1));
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

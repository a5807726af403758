package dev.anachron.check.lattice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.Verdict.Status;
import dev.anachron.history.History;
import dev.anachron.history.History.Circumstances;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.subject.Promise;
import dev.anachron.testing.Brief;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AfterContainer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Stores without a leader in which the greatest number wins, while the clocks that give the numbers
 * are wrong.
 */
@Tag("long")
@net.jqwik.api.Tag("long")
class WrongClocksTest {
    /** Any order of changes may explain them. */
    private static final List<Promise> ANY_ORDER =
            List.of(Promise.SEQUENTIAL, Promise.CAUSAL, Promise.CAUSAL_CONVERGENCE, Promise.PRAM);

    private static final int REPLICAS = 3;

    private static int kept;
    private static int broken;

    @Brief(rows = 3)
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        it lost against an older one, of which its writer did not know | c1 write x=1 [0,9] v900@1; c2 write x=2 [10,19] v30@2; c2 read x → 1 [20,29] v900@1 | linearizable
        it lost against one that its writer had read                   | c1 write x=1 [0,9] v900@1; c2 read x → 1 [10,19] v900@1; c2 write x=2 [20,29] v30@2; c2 read x → 1 [30,39] v900@1 | causal causal-convergence linearizable pram read-your-writes sequential writes-follow-reads
        it lost against its writer's own older one                     | c1 write x=1 [0,9] v900@1; c1 write x=2 [10,19] v30@2; c2 read x → 1 [20,29] v900@1 | causal causal-convergence linearizable monotonic-writes pram sequential
        its writer sees the last one, whatever its number              | c1 write x=1 [0,9] v900@1; c1 write x=2 [10,19] v30@2; c1 read x → 2 [20,29] v30@2; c2 read x → 1 [30,39] v900@1 | causal causal-convergence linearizable monotonic-writes pram sequential
        who sees the effect may see a cause that had been overwritten  | c1 write y=1 [0,9] v900@1; c2 write y=2 [10,19] v30@2; c2 write x=3 [20,29] v31@2; c3 read x → 3 [30,39] v31@2; c3 read y → 1 [40,49] v900@1 | linearizable
        to win against a change is not to have seen it                 | c1 write x=1 [0,9] v1@1; c1 write y=1 [10,19] v2@1; c2 write y=2 [20,29] v900@2; c2 read x → nil [30,39] | linearizable
        a single copy could have given these answers                   | c1 write x=1 [0,9] v900@1; c2 write x=2 [10,19] v30@2; c3 read x → 2 [20,29] v30@2 |
        """)
    void breaksThatAndNoMore(String claim, String history, String violated) {
        History read = leaderless(HistoryText.parse(history.replace(";", "\n")).operations());
        List<Checker> models = Checkers.GENERAL.stream()
                .filter(checker -> Lattice.has(checker.promise()))
                .filter(checker ->
                        !List.of(Promise.REGULAR, Promise.SAFE).contains(checker.promise()))
                .toList();
        List<String> found = CheckerRunner.judge(models, Dossier.of(read)).entrySet().stream()
                .filter(verdict -> verdict.getValue().status() != Status.VALID)
                .map(verdict -> verdict.getKey().key())
                .toList();
        assertThat(String.join(" ", found)).as(claim).isEqualTo(violated == null ? "" : violated);
    }

    @Property(tries = 4_000, seed = "20261222")
    void judgesAsTheDefinitionsDo(@ForAll long seed) {
        List<Operation> operations = draw(RandomStream.root(seed));
        Dossier run = Dossier.of(leaderless(operations));
        Definitions definitions = new Definitions(operations);
        for (Checker checker : DefinitionsTest.CHECKERS) {
            Promise model = checker.promise();
            boolean holds = model == Promise.MONOTONIC_WRITES
                    ? keeps(operations, (i, j) -> !operations.get(i).isRead())
                    : model == Promise.WRITES_FOLLOW_READS
                            ? keeps(operations, (i, j) -> operations.get(i).isRead())
                            : definitions.holds(model);
            if (ANY_ORDER.contains(model)
                    || model == Promise.MONOTONIC_WRITES
                    || model == Promise.WRITES_FOLLOW_READS) {
                kept += holds ? 1 : 0;
                broken += holds ? 0 : 1;
                assertThat(checker.check(run).status())
                        .as(() -> model.key() + "\n" + text(operations))
                        .isEqualTo(holds ? Status.VALID : Status.INVALID);
            }
        }
    }

    @AfterContainer
    static void bothKindsWereSeen() {
        assertThat(kept).isGreaterThan(1_000);
        assertThat(broken).isGreaterThan(1_000);
    }

    private static History leaderless(List<Operation> operations) {
        return new History(operations, new Circumstances(true, Long.MIN_VALUE));
    }

    private interface Pair {
        boolean test(int earlier, int later);
    }

    /**
     * Whether one order of all operations has the changes of each object in the order of their
     * numbers, each read after the change that it saw, and these pairs of a session in its order;
     * and whether a client that has seen a change finds on other objects what came before it.
     */
    private static boolean keeps(List<Operation> all, Pair ofSession) {
        Pair saw = (i, j) ->
                !all.get(i).isRead() && all.get(i).version().equals(all.get(j).version()) && i != j;
        Pair session = (i, j) -> i < j && all.get(i).client().equals(all.get(j).client());
        Pair object =
                (i, j) -> all.get(i).command().key().equals(all.get(j).command().key());
        Pair changes = (i, j) -> !all.get(i).isRead() && !all.get(j).isRead();
        Pair smaller = (i, j) -> all.get(i).version().compareTo(all.get(j).version()) < 0;
        Pair demanded = (i, j) -> saw.test(i, j)
                || (session.test(i, j)
                        && ofSession.test(i, j)
                        && (all.get(i).isRead() || changes.test(i, j)));
        boolean[][] predecessor = closed(all.size(), demanded);
        boolean[][] before = closed(
                all.size(),
                (i, j) -> demanded.test(i, j)
                        || (object.test(i, j) && changes.test(i, j) && smaller.test(i, j)));
        Pair lacks = (read, due) -> all.get(read).isRead()
                && !all.get(due).isRead()
                && object.test(read, due)
                && (smaller.test(read, due)
                        || some(
                                all,
                                source -> saw.test(source, read) && session.test(source, due)));
        Pair knows = (read, seen) -> !object.test(seen, read)
                && some(all, earlier -> saw.test(seen, earlier) && session.test(earlier, read));
        return !some(all, i -> before[i][i])
                && !some(
                        all,
                        read -> some(
                                all,
                                seen -> knows.test(read, seen)
                                        && some(
                                                all,
                                                due -> predecessor[due][seen]
                                                        && lacks.test(read, due))));
    }

    private static boolean some(List<Operation> all, IntPredicate which) {
        return IntStream.range(0, all.size()).anyMatch(which);
    }

    private static boolean[][] closed(int size, Pair pair) {
        boolean[][] before = new boolean[size][size];
        for (int i = 0; i < size; i++) {
            for (int j = 0; j < size; j++) {
                before[i][j] = pair.test(i, j);
            }
        }
        for (int k = 0; k < size; k++) {
            for (int i = 0; i < size; i++) {
                for (int j = 0; j < size; j++) {
                    before[i][j] |= before[i][k] && before[k][j];
                }
            }
        }
        return before;
    }

    /**
     * Clients of replicas that take over each other's values late, each with a clock of its own.
     */
    private static List<Operation> draw(RandomStream random) {
        List<Map<String, Operation>> held = new ArrayList<>();
        long[] clock = new long[REPLICAS];
        for (int replica = 0; replica < REPLICAS; replica++) {
            held.add(new LinkedHashMap<>());
            clock[replica] = random.chance(0.5) ? 100 : random.between(0, 300);
        }
        boolean roaming = random.chance(0.4);
        List<Operation> operations = new ArrayList<>();
        int count = 4 + random.nextInt(4);
        for (int id = 0; id < count; id++) {
            int client = random.nextInt(REPLICAS);
            int replica = roaming ? random.nextInt(REPLICAS) : client;
            String key = random.chance(0.6) ? "x" : "y";
            boolean read = random.chance(0.5);
            Operation known = held.get(replica).get(key);
            Operation now = new Operation(
                    id,
                    new NodeId("c" + client),
                    client,
                    read ? new Command.Read(key) : new Command.Write(key, id + 1L),
                    SimTime.millis(10L * id),
                    SimTime.millis(10L * id + 5),
                    Outcome.OK,
                    read && known != null ? written(known) : Value.NIL,
                    read
                            ? known == null ? Version.NONE : known.version()
                            : new Version(replica + 1L, 10L * id + clock[replica] + 1),
                    Version.NONE,
                    null);
            operations.add(now);
            if (!read) {
                held.get(replica).merge(key, now, WrongClocksTest::winner);
            }
            if (random.chance(0.4)) {
                Map<String, Operation> to = held.get(random.nextInt(REPLICAS));
                List.copyOf(held.get(random.nextInt(REPLICAS)).entrySet())
                        .forEach(one ->
                                to.merge(one.getKey(), one.getValue(), WrongClocksTest::winner));
            }
        }
        return operations;
    }

    private static Value written(Operation write) {
        return write.command() instanceof Command.Write command ? command.value() : Value.NIL;
    }

    private static Operation winner(Operation one, Operation other) {
        return one.version().compareTo(other.version()) > 0 ? one : other;
    }

    private static String text(List<Operation> operations) {
        StringBuilder text = new StringBuilder();
        operations.forEach(
                o -> text.append(o.text()).append(" v").append(o.version()).append('\n'));
        return text.toString();
    }
}

package dev.anachron.check.lattice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.SerialOrder;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.causal.Causal;
import dev.anachron.check.causal.CausalConvergence;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.graph.Order;
import dev.anachron.check.order.inference.SeenInOrder;
import dev.anachron.check.sequential.Sequential;
import dev.anachron.check.session.Pram;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.subject.Promise;
import dev.anachron.testing.Brief;
import dev.anachron.testing.SampleSize;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The models that build an order against their definitions, on histories in which the operations of
 * one client overlap. {@code -Danachron.histories=20000} tries more.
 */
@Tag("long")
class OpenClientOrdersTest {
    private static final int HISTORIES =
            Integer.getInteger("anachron.histories", SampleSize.of(8, 120));
    private static final String KEYS = "xy";
    private static final List<Promise> BY_SOURCE =
            List.of(Promise.CAUSAL, Promise.CAUSAL_CONVERGENCE, Promise.WRITES_FOLLOW_READS);

    private static final List<Checker> CHECKERS = DefinitionsTest.CHECKERS.stream()
            .filter(one -> !List.of(Promise.MONOTONIC_READS, Promise.READ_YOUR_WRITES)
                    .contains(one.promise()))
            .toList();

    /**
     * Objects are registers (r), registers with equal values (d), registers with compare-and-sets
     * (w), lists (l), sets (s), sets that shrink (m) and counters (c).
     */
    @Brief(rows = 1)
    @ParameterizedTest
    @ValueSource(strings = {"r", "rr", "wr", "l", "s", "rl", "sr", "dr", "c", "cr", "m"})
    void neverSayTheOpposite(String objects) {
        int broken = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            History history = draw(new Random(seed), objects, false);
            Definitions definitions = new Definitions(history.operations());
            for (Checker checker : CHECKERS) {
                if (objects.matches("[rwdls]+") || !BY_SOURCE.contains(checker.promise())) {
                    Status found = status(checker, history, definitions);
                    broken += found == Status.INVALID ? 1 : 0;
                    assertThat(found != Status.UNKNOWN || !objects.matches("[rwls]+"))
                            .as(() -> checker.promise().key() + " is undecided\n" + text(history))
                            .isTrue();
                }
            }
            if (new Causal().check(Dossier.of(history)).status() == Status.VALID) {
                assertThat(definitions.holds(Promise.PRAM))
                        .as(() -> text(history))
                        .isTrue();
            }
        }
        assertThat(broken).isBetween(HISTORIES / 10, HISTORIES * 6);
    }

    private static Status status(Checker checker, History history, Definitions definitions) {
        try {
            return DefinitionsTest.checkedStatus(checker, history.operations(), definitions);
        } catch (AssertionError | RuntimeException failed) {
            throw new AssertionError(checker.promise().key() + "\n" + text(history), failed);
        }
    }

    @Test
    void versionsAndShownOrdersProveOnlyWhatHolds() {
        int proven = 0;
        for (int seed = 0; seed < 3 * HISTORIES; seed++) {
            History history = draw(new Random(seed), "rr", true);
            boolean holds = new Definitions(history.operations()).holds(Promise.SEQUENTIAL);
            boolean quickly = SeenInOrder.by(Dossier.of(history));
            proven += quickly ? 1 : 0;
            assertThat(holds || !quickly).as(() -> text(history)).isTrue();
            assertThat(new Sequential().check(Dossier.of(history)).status())
                    .as(() -> text(history))
                    .isEqualTo(holds ? Status.VALID : Status.INVALID);
            assertThat(SerialOrder.of(history, Promise.SEQUENTIAL::equals).isPresent())
                    .as(() -> text(history))
                    .isEqualTo(holds);
        }
        assertThat(proven).isBetween(HISTORIES / 2, 5 * HISTORIES / 2);
    }

    @Tag("brief")
    @Test
    void aWitnessTellsTheOrderBetweenConnectionsAsOneStep() {
        Verdict verdict = new Causal().check(Dossier.of(HistoryText.parse("""
                c1 write x=1 [0,10]
                c1~2 write y=1 [1,11]
                c1~3 read y → 1 [12,20]
                c1~2 read x → nil [13,21]
                """)));
        assertThat(verdict.reason()).contains("read x → nil after it had written x=1:");
        assertThat(verdict.evidence()).hasSize(2);
    }

    /**
     * Each connection writes, and after all answers it reads what the last one wrote. Then one more
     * read comes.
     */
    @ParameterizedTest
    @CsvSource({"299, VALID", "7, INVALID"})
    void hundredsOfOverlappingOperationsNeedFewEdges(int lastAnswer, Status expected) {
        StringJoiner text = new StringJoiner("\n");
        for (int i = 0; i < SampleSize.of(15, 300); i++) {
            text.add("c~" + (i + 2) + " write x=" + i + " [" + i + ",400]");
            text.add("c~" + (i + 2) + " read x → 299 [" + (500 + i) + ",900]");
        }
        text.add("c read x → " + lastAnswer + " [1000,1010]");
        Dossier run = Dossier.of(HistoryText.parse(text.toString()));
        assertThat(Order.causal(Dependencies.of(run)).edges()).isLessThan(3 * 601);
        for (Checker checker :
                List.of(new Sequential(), new Causal(), new CausalConvergence(), new Pram())) {
            assertThat(checker.check(run).status()).as(checker.promise().key()).isEqualTo(expected);
        }
    }

    /** A view that has taken too many additions of others is given up at once. */
    @Tag("brief")
    @Test
    void pramIsDecidedForOverlappingAdditionsThatReturnSums() {
        StringJoiner text = new StringJoiner("\n");
        for (int i = 0; i < 60; i++) {
            for (String client : List.of("a", "b", "c")) {
                text.add(client + "~" + (2 + i % 4) + " add x=1 → " + ((i ^ 1) + 1) + " [" + 10 * i
                        + "," + (10 * i + 35) + "]");
            }
        }
        assertThat(new Pram()
                        .check(Dossier.of(HistoryText.parse(text.toString())))
                        .status())
                .isEqualTo(Status.VALID);
    }

    private static String text(History history) {
        return history.operations().stream()
                .map(OpenClientOrdersTest::text)
                .collect(Collectors.joining("\n"));
    }

    private static String text(Operation one) {
        return one.traceText() + " [" + one.invokedNanos() / 1_000_000 + ","
                + one.returnedNanos() / 1_000_000 + "]";
    }

    /** Each client uses its first idle connection, and reads return some state of their object. */
    private static History draw(Random random, String objects, boolean versions) {
        List<List<String>> states = new ArrayList<>();
        objects.chars().forEach(_ -> states.add(new ArrayList<>(List.of(""))));
        Map<String, Integer> busyUntil = new LinkedHashMap<>();
        int clients = 1 + random.nextInt(3);
        StringJoiner text = new StringJoiner("\n");
        for (int i = 0; i < 7; i++) {
            int begin = 10 * i;
            int end = begin + 5 + 10 * random.nextInt(3);
            String client =
                    "c" + (random.nextInt(4) == 0 ? random.nextInt(clients) : i * clients / 7);
            String connection = client;
            for (int n = 2; busyUntil.getOrDefault(connection, 0) > begin; n++) {
                connection = client + "~" + n;
            }
            busyUntil.put(connection, end);
            int object = random.nextInt(objects.length());
            char kind = objects.charAt(object);
            String key = KEYS.substring(object, object + 1);
            List<String> held = states.get(object);
            String times = " [" + begin + "," + end + "]";
            if (i > 0 && random.nextInt(7) < i) {
                int at = random.nextBoolean() ? held.size() - 1 : random.nextInt(held.size());
                text.add(connection + " read " + key + " → " + answer(random, kind, held.get(at))
                        + times + (versions && at > 0 ? " v" + at + "@1" : ""));
            } else {
                String change = change(random, kind, key, i + 1, held);
                boolean unknown = random.nextInt(8) == 0 && !change.contains("→");
                text.add(connection + " " + change + times
                        + (unknown ? " info" : versions ? " v" + (held.size() - 1) + "@1" : ""));
            }
        }
        return HistoryText.parse(text.toString());
    }

    /**
     * A state is a digit for each item, or for each unit of a sum. Some answers lack the first
     * item.
     */
    private static String answer(Random random, char kind, String held) {
        boolean lacks = "lsm".indexOf(kind) >= 0 && held.length() > 1 && random.nextInt(4) == 0;
        String state = lacks ? held.substring(1) : held;
        String items = (kind == 'l' ? state.chars() : state.chars().sorted())
                .mapToObj(Character::toString)
                .collect(Collectors.joining(","));
        if (state.isEmpty()) {
            return "nil";
        }
        return switch (kind) {
            case 'l' -> "[" + items + "]";
            case 's', 'm' -> "{" + items + "}";
            case 'c' -> String.valueOf(state.length());
            default -> state;
        };
    }

    /** Some changes overtake the one before them. */
    private static String change(Random random, char kind, String key, int id, List<String> held) {
        String last = held.get(held.size() - 1);
        int value = "dmc".indexOf(kind) >= 0 ? 1 + random.nextInt(kind == 'c' ? 3 : 2) : id;
        String item = String.valueOf(value);
        if (kind == 'm' && last.contains(item)) {
            held.add(last.replace(item, ""));
            return "remove " + key + "=" + item;
        } else if ("rwd".indexOf(kind) >= 0) {
            held.add(item);
            return kind == 'w' && !last.isEmpty() && random.nextBoolean()
                    ? "cas " + key + "=" + last + "/" + item + " → true"
                    : "write " + key + "=" + item;
        }
        String added = kind == 'c' ? "1".repeat(value) : item;
        if (held.size() > 1 && kind != 'm' && random.nextInt(3) == 0) {
            String before = held.get(held.size() - 2);
            held.set(held.size() - 1, before + added);
            held.add(before + added + last.substring(before.length()));
        } else {
            held.add(last + added);
        }
        return (kind == 'l' ? "append " : kind == 'c' ? "add " : "insert ") + key + "=" + item;
    }
}

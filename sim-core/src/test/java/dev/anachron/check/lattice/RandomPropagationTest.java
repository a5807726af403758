package dev.anachron.check.lattice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.session.MonotonicReads;
import dev.anachron.check.session.MonotonicWrites;
import dev.anachron.check.session.ReadYourWrites;
import dev.anachron.check.session.WritesFollowReads;
import dev.anachron.history.History;
import dev.anachron.subject.Promise;
import dev.anachron.testing.Brief;
import dev.anachron.testing.SampleSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The session guarantees against their definitions, on histories that are too long
 * to try them all. {@code -Danachron.histories=20000} tries more.
 */
@Tag("long")
class RandomPropagationTest {
    private static final int HISTORIES =
            Integer.getInteger("anachron.histories", SampleSize.of(10, 250));
    private static final String KEYS = "xyz";

    /**
     * Objects are registers (r), registers with equal values, deletions and compare-and-sets (d),
     * lists (l), sets (s), sets that shrink (m), counters (c) and queues (q).
     */
    @Brief(rows = 1)
    @ParameterizedTest
    @ValueSource(strings = {"rr", "rrr", "rl", "sl", "dr", "dd", "cr", "cc", "mr", "ms", "qr"})
    void neverSayTheOpposite(String objects) {
        boolean tellSources = objects.matches("[rdls]+");
        int broken = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            History history = draw(new Random(seed), objects);
            Definitions definitions = new Definitions(history.operations());
            Status writes = DefinitionsTest.checkedStatus(
                    new MonotonicWrites(), history.operations(), definitions);
            DefinitionsTest.checkedStatus(new MonotonicReads(), history.operations(), definitions);
            DefinitionsTest.checkedStatus(new ReadYourWrites(), history.operations(), definitions);
            Status reads = tellSources
                    ? DefinitionsTest.checkedStatus(
                            new WritesFollowReads(), history.operations(), definitions)
                    : new WritesFollowReads().check(Dossier.of(history)).status();
            if (objects.matches("[rls]+")) {
                assertThat(List.of(writes, reads)).doesNotContain(Status.UNKNOWN);
            }
            if (writes == Status.INVALID || reads == Status.INVALID) {
                broken++;
                assertThat(definitions.holds(
                                writes == Status.INVALID ? Promise.PRAM : Promise.SEQUENTIAL))
                        .as(() -> DefinitionsTest.Histories.text(history.operations()))
                        .isFalse();
            }
        }
        assertThat(broken).isBetween(HISTORIES / 100, HISTORIES * 9 / 10);
    }

    /** Two clients mostly change objects, and a third then reads some earlier state of them. */
    private static History draw(Random random, String objects) {
        List<List<String>> states = new ArrayList<>();
        objects.chars().forEach(_ -> states.add(new ArrayList<>(List.of(""))));
        StringJoiner text = new StringJoiner(";");
        for (int i = 0; i < 8; i++) {
            int object = random.nextInt(objects.length());
            char kind = objects.charAt(object);
            String key = KEYS.substring(object, object + 1);
            List<String> held = states.get(object);
            String client = i > 4 ? "c3 " : i < 2 || random.nextBoolean() ? "c1 " : "c2 ";
            if (i > 4 || (i > 1 && random.nextInt(3) == 0)) {
                int at = random.nextBoolean() ? held.size() - 1 : random.nextInt(held.size());
                text.add(client + read(kind, key, held.get(at)));
            } else {
                String change = change(random, kind, key, i + 1, held);
                boolean unknown = random.nextInt(8) == 0 && !change.contains("→");
                text.add(client + change + (unknown ? " info" : ""));
            }
        }
        return HistoryText.inSequence(text.toString());
    }

    /** A state is a digit for each item, or for each unit of a sum. */
    private static String read(char kind, String key, String state) {
        String items = (kind == 'l' ? state.chars() : state.chars().sorted())
                .mapToObj(Character::toString)
                .collect(Collectors.joining(","));
        if (kind == 'q') {
            return "dequeue " + key + " → " + (state.isEmpty() ? "nil" : state.substring(0, 1));
        }
        String answer = switch (kind) {
            case 'l' -> "[" + items + "]";
            case 's', 'm' -> "{" + items + "}";
            case 'c' -> String.valueOf(state.length());
            default -> state;
        };
        return "read " + key + " → " + (state.isEmpty() ? "nil" : answer);
    }

    private static String change(Random random, char kind, String key, int id, List<String> held) {
        String last = held.get(held.size() - 1);
        int value = "dmc".indexOf(kind) >= 0 ? 1 + random.nextInt(2) : id;
        String item = String.valueOf(value);
        if (kind == 'd' && random.nextInt(4) == 0) {
            held.add("");
            return "delete " + key;
        } else if (kind == 'm' && last.contains(item)) {
            held.add(last.replace(item, ""));
            return "remove " + key + "=" + item;
        }
        held.add("rd".indexOf(kind) >= 0 ? item : last + (kind == 'c' ? "1".repeat(value) : item));
        if (kind == 'd' && !last.isEmpty() && random.nextInt(3) == 0) {
            return "cas " + key + "=" + last + "/" + item + " → true";
        }
        String verb = switch (kind) {
            case 'l' -> "append ";
            case 's', 'm' -> "insert ";
            case 'c' -> "add ";
            case 'q' -> "enqueue ";
            default -> "write ";
        };
        return verb + key + "=" + item;
    }
}

package dev.anachron.check.lost;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Small histories, lines separated by {@code /}, and what must be said of them. */
class NothingLostTest {
    private static final long END = SimTime.millis(100);

    private static Verdict judged(Checker checker, History history) {
        return checker.check(new Dossier(history, new Trace(List.of(), "")));
    }

    private static History history(String lines) {
        return HistoryText.parse(lines.replace(" / ", "\n"));
    }

    private static String said(Verdict verdict) {
        return verdict.status() + ": " + verdict.reason();
    }

    private static Verdict ofSet(History history) {
        return judged(Objects.requireNonNull(NothingLost.ofSets(history)), history);
    }

    private static Verdict ofQueue(History history) {
        return judged(NothingLost.ofQueues(in -> in.returnedNanos() < END, in -> false), history);
    }

    private static Verdict ofCounter(History history) {
        return judged(NothingLost.ofCounters(Set.of(END)), history);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "c1 insert x=1 [0,10] / c2 read x → {1} [20,30] |"
                        + " VALID: Nothing is lost: the last read has the only element that had been acknowledged.",
                "c1 insert x=1 [0,10] / c1 insert x=2 [20,30] / c2 read x → {1,2} [40,50] |"
                        + " VALID: Nothing is lost: the last read has all 2 elements that had been acknowledged.",
                "c1 insert x=1 [0,10] / c2 insert x=2 [0,10] / c2 read x → {1}+{2} [40,50] |"
                        + " VALID: Nothing is lost: the last read has all 2 elements that had been acknowledged.",
                "c1 insert x=1 [0,10] / c2 read x → {} [20,30] |"
                        + " INVALID: 1 is lost: acknowledged, but the last read does not have it.",
                "c1 insert x=1 [0,10] / c1 insert x=2 [11,12] / c2 read x → {} [20,30] |"
                        + " INVALID: 1, 2 are lost: acknowledged, but the last read does not have them.",
                "c1 insert x=1 [0,10] / c2 read x → {} [5,30] | VALID: Nothing was read after it had been added.",
                "c1 insert x=1 [0,10] / c2 read x → {} [10,30] | VALID: Nothing was read after it had been added.",
                "c1 insert x=1 [0,10] / c2 read x → {} [11,30] |"
                        + " INVALID: 1 is lost: acknowledged, but the last read does not have it.",
                "c1 insert x=1 [0,10] / c2 read x → {} [20,30] / c2 read x → {1} [40,50] |"
                        + " VALID: Nothing is lost: the last read has the only element that had been acknowledged."
                        + " 1 element was missing in earlier reads and came back; the oldest read was 10 ms out of date.",
                "c1 insert x=1 [0,-] / c2 read x → {1} [20,30] / c2 read x → {} [40,50] |"
                        + " INVALID: 1 is lost: acknowledged, but the last read does not have it.",
                "c1 insert x=1 [0,10] fail / c2 read x → {} [20,30] | VALID: Nothing was read after it had been added.",
                "c1 insert x=1 [0,10] / c2 read x → {1,2} [20,30] | INVALID: c2 read 2, which had not been added by then.",
                "c1 insert x=1 [40,50] / c2 read x → {1} [20,30] | INVALID: c2 read 1, which had not been added by then.",
                "c1 insert x=1 [30,50] / c2 read x → {1} [20,30] |"
                        + " VALID: Nothing is lost: the last read has the only element that had been acknowledged.",
                "c1 insert x=1 [0,10] / c1 insert y=1 [11,12] / c2 read x → {1} [20,30] / c2 read y → {} [20,30] |"
                        + " INVALID: 1 is lost: acknowledged, but the last read does not have it.",
            })
    void ofSets(String lines, String expected) {
        assertThat(said(ofSet(history(lines)))).isEqualTo(expected);
    }

    @Test
    void otherObjectsAreNoSets() {
        assertThat(NothingLost.ofSets(history("c1 insert x=1 [0,10] / c1 remove x=1 [20,30]")))
                .isNull();
        assertThat(NothingLost.ofSets(history("c1 read x → {} [0,10]"))).isNull();
    }

    /** What was added, who still saw it, and who no longer did. */
    @Test
    void theEvidenceIsTheWayOfTheFirstLostElement() {
        Verdict verdict = ofSet(
                history("c1 insert x=1 [0,10] / c2 read x → {1} [20,30] / c3 read x → {1} [35,40]"
                        + " / c2 read x → {} [50,60]"));
        assertThat(verdict.evidence())
                .containsExactly(
                        new Evidence(0, 0, "c1 insert x=1"),
                        new Evidence(2, SimTime.millis(35), "c3 still read it"),
                        new Evidence(3, SimTime.millis(50), "c2 read without 1"));
        assertThat(verdict.status()).isEqualTo(Status.INVALID);
    }

    /**
     * The definition word for word: known when acknowledged or first shown, and lost if the last
     * read began later and does not have it.
     */
    @Test
    void ofAnySet() {
        RandomStream random = RandomStream.root(1);
        int lost = 0;
        for (int i = 0; i < 3000; i++) {
            List<String> lines = new ArrayList<>();
            long now = 0;
            int most = 1 + random.nextInt(4);
            for (int step = 0; step < 6; step++) {
                now += 1 + random.nextInt(9);
                long end = now + 1 + random.nextInt(20);
                lines.add(
                        step < most
                                ? "c1 insert x=" + step + " [" + now + "," + end + "]"
                                        + (random.chance(0.3) ? " info" : "")
                                : "c2 read x → {" + some(most, random) + "} [" + now + "," + end
                                        + "]");
            }
            History history = HistoryText.parse(String.join("\n", lines));
            List<String> expected = lostOf(history);
            Verdict verdict = ofSet(history);
            String named =
                    verdict.status() == Status.INVALID && verdict.reason().contains(" lost: ")
                            ? verdict.reason().replaceFirst(" (is|are) lost: .*", "")
                            : "";
            assertThat(named.isEmpty() ? List.of() : List.of(named.split(", ")))
                    .as(String.join("\n", lines))
                    .containsExactlyInAnyOrderElementsOf(expected);
            lost += expected.size();
        }
        assertThat(lost).isBetween(500, 5000);
    }

    private static String some(int most, RandomStream random) {
        return IntStream.range(0, most)
                .filter(item -> random.chance(0.6))
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(","));
    }

    private static List<String> lostOf(History history) {
        List<Operation> reads = history.reads().toList();
        Operation last = reads.get(reads.size() - 1);
        return history.operations().stream()
                .filter(one -> !one.isRead())
                .filter(added -> {
                    Value item = ((Command.Insert) added.command()).item();
                    long known = added.ok() ? added.returnedNanos() : SimTime.NEVER;
                    for (Operation read : reads) {
                        if (Value.items(read.value()).contains(item)
                                && read.returnedNanos() >= added.invokedNanos()) {
                            known = Math.min(known, read.returnedNanos());
                        }
                    }
                    return known < last.invokedNanos()
                            && !Value.items(last.value()).contains(item);
                })
                .map(added -> ((Command.Insert) added.command()).item().text())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "c1 enqueue x=1 [0,10] / c2 dequeue x → 1 [100,110] |"
                        + " VALID: Nothing is lost: the only item that had been acknowledged came out.",
                "c1 enqueue x=1 [0,10] / c1 enqueue x=1 [11,12] / c2 dequeue x → 1 [100,110] / c2 dequeue x → 1 [120,130] |"
                        + " VALID: Nothing is lost: all 2 items that had been acknowledged came out.",
                "c1 enqueue x=1 [0,10] / c2 dequeue x → nil [100,110] |"
                        + " INVALID: 1 is lost: acknowledged, but never taken out.",
                "c1 enqueue x=1 [0,10] / c1 enqueue x=1 [11,12] / c2 dequeue x → 1 [100,110] |"
                        + " INVALID: 1 is lost: acknowledged, but never taken out.",
                "c1 enqueue x=1 [0,10] / c1 enqueue x=2 [20,30] / c2 dequeue x → nil [100,110] |"
                        + " INVALID: 1, 2 are lost: acknowledged, but never taken out.",
                "c1 enqueue x=1 [0,10] / c2 dequeue x [20,-] / c2 dequeue x → nil [100,110] |"
                        + " UNKNOWN: 1 is missing, but the outcome of 1 attempt to take something out is not known.",
                "c1 enqueue x=1 [0,100] / c2 dequeue x → nil [100,110] |"
                        + " VALID: Nothing was put in before the queue was emptied.",
                "c1 enqueue x=1 [0,-] / c2 dequeue x → nil [100,110] |"
                        + " VALID: Nothing was put in before the queue was emptied.",
                "c1 enqueue x=1 [0,10] / c2 dequeue x → 1 [100,110] / c2 dequeue x → 1 [120,130] |"
                        + " VALID: Nothing is lost: the only item that had been acknowledged came out. 1 dequeue returned an item more often than it was put in.",
                "c2 dequeue x → 1 [100,110] | INVALID: 1 came out, but had never been put in.",
            })
    void ofQueues(String lines, String expected) {
        assertThat(said(ofQueue(history(lines)))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "c1 add x=2 [0,10] / c2 read x → 2 [100,110] |"
                        + " VALID: Nothing is lost: the last read shows every acknowledged addition.",
                "c1 add x=2 [0,10] / c2 read x → 2 [100,110] / c3 read x → 2 [100,120] |"
                        + " VALID: Nothing is lost: all 2 last reads show every acknowledged addition.",
                "c1 add x=2 [0,10] / c2 read x → 0 [20,30] / c2 read x → 2 [100,110] |"
                        + " VALID: Nothing is lost: the last read shows every acknowledged addition.",
                "c1 add x=2 [0,10] / c2 read x → nil [100,110] |"
                        + " INVALID: c2 read 0 in the end, but the acknowledged additions come to 2.",
                "c1 add x=2 [0,10] / c1 add x=3 [20,-] / c2 read x → 5 [100,110] |"
                        + " VALID: Nothing is lost: the last read shows every acknowledged addition.",
                "c1 add x=2 [0,10] / c1 add x=3 [20,-] / c1 add x=3 [20,-] / c2 read x → 8 [100,110] |"
                        + " VALID: Nothing is lost: the last read shows every acknowledged addition.",
                "c1 add x=2 [0,10] / c1 add x=3 [20,-] / c2 read x → 4 [100,110] |"
                        + " INVALID: c2 read 4 in the end, but the acknowledged additions come to 2, and additions of unknown"
                        + " outcome cannot account for the difference.",
                "c1 add x=2 [0,10] / c1 add x=3 [20,30] fail / c2 read x → 5 [100,110] |"
                        + " INVALID: c2 read 5 in the end, but the acknowledged additions come to 2.",
                "c1 add x=2 [0,10] / c2 read x → 2 [20,110] | VALID: There was no last read.",
            })
    void ofCounters(String lines, String expected) {
        assertThat(said(ofCounter(history(lines)))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "0, VALID",
        "3, VALID",
        "18, VALID",
        "19, INVALID",
        "21, INVALID",
        "118, VALID",
        "99, INVALID"
    })
    void equalDoubtfulAdditionsCountAnyNumberOfTimes(long sum, Status expected) {
        String six = IntStream.range(0, 6)
                .mapToObj(i -> "c" + i + " add x=3 [0,-]")
                .collect(Collectors.joining(" / "));
        assertThat(ofCounter(history(
                                six + " / c8 add x=100 [0,-] / c9 read x → " + sum + " [100,110]"))
                        .status())
                .isEqualTo(expected);
    }

    /** From so many doubtful additions on, only the least and the greatest sum are known. */
    @Test
    void ofCountersWithManyDoubtfulAdditions() {
        String many = IntStream.range(0, 18)
                .mapToObj(i -> "c" + i + " add x=" + (1L << i) * 2 + " [0,-]")
                .collect(Collectors.joining(" / "));
        long all = (1L << 19) - 2;
        assertThat(ofCounter(history(many + " / c1 read x → " + all + " [100,110]"))
                        .status())
                .isEqualTo(Status.VALID);
        assertThat(ofCounter(history(many + " / c1 read x → " + (all + 1) + " [100,110]"))
                        .status())
                .isEqualTo(Status.INVALID);
        assertThat(ofCounter(history(many + " / c1 read x → 0 [100,110]")).status())
                .isEqualTo(Status.VALID);
        assertThat(ofCounter(history(many + " / c1 read x → -1 [100,110]")).status())
                .isEqualTo(Status.INVALID);
    }
}

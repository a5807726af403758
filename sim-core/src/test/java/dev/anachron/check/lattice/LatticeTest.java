package dev.anachron.check.lattice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.SubjectNames;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.trace.Trace;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * For each model a history that breaks it and as little else as possible: no two models are the
 * same.
 */
class LatticeTest {
    private static final List<Checker> MODELS = Checkers.GENERAL.stream()
            .filter(checker -> Lattice.has(checker.promise()))
            .filter(checker ->
                    checker.promise() != Promise.REGULAR && checker.promise() != Promise.SAFE)
            .toList();

    static Map<Promise, Verdict> judge(String history) {
        return CheckerRunner.judge(
                MODELS,
                new Dossier(
                        HistoryText.parse(history.replace(";", "\n")), new Trace(List.of(), "")));
    }

    private static Verdict verdict(String history, Promise model) {
        return Objects.requireNonNull(judge(history).get(model));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        nothing is wrong                     | c1 write x=1 [0,9]; c2 read x → 1 [10,19]                                                                                        |
        a stale read of another's write      | c1 write x=1 [0,9]; c2 read x → nil [10,19]                                                                                      | linearizable
        in the end they do not agree         | c1 write x=1 [0,9]; c2 write x=2 [10,19]; c1 read x → 1 [2000,2009]; c2 read x → 2 [2010,2019]                                   | convergence linearizable
        neither has seen the other           | c1 write x=1 [0,9]; c2 write y=1 [0,9]; c1 read y → nil [10,19]; c2 read x → nil [10,19]                                         | linearizable sequential
        each believes to be the last         | c1 write x=1 [0,9]; c2 write x=2 [0,9]; c1 read x → 2 [10,19]; c2 read x → 1 [10,19]                                             | causal-convergence linearizable sequential
        an effect without its cause          | c1 write x=1 [0,9]; c2 read x → 1 [10,19]; c2 write y=2 [20,29]; c3 read y → 2 [30,39]; c3 read x → nil [40,49]                  | causal causal-convergence linearizable sequential writes-follow-reads
        a write before the one it followed   | c2 read y → 2 [10,19]; c2 write x=1 [20,29]; c1 read x → 1 [30,39]; c1 write y=2 [40,49]                                         | causal causal-convergence linearizable sequential writes-follow-reads
        another's writes out of order        | c1 write x=1 [0,9]; c1 write y=2 [10,19]; c2 read y → 2 [20,29]; c2 read x → nil [30,39]                                         | causal causal-convergence linearizable monotonic-writes pram sequential
        it sees z late but all of y          | c2 write x=2 [0,9]; c2 read z → nil [10,19]; c1 write z=1 [20,21]; c1 write x=1 [22,23]; c1 write y=1 [24,25]; c2 read y → 1 [30,39]; c2 read x → 2 [40,49] | causal linearizable pram sequential
        its own write is gone                | c1 write x=1 [0,9]; c1 read x → nil [10,19]                                                                                      | causal causal-convergence linearizable pram read-your-writes sequential
        what it read is gone                 | c1 write x=1 [0,9]; c2 read x → 1 [10,19]; c2 read x → nil [20,29]                                                               | causal causal-convergence linearizable monotonic-reads pram sequential
        there and back                       | c1 write x=1 [0,9]; c2 write x=2 [0,9]; c3 read x → 1 [10,19]; c3 read x → 2 [20,29]; c3 read x → 1 [30,39]                      | causal causal-convergence linearizable monotonic-reads pram sequential
        the store turned them round          | c1 write x=1 [0,9] v2@1; c1 write x=2 [10,19] v1@1; c2 read x → 1 [20,29] v2@1                                                   | causal causal-convergence consistent-prefix linearizable monotonic-writes pram sequential
        the store put the reply first        | c1 write x=1 [0,9] v2@1; c2 read x → 1 [10,19] v2@1; c2 write x=2 [20,29] v1@1; c3 read x → 1 [30,39] v2@1                       | causal causal-convergence linearizable sequential writes-follow-reads
        a value that was never written       | c1 write x=1 [0,9] v1@1; c2 read x → 7 [10,19] v2@1                                                                             | causal causal-convergence consistent-prefix linearizable monotonic-reads monotonic-writes pram read-your-writes sequential writes-follow-reads
        """)
    void breaksThatAndNoMore(String claim, String history, String violated) {
        List<String> broken = judge(history).entrySet().stream()
                .filter(entry -> entry.getValue().status() != Status.VALID)
                .map(entry -> entry.getKey().key())
                .toList();
        assertThat(String.join(" ", broken)).as(claim).isEqualTo(violated == null ? "" : violated);
    }

    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        causal              | c3 write x=1 [0,9]; c2 read x → 1 [10,19]; c2 write y=1 [20,29]; c1 read y → 1 [30,39]; c1 read x → nil [40,49] | c1 read x → nil after it had read y → 1, which c2 wrote after it had read x → 1, which c3 wrote: c3 had changed x before. | 0 1 2 3 4
        pram                | c1 write x=1 [0,9]; c1 write x=2 [10,19]; c2 read x → 2 [20,29]; c2 read x → 1 [30,39]                           | c2 read x → 1 after it had read x → 2, which c1 wrote after it had written x=1: x=1 had been overwritten by x=2. | 0 1 2 3
        causal-convergence  | c1 write x=1 [0,9]; c2 write x=2 [0,9]; c1 read x → 2 [10,19]; c2 read x → 1 [10,19]                             | c1 read x → 2 after it had written x=1, so that c1's write x=1 came before c2's write x=2; c2 read x → 1 after it had written x=2, so that c2's write x=2 came before c1's write x=1: no order allows all of this. | 0 1 2 3
        writes-follow-reads | c2 read y → 2 [10,19]; c2 write x=1 [20,29]; c1 read x → 1 [30,39]; c1 write y=2 [40,49]                          | c1 write y=2 after it had read x → 1, which c2 wrote after it had read y → 2, which c1 wrote: this is a cycle. | 0 1 2 3
        causal              | c1 write x=1 [0,9]; c2 read x → 7 [10,19]                                                                        | c2 read x → 7, but 7 was never written to x. | 1
        pram                | c1 add x=1 → 1 [0,9] v1@1; c1 add x=1 → 3 [10,19] v3@1; c1 add x=1 → 4 [20,29] v4@1                              | c1 add 1 to x → 3, but the additions that it can include make only 2. | 0 1
        pram                | c1 add x=1 → 2 [0,9] v2@1; c1 add x=1 [10,-]                                                                     | c1 add 1 to x → 2, but the additions that it can include make only 1. | 0
        read-your-writes    | c1 write x=1 [0,9]; c1 read x → nil [10,19]                                                                      | c1 read x → nil at 0.010 s, after c1 write x=1 at 0.009 s. | 0 1
        """)
    void saysWhy(String model, String history, String reason, String evidence) {
        Verdict verdict = verdict(history, Promise.named(model).orElseThrow());
        assertThat(verdict.reason()).isEqualTo(reason);
        assertThat(verdict.evidence().stream()
                        .map(e -> String.valueOf(e.operation()))
                        .toList())
                .isEqualTo(List.of(evidence.split(" ")));
    }

    /**
     * The log has the first addition twice, or it lost one, or an addition without an answer is in
     * it: its order alone explains nothing. Each read is of the newest version that its client
     * could know.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        each sum is that of the log          | c1 add x=1 [0,9] v1@1; c2 add x=2 [10,19] v2@1; c2 read x → 3 [20,29] v2@1                       | VALID
        a lagging replica has the first only | c1 add x=1 [0,9] v1@1; c1 add x=2 [10,19] v2@1; c2 read x → 1 [20,29] v1@1                       | VALID
        the addition of 1 was made twice     | c1 add x=1 [0,9] v1@1; c1 add x=2 [10,19] v2@1; c1 read x → 4 [20,29] v3@1                       | INVALID
        the addition of 1 was lost           | c1 add x=1 [0,9] v1@1; c1 add x=2 [10,19] v2@1; c1 read x → 2 [20,29] v2@1                       | INVALID
        an addition without an answer counts | c1 add x=1 [0,9] v1@1; c2 add x=4 [0,-]; c1 add x=2 [10,19] v3@1; c1 read x → 7 [20,29] v3@1      | VALID
        another order gives the sum          | c1 add x=1 [0,9] v1@1; c2 add x=1 [10,19] v2@1; c2 read x → 1 [20,29] v1@1                       | VALID
        """)
    void theLogOfACounterMustGiveItsSums(String claim, String history, Status expected) {
        for (Promise model : List.of(Promise.SEQUENTIAL, Promise.PRAM)) {
            Checker checker = MODELS.stream()
                    .filter(one -> one.promise() == model)
                    .findFirst()
                    .orElseThrow();
            Dossier run = Dossier.of(HistoryText.parse(history.replace(";", "\n")));
            assertThat(checker.judge(run).status()).as(claim).isEqualTo(expected);
            assertThat(new Definitions(run.history().operations()).holds(model))
                    .as(claim)
                    .isEqualTo(expected == Status.VALID);
        }
    }

    /** Another order of x=1 and x=2 would explain the answers, but the store's order does not. */
    @Test
    void aSweepFindsTheBreachThatARunFinds() {
        Dossier run = Dossier.of(HistoryText.inSequence("b write x=1 v1@1; a write x=2 v2@1;"
                + " a write y=3 v3@1; r read y → 3 v3@1; r read x → 1 v1@1"));
        for (Map<Promise, Verdict> verdicts : List.of(
                CheckerRunner.judge(MODELS, run),
                CheckerRunner.judge(MODELS, run, List.of(Promise.CAUSAL)))) {
            assertThat(Objects.requireNonNull(verdicts.get(Promise.CAUSAL)).status())
                    .isEqualTo(Status.INVALID);
        }
    }

    /** A hunt tells violations apart by their proofs, but a sweep only counts them. */
    @Test
    void onlyASweepSparesTheProofOfAModelThatIncludesABrokenOne() {
        Dossier run = Dossier.of(HistoryText.inSequence("a write x=1; a read x → nil"));
        assertThat(CheckerRunner.judge(MODELS, run, List.of()).get(Promise.CAUSAL))
                .extracting(Verdict::reason)
                .asString()
                .startsWith("It includes");
        assertThat(CheckerRunner.forHunt(MODELS, run).get(Promise.CAUSAL))
                .isEqualTo(CheckerRunner.judge(MODELS, run).get(Promise.CAUSAL))
                .extracting(Verdict::reason)
                .asString()
                .doesNotStartWith("It includes");
    }

    /**
     * The checkers of the weaker models would need memory for 2,500 clients times 5,001 operations.
     */
    @Test
    void theStoresOrderDecidesARunWithManyClients() {
        StringBuilder history = new StringBuilder("w write x=1 [0,9] v1@1");
        for (int client = 1; client <= 2_500; client++) {
            history.append(";c" + client + " read x → nil [10,19]");
            history.append(";c" + client + " read x → 1 [20,29] v1@1");
        }
        assertThat(verdict(history.toString(), Promise.LINEARIZABLE).status())
                .isEqualTo(Status.INVALID);
        assertThat(verdict(history.toString(), Promise.CAUSAL).reason())
                .isEqualTo("It follows from sequential, which holds.");
        assertThat(verdict(history + ";c1 read x → nil [30,39]", Promise.CAUSAL).status())
                .isEqualTo(Status.INVALID);
    }

    /** Whoever of two was seen, it is kept; and what cannot be told is said. */
    @Test
    void twoWritesOfOneValue() {
        Map<Promise, Verdict> verdicts = judge("c1 write x=1 [0,9]; c2 write x=1 [0,9];"
                + " c1 write y=1 [10,19]; c3 read y → 1 [20,29]; c3 read x → 1 [30,39];"
                + " c3 read y → nil [40,49]; c4 read y → nil [50,59]");
        assertThat(Objects.requireNonNull(verdicts.get(Promise.CAUSAL)).status())
                .isEqualTo(Status.INVALID);
        Verdict either = verdict(
                "c1 write x=1 [0,9]; c2 write x=1 [10,19]; c3 write x=2 [20,29];"
                        + " c3 read x → 1 [30,39]",
                Promise.CAUSAL);
        assertThat(either.status()).isEqualTo(Status.VALID);
        Verdict open = verdict(
                "c1 insert x=1 [0,9]; c1 read x → {1} [10,19]; c2 insert x=2 [0,9];"
                        + " c2 read x → {2} [10,19]; c3 remove x=3 [0,9]",
                Promise.CAUSAL);
        assertThat(open.status()).isEqualTo(Status.UNKNOWN);
        assertThat(open.reason())
                .isEqualTo("No breach was found, but not everything is known: x does not only grow,"
                        + " so reads of it do not tell which changes they saw.");
    }

    @Test
    void namesTheStrongest() {
        assertThat(Lattice.strongest(
                        judge("c1 write x=1 [0,9]; c1 read x → 1 [10,19]; c2 read x → 1 [10,20]")))
                .containsExactly(Promise.LINEARIZABLE);
        assertThat(Lattice.strongest(judge("c1 write x=1 [0,9]; c2 read x → nil [10,19];"
                        + " c2 read x → 1 [20,29]; c2 read x → 1 [30,39]")))
                .containsExactly(Promise.SEQUENTIAL);
    }

    @Test
    void everyModelHasItsCheckerAndImpliesWhatThereIs() {
        List<Promise> names = Lattice.LEVELS.stream().map(Level::promise).toList();
        assertThat(names).doesNotHaveDuplicates();
        Lattice.LEVELS.forEach(level -> {
            assertThat(names).containsAll(level.weaker());
            assertThat(Lattice.implied(level.promise())).doesNotContain(level.promise());
        });
    }

    @Test
    void knowsItsModels() {
        assertThat(Lattice.has(Promise.CAUSAL)).isTrue();
        assertThat(Lattice.has(Promise.DURABILITY)).isFalse();
        assertThatThrownBy(() -> Lattice.MAP.level(Promise.DURABILITY))
                .hasMessage("no model is called durability");
    }

    /** Whose verdicts are needed for those of others: all above and all below. */
    @ParameterizedTest
    @CsvSource({
        "linearizable, linearizable",
        "durability, ''",
        "safe, linearizable regular safe",
        "pram, linearizable sequential causal pram read-your-writes monotonic-reads monotonic-writes",
        "convergence, linearizable convergence",
        "consistent-prefix convergence, linearizable sequential consistent-prefix convergence",
    })
    void related(String asked, String names) {
        assertThat(String.join(
                        " ",
                        Subject.keys(Lattice.related(Stream.of(asked.split(" "))
                                .map(SubjectNames::parse)
                                .toList()))))
                .isEqualTo(names);
    }

    /** Verdicts (+ holds, 0 holds untested, ? undecided, - broken), and what follows from them. */
    @ParameterizedTest(name = "{0} → {1}")
    @CsvSource(delimiter = '|', textBlock = """
        linearizable+ causal- pram? convergence-                | linearizable+ causal+ pram+ convergence+
        linearizable0 causal- pram0                             | linearizable0 causal0 pram0
        linearizable? causal+ pram? monotonic-reads?            | linearizable? causal+ pram+ monotonic-reads+
        linearizable- causal0 pram?                             | linearizable- causal0 pram0
        linearizable? sequential? causal? monotonic-reads-      | linearizable- sequential- causal- monotonic-reads-
        linearizable? regular+ safe-                            | linearizable- regular- safe-
        sequential+ read-your-writes- pram?                     | sequential- read-your-writes- pram-
        causal? convergence- durability-                        | causal? convergence- durability-
        """)
    void whatFollows(String given, String closed) {
        Map<Promise, Verdict> verdicts = new LinkedHashMap<>();
        for (String word : given.split(" ")) {
            String name = word.substring(0, word.length() - 1);
            verdicts.put(
                    Promise.named(name).orElseThrow(),
                    switch (word.charAt(word.length() - 1)) {
                        case '+' -> Verdict.valid("Fine.");
                        case '0' -> Verdict.untested("Idle.");
                        case '?' -> Verdict.unknown("Open.");
                        default -> Verdict.invalid("Bad " + name + ".", List.of());
                    });
        }
        assertThat(CheckerRunner.closed(verdicts).entrySet().stream()
                        .map(entry -> entry.getKey().key() + sign(entry.getValue()))
                        .collect(Collectors.joining(" ")))
                .isEqualTo(closed);
    }

    private static String sign(Verdict verdict) {
        return switch (verdict.status()) {
            case VALID -> verdict.tested() ? "+" : "0";
            case UNKNOWN -> "?";
            case INVALID -> "-";
        };
    }

    /** Of a violation that follows from that of something weaker the weaker one says more. */
    @ParameterizedTest
    @CsvSource({
        "sequential, true",
        "pram, true",
        "read-your-writes, false",
        "linearizable, false",
        "durability, false"
    })
    void followsFromWeaker(String name, boolean follows) {
        Map<Promise, Verdict> verdicts = Map.of(
                Promise.READ_YOUR_WRITES, Verdict.invalid("Bad.", List.of()),
                Promise.MONOTONIC_READS, Verdict.valid("Fine."));
        assertThat(Lattice.MAP.followsFromWeaker(verdicts, SubjectNames.parse(name)))
                .isEqualTo(follows);
    }
}

package dev.anachron.check.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.Verdict;
import dev.anachron.check.convergence.Convergence;
import dev.anachron.check.prefix.ConsistentPrefix;
import dev.anachron.history.History;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The connections of a client are one session, in which overlapping operations have no order. */
class OpenClientsTest {
    private static final int MANY = 3_000;

    private static Dossier run(String history) {
        return Dossier.of(HistoryText.parse(history.replace(';', '\n')));
    }

    /**
     * For monotonic reads and read your writes: + holds, . holds untested, V is violated, ? is
     * undecided.
     */
    private static String verdicts(String history) {
        Dossier run = run(history);
        return Stream.of(new MonotonicReads(), new ReadYourWrites())
                .map(checker -> sign(checker, run))
                .collect(Collectors.joining());
    }

    private static String sign(Checker checker, Dossier run) {
        Verdict verdict = checker.check(run);
        return switch (verdict.status()) {
            case VALID -> verdict.tested() ? "+" : ".";
            case INVALID -> "V";
            case UNKNOWN -> "?";
        };
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
            .V | a write x=1 [0,5]; a~2 read x → nil [6,9]
            .. | a write x=1 [0,5]; a~2 read x → nil [4,9]
            .. | a write x=1 [0,5]; a~2 read x → nil [5,9]
            .V | a write x=1 [0,5]; a read x → nil [5,9]
            .. | a write x=1 [0,5] info; a~2 read x → nil [6,9]
            .. | a~b write x=1 [0,5]; a~c read x → nil [6,9]
            .. | ~2 write x=1 [0,5]; ~3 read x → nil [6,9]
            .. | a read x → 1 [0,5]; a~2 write x=1 [4,9]
            VV | a read x → 1 [0,5]; a~2 write x=1 [6,9]
            .+ | a write x=1 [0,5]; a~2 write x=2 [1,6]; a read x → 1 [7,9]
            +V | a write x=1 [0,5]; a~2 write x=2 [1,6]; a read x → 1 [7,9]; a read x → 2 [10,12]
            V. | b write x=1 [0,1]; b~2 write x=2 [2,3]; a read x → 2 [4,5]; a~2 read x → 1 [6,7]
            +. | b write x=1 [0,2]; b~2 write x=2 [1,3]; a read x → 2 [4,5]; a~2 read x → 1 [6,7]
            .V | a add x=1 [0,5]; a~2 add x=1 [1,6]; a~3 read x → 1 [7,9]
            .+ | a add x=1 [0,5]; a~2 add x=1 [1,8]; a~3 read x → 1 [7,9]
            .V | a write x=1 [0,5] v2@1; a~2 write x=2 [1,6] v1@1; a read x → 2 [7,9] v1@1
            .+ | a write x=1 [0,5] v2@1; a~2 write x=2 [1,6] v1@1; a read x → 1 [7,9] v2@1
            """)
    void shortHistories(String expected, String history) {
        assertThat(verdicts(history)).isEqualTo(expected);
    }

    @Test
    void aSentenceNamesTheReadsThatFitNoOrderTogether() {
        Verdict verdict = new ReadYourWrites()
                .check(run("a write x=1 [0,5]; a~2 write x=2 [1,6];"
                        + " a read x → 1 [7,9]; a read x → 2 [10,12]"));
        assertThat(verdict.reason())
                .isEqualTo("a read x → 1 at 0.007 s and a read x → 2 at 0.010 s: in every order of"
                        + " the changes, one of these reads is older than what its client knew.");
        assertThat(verdict.evidence()).hasSize(4);
    }

    @Test
    void onlyReadsThatBeganAfterANewerAnswerWentBack() {
        Dossier run = run("b write x=1 [0,1]; b write x=2 [2,3]; a read x → 2 [4,8];"
                + " a~2 read x → 1 [5,9]; a~3 read x → 1 [10,14]; a~4 read x → 1 [11,13]");
        assertThat(MonotonicReads.wentBack(run)).containsExactly(4, 5);
    }

    @Test
    void aClientAgreesInTheEndEvenIfAnIdleConnectionDidNot() {
        assertThat(sign(
                        new Convergence(),
                        run("b write x=1 [0,1]; a~2 read x → nil [2000,2001];"
                                + " a read x → 1 [3000,3001]; b read x → 1 [3000,3001]")))
                .isEqualTo("+");
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
            V | a insert x=1 [0,5]; a~2 insert x=2 [6,9]; b read x → {2} [10,12]
            . | a insert x=1 [0,5]; a~2 insert x=2 [4,9]; b read x → {2} [10,12]
            V | a add x=10 [0,5]; a~2 add x=4 [6,9]; b read x → 4 [10,12]
            + | a add x=10 [0,5]; a~2 add x=4 [4,9]; b read x → 4 [10,12]
            V | a write x=1 [0,5] v2@1; a~2 write x=2 [6,9] v1@1
            . | a write x=1 [0,5] v2@1; a~2 write x=2 [4,9] v1@1
            """)
    void aPrefixKeepsTheOrderOfAClient(String expected, String history) {
        assertThat(sign(new ConsistentPrefix(), run(history))).isEqualTo(expected);
    }

    @Test
    void anItemWithoutItsPredecessorOnAnotherConnectionIsFoundWithoutASearch() {
        String rest = "; c remove x=3 [0,1]; b read x → {2} [10,12]";
        assertThat(new MonotonicWrites()
                        .check(run("a insert x=1 [0,5]; a~2 insert x=2 [6,9]" + rest))
                        .reason())
                .endsWith("yet b read x → { 2 }, without 1.");
        assertThat(sign(
                        new MonotonicWrites(),
                        run("a insert x=1 [0,5]; a~2 insert x=2 [4,9]" + rest)))
                .isIn("+", ".");
    }

    /** The third write replaces the first, which had a fast clock, but it overlaps the second. */
    @ParameterizedTest
    @CsvSource({"'2 [12,13] v7@1', VALID", "'3 [12,13] v5@1', INVALID"})
    void anOverlappingWriteOutlastsANewerOneThatWasReplaced(String read, Verdict.Status status) {
        Dossier run = withoutLeader("a write x=1 [0,2] v9@1; a~2 write x=2 [1,8] v7@1;"
                + "a write x=3 [3,10] v5@1; a read x → " + read);
        assertThat(new ReadYourWrites().check(run).status()).isEqualTo(status);
    }

    private static Dossier withoutLeader(String history) {
        return Dossier.of(new History(
                run(history).history().operations(),
                new History.Circumstances(true, Long.MIN_VALUE)));
    }

    /**
     * Two of its additions overwrite each other, so no single order of all additions gives its
     * reads.
     */
    @ParameterizedTest
    @CsvSource({"2, VALID", "1, UNKNOWN"})
    void aLongCounterThatLostAnAdditionIsJudgedByVersionsAndSums(int last, Verdict.Status status) {
        String others = IntStream.rangeClosed(1, 300)
                .mapToObj(at -> "b" + at % 3 + " add x=1 → " + at + " [" + at + "," + at + "] v"
                        + at + "@1;")
                .collect(Collectors.joining());
        Dossier run = withoutLeader(others + "a read x → 300 [400,401] v300@1;"
                + "a add x=1 → 301 [402,405] v301@1; a~2 add x=1 → 301 [403,406] v302@1;"
                + "a read x → 301 [407,408] v30" + last + "@1");
        assertThat(new ReadYourWrites().check(run).status()).isEqualTo(status);
    }

    /** All operations of a burst overlap. */
    private static String burst(int fromMillis, IntFunction<String> operation) {
        return IntStream.range(0, MANY)
                .mapToObj(at -> "a~" + (at + 2) + " " + operation.apply(at) + " ["
                        + (fromMillis + at) + "," + (fromMillis + MANY + at) + "];")
                .collect(Collectors.joining());
    }

    @Test
    void thousandsOfOverlappingOperationsAreDecided() {
        String writes = burst(0, at -> "write x=" + at);
        assertThat(verdicts(writes + burst(3 * MANY, at -> "read x → 7"))).isEqualTo(".+");
        assertThat(verdicts(writes + burst(3 * MANY, at -> "read x → " + at))).isEqualTo(".V");
        String additions = burst(0, at -> "add x=1");
        assertThat(verdicts(additions
                        + burst(3 * MANY, at -> "read x → " + MANY)
                        + burst(6 * MANY, at -> "read x → " + MANY)))
                .isEqualTo("++");
        assertThat(verdicts(additions
                        + burst(3 * MANY, at -> "read x → " + MANY)
                        + burst(6 * MANY, at -> "read x → " + (MANY - at % 2))))
                .isEqualTo("VV");
    }
}

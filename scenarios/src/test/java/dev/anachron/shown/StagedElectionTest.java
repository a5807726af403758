package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.answer.VariantHeadline;
import dev.anachron.base.NodeId;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.view.PictureKind;
import dev.anachron.report.Judged;
import dev.anachron.report.election.ElectionAttempt;
import dev.anachron.report.election.ElectionWinners;
import dev.anachron.report.election.StagedElections;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class StagedElectionTest {
    private static final String FIGURE_SEVEN = """
            question: The leader is down. Can a, d or f be elected?
            duration: 200ms
            cluster:
              protocol: raft
              nodes: [L, a, b, c, d, e, f]
              settings: { election-timeout: 10s..20s }
              logs: { L: [1,1,1,4,4,5,5,6,6,6], a: [1,1,1,4,4,5,5,6,6], b: [1,1,1,4], c: [1,1,1,4,4,5,5,6,6,6,6],
                      d: [1,1,1,4,4,5,5,6,6,6,7,7], e: [1,1,1,4,4,4,4], f: [1,1,1,2,2,2,3,3,3,3,3] }
            faults: [{ at: 20ms, crash: L }, { at: 50ms, timeout: a }]
            variants: { d: { faults.2.timeout: d }, f: { faults.2.timeout: f } }
            """;
    private static final String STAGE = """
            duration: 400ms
            cluster: { protocol: raft, nodes: %d, logs: %s, settings: { election-timeout: 10s..20s } }
            faults: [%s]
            """;

    private static List<Judged> judged(Source source, long seed) throws Exception {
        return Judgement.check(
                ScenarioLoader.load(source, new Overrides(List.of(), seed, List.of()))
                        .scenario()
                        .variants()
                        .stream()
                        .map(variant ->
                                new Simulated(variant, Simulation.run(variant.setup(), seed)))
                        .toList());
    }

    private static Judged staged(int nodes, String logs, String faults) throws Exception {
        return judged(new Source("case.yaml", STAGE.formatted(nodes, logs, faults)), 1)
                .get(0);
    }

    @Test
    void figuresSevenAndEightHoldWithEverySeed() throws Exception {
        for (long seed = 1; seed <= 20; seed++) {
            assertThat(judged(new Source("case.yaml", FIGURE_SEVEN), seed).stream()
                            .flatMap(one -> StagedElections.attempts(one).stream())
                            .map(one -> one.won() + " " + one.voters()))
                    .containsExactly("true [b, e, f]", "true [a, b, c, e, f]", "false []");
            assertThat(judged(new Library().find("figure-seven"), seed)).allMatch(Judged::met);
            assertThat(judged(new Library().find("figure-eight"), seed))
                    .allMatch(Judged::met)
                    .allSatisfy(one -> assertThat(StagedElections.attempts(one).stream()
                                    .filter(ElectionAttempt::won)
                                    .map(won -> won.candidate() + " " + won.term()))
                            .containsExactly("S1 2", "S5 3", "S1 4", "S5 5"));
        }
    }

    @Test
    void theAttemptsHeadTheAnswerAndThePictureShowsTheLogs() throws Exception {
        Shown shown = Shown.of(FIGURE_SEVEN);
        assertThat(shown.page().bareAnswer())
                .startsWith(
                        "In ‘base’, a won the election of term 8 with its own vote and those of b, e and f.");
        assertThat(shown.terminal())
                .contains("d refused: its log ended in a later term than that of a.")
                .doesNotContain("before the first election");
        assertThat(shown.details()).contains("appends an empty entry");
        assertThat(shown.variant("f").glance().kind()).isEqualTo(PictureKind.LOGS);
        assertThat(Shown.words(shown.variant("f").glance().drawing()))
                .contains("loses", "refuses", "In the end.")
                .doesNotContain("votes;");
    }

    @Test
    void theAnswerHasTheCandidateOfEveryVariant() throws Exception {
        Shown shown = Shown.of(FIGURE_SEVEN.replace(
                "variants: {",
                "variants: { b: { faults.2.timeout: b }, c: { faults.2.timeout: c },"
                        + " short: { faults.2.timeout: e },"));
        String others =
                "In the other variants, c and d won, and nobody won in ‘b’, ‘short’ and ‘f’.";
        assertThat(shown.page().bareAnswer()).contains(others);
        assertThat(shown.terminal()).endsWith(others + " --details shows more. ");
    }

    @Test
    void figureSevenGivesTheWholeKey() throws Exception {
        Shown shown = Shown.of(new Library().find("figure-seven").text());
        assertThat(shown.page().bareAnswer()).startsWith("a, c and d can win.");
        assertThat(labels(shown))
                .contains("1 election: c won term 8", "0 elections: b lost the election of term 8");
        assertThat(entries(shown)
                        .map(entry -> ((Mark.Boxes) entry.mark()).style())
                        .distinct())
                .as("the colours of eight terms")
                .hasSize(8);
    }

    @Test
    void aRaceIsToldByItsWinner() throws Exception {
        Shown shown = Shown.ofFile("winner-not-named");
        String answer =
                "In ‘p3-185ms’, P2 won the election of term 2 with its own vote and those of P4 and P5."
                        + " In the other variants, P3 (in ‘p3-145ms’) won, and nobody won in ‘p3-165ms’.";
        assertThat(shown.page().bareAnswer()).isEqualTo(answer);
        assertThat(shown.terminal()).endsWith(answer + " --details shows more. ");
        assertThat(labels(shown))
                .map(label -> label.replaceAll(" with .*", ""))
                .containsExactly(
                        "P2 won the election of term 2",
                        "P3 won the election of term 2",
                        "nobody won term 2");
    }

    @Test
    void aLaterWinnerIsNotTakenForThatOfASplitVote() throws Exception {
        String yaml = Files.readString(Shown.FOLDER.resolve("winner-not-named.yaml"))
                .replace("timeout: P3 }", "timeout: P3 }, { at: 300ms, timeout: P4 }");
        assertThat(Shown.of(yaml).page().bareAnswer())
                .contains("nobody won term 2, and P4 won term 3 (in ‘p3-165ms’)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash: n3", "pause: n3", "for: 100ms, crash: n3"})
    void aNodeThatStopsAtTheStartHasItsGivenLog(String fault) throws Exception {
        Shown shown = Shown.of(STAGE.formatted(
                3,
                "{ n3: [7] }",
                "{ at: 0ms, " + fault + " }, { at: 1ms, crash: n2 }, { at: 50ms, timeout: n1 }"));
        assertThat(entries(shown).map(Mark.Titled::title)).containsExactly("7", "7");
    }

    private static Stream<Mark.Titled> entries(Shown shown) {
        return shown.page().shown().glance().drawing().marks().stream()
                .flatMap(mark ->
                        mark instanceof Mark.Titled entry ? Stream.of(entry) : Stream.empty());
    }

    private static List<String> labels(Shown shown) {
        return shown.report().variants().stream()
                .map(one -> VariantHeadline.ofCard(one, shown.report()).text())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | { at: 10ms, timeout: n1 }
            false | { at: 10ms, timeout: n1 }, { at: 200ms, timeout: n2 }, { at: 1s, crash: [n1, n2] }
            true  | { at: 1s, timeout: n2 }
            true  | { at: 10ms, timeout: n1 }, { at: 1s, for: 2s, partition: [[n3], [others]] }, { at: 1010ms, timeout: n3 }
            true  | { at: 1ms, for: 50ms, partition: [[n3], [others]] }, { at: 10ms, timeout: n2 }
            true  | { at: 1ms, for: 50ms, partition: [[n3], [others]] }, { at: 10ms, timeout: n3 }
            true  | { at: 10ms, timeout: n1 }, { at: 1s, timeout: n2 }
            true  | { at: 400ms, for: 110ms, crash: n3 }, { at: 511ms, timeout: n3 }
            """)
    void timeoutsThatOnlyPickLeadersStageNoElection(boolean staged, String faults)
            throws Exception {
        assertThat(StagedElections.areStaged(
                        judged(new Source("case.yaml", """
                duration: 6s
                cluster: { protocol: raft, nodes: 3 }
                clients: [{ name: c, sees: [n1, n2] }]
                script: [{ at: 450ms, client: c, write: { x: 1 } }]
                faults: [%s]
                """.formatted(faults)), 1)
                                .get(0)))
                .isEqualTo(staged);
    }

    @Test
    void aQuestionAboutElectionsIsAnsweredDespiteAScript() throws Exception {
        assertThat(Shown.of("""
                duration: 1s
                about: elections
                cluster: { protocol: raft, nodes: 3 }
                clients: [{ name: c }]
                script: [{ at: 450ms, client: c, write: { x: 1 } }]
                faults: [{ at: 10ms, timeout: n2 }]
                """).terminal()).contains("n2 won the election of term 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | { at: 50ms, timeout: n3 }                             | n3 lost the pre-vote for term 2
            false | { at: 50ms, timeout: n3 }                             | n3 lost the election of term 2
            false | { at: 50ms, timeout: n3 }, { at: 90ms, timeout: n3 }  | n3 lost the elections of terms 2 to 3
            false | { at: 50ms, timeout: [n2, n3] }                       | nobody won term 2
            """)
    void aLossNamesItsOnlyCandidateAndNoTermThatNeverBegan(
            boolean preVote, String faults, String text) throws Exception {
        String yaml = STAGE.formatted(
                        3,
                        "{ n1: [1, 1], n2: [1], n3: [1] }",
                        "{ at: 1ms, partition: [[n3], [others]] }, " + faults)
                .replace("settings: {", "settings: { pre-vote: " + preVote + ",");
        assertThat(new ElectionWinners(judged(new Source("case.yaml", yaml), 1).get(0)).text())
                .isEqualTo(text);
    }

    @Test
    void anElectionThatTheRunCutsOffIsNotLost() throws Exception {
        assertThat(StagedElections.attempts(
                                staged(3, "{ n1: [1] }", "{ at: 399500us, timeout: n1 }"))
                        .get(0)
                        .result())
                .isEqualTo(ElectionAttempt.Result.UNDECIDED);
        assertThat(StagedElections.attempts(staged(
                                3,
                                "{ n1: [1] }",
                                "{ at: 1ms, crash: [n2, n3] }, { at: 50ms, timeout: n1 }"))
                        .get(0)
                        .result())
                .isEqualTo(ElectionAttempt.Result.LOST);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            STEPS  | durability | { at: 50ms, timeout: n1 }
            LOGS   | durability | { at: 50ms, timeout: n1 }, { at: 300ms, timeout: n2 }
            OUTAGE | elections  | { at: 50ms, timeout: n1 }, { at: 300ms, timeout: n2 }
            """)
    void anElectionMayOnlyPrepareAScript(PictureKind kind, String about, String faults)
            throws Exception {
        Shown shown = Shown.of("""
                duration: 400ms
                cluster: { protocol: raft, nodes: 3, settings: { election-timeout: 10s..20s } }
                clients: [{ name: c, sees: [n1] }]
                script: [{ at: 200ms, client: c, write: { x: 1 } }]
                about: %s
                faults: [%s]
                """.formatted(about, faults));
        assertThat(shown.page().shown().glance().kind()).isEqualTo(kind);
        assertThat(shown.page().bareAnswer()).doesNotContain("N1", "N2");
    }

    @Test
    void aNoteGetsAPanel() throws Exception {
        Shown shown = Shown.of(STAGE.formatted(3, "{ n1: [1] }", "{ at: 50ms, timeout: n1 }")
                + "script: [{ at: 10ms, note: Before }]");
        assertThat(Shown.words(shown.page().shown().glance().drawing()))
                .containsSubsequence("At 0.010 s", "Before.", "At 0.050 s", "In the end.")
                .doesNotContain("(a)");
    }

    /**
     * Section 5.4.1: the later last term is more up to date, and with equal terms the longer log.
     */
    @Test
    void eachVoteFollowsThePaper() throws Exception {
        Random random = new Random(1);
        for (int round = 0; round < 100; round++) {
            List<List<Long>> logs = validLogs(random, 3 + random.nextInt(5));
            String given = IntStream.range(0, logs.size())
                    .mapToObj(i -> "n" + (i + 1) + ": " + logs.get(i))
                    .collect(Collectors.joining(", ", "{ ", " }"));
            Judged run = staged(logs.size(), given, "{ at: 50ms, timeout: n1 }");
            List<Long> own = logs.get(0);
            List<NodeId> expected = IntStream.range(1, logs.size())
                    .filter(i -> lastTerm(own) != lastTerm(logs.get(i))
                            ? lastTerm(own) > lastTerm(logs.get(i))
                            : own.size() >= logs.get(i).size())
                    .mapToObj(i -> new NodeId("n" + (i + 1)))
                    .toList();
            ElectionAttempt attempt = StagedElections.attempts(run).get(0);
            assertThat(attempt.voters()).as(given).isEqualTo(expected);
            assertThat(attempt.won()).as(given).isEqualTo(2 * (expected.size() + 1) > logs.size());
            assertThat(attempt.term())
                    .as(given)
                    .isEqualTo(1
                            + logs.stream()
                                    .mapToLong(StagedElectionTest::lastTerm)
                                    .max()
                                    .orElseThrow());
            assertThat(run.findings())
                    .as(given)
                    .noneMatch(one -> one.status() == Verdict.Status.INVALID);
        }
    }

    private static long lastTerm(List<Long> log) {
        return log.isEmpty() ? 0 : log.get(log.size() - 1);
    }

    /** Each leader extends a part of an earlier leader's log, and each node has a part of one. */
    private static List<List<Long>> validLogs(Random random, int nodes) {
        List<List<Long>> ofLeaders = new ArrayList<>(List.of(List.of()));
        for (long term = 1; term <= 4; term++) {
            List<Long> log = new ArrayList<>(prefix(random, ofLeaders));
            log.addAll(Collections.nCopies(1 + random.nextInt(3), term));
            ofLeaders.add(log);
        }
        return Stream.generate(() -> prefix(random, ofLeaders)).limit(nodes).toList();
    }

    private static List<Long> prefix(Random random, List<List<Long>> logs) {
        List<Long> log = logs.get(random.nextInt(logs.size()));
        return log.subList(0, Math.max(0, log.size() - random.nextInt(2)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{ at: 0ms, for: 20ms, power-cut: n2 }", "{ at: 10ms, for: 20ms, crash: n2 }"
            })
    void aGivenLogSurvivesARestart(String fault) throws Exception {
        Judged run = staged(3, "{ n1: [1], n2: [1, 2] }", fault + ", { at: 50ms, timeout: n1 }");
        assertThat(StagedElections.attempts(run).get(0).refusals().values())
                .containsExactly(List.of(new NodeId("n2")));
        assertThat(run.findings()).noneMatch(one -> one.status() == Verdict.Status.INVALID);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            { n1: [2, 1] }                 | the log of n1 falls from term 2 to term 1 at index 2
            { n1: [1, 3], n2: [2, 3] }     | n1 and n2 violate Log Matching: both have term 3 at index 2, but they differ at index 1
            { n1: [0] }                    | expected 1 to
            { n1: [1 2] }                  | whole numbers between commas
            { n4: [1] }                    | n4
            """)
    void impossibleLogsAreRefused(String logs, String message) {
        assertThatThrownBy(() -> staged(3, logs, ""))
                .hasMessageContaining("case.yaml:2:")
                .hasMessageContaining(message);
    }

    @Test
    void theReplicasOfAKeyAreNamedIfSomeNodesAreNone() throws Exception {
        String yaml = """
                duration: 1s
                cluster: { protocol: quorum, nodes: [A, B, C, D, E], settings: { replicas: 3 } }
                clients: [{ name: k }]
                script: [{ at: 100ms, client: k, asks: A, write: { x: 1 } }]
                """;
        assertThat(Shown.of(yaml).terminal()).contains("The replicas of x are B, C and D.");
        assertThat(Shown.of(yaml, "cluster.settings.replicas=5").terminal())
                .doesNotContain("replicas of");
    }
}

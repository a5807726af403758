package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Brief;
import dev.anachron.check.SubjectNames;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.cli.Ran;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Judged.Measured;
import dev.anachron.report.blame.BlameText;
import dev.anachron.report.story.Stories;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.run.blame.Blaming;
import dev.anachron.run.blame.StoryCauses;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs that a reader can check by hand, with the answers that are right. Some are scenarios of the
 * catalogue, the others are in {@code src/test/resources/dev/anachron/audit}.
 */
@Tag("long")
class RightAnswersTest {
    private static final Path OWN = Path.of("src/test/resources/dev/anachron/audit");
    private static final Map<String, Judged> RUNS = new HashMap<>();

    /** A promise that holds must also have been put to the test. */
    @Brief(rows = 2)
    @ParameterizedTest(name = "{0}, {1}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
        one-server-loses-power          | base                 | durability violated, lost-writes 1
        all-lose-power-before-the-flush | base                 | durability violated, lost-writes 1
        all-lose-power-before-the-flush | another-write-later  | durability violated, lost-writes 1
        all-lose-power-before-the-flush | second-election      | durability violated, lost-writes 1
        all-lose-power-before-the-flush | leader-returns       | durability violated, lost-writes 1
        all-lose-power-before-the-flush | one-server           | durability violated, lost-writes 1
        all-lose-power-before-the-flush | primary-backup       | durability violated, lost-writes 1
        all-lose-power-before-the-flush | zab                  | durability violated, lost-writes 1
        all-lose-power-before-the-flush | paxos                | durability violated, lost-writes 1
        all-lose-power-before-the-flush | quorum               | durability violated, lost-writes 1
        all-lose-power-after-the-flush  | base                 | linearizable holds, durability holds
        all-lose-power-after-the-flush  | lazy-disk            | linearizable violated
        late-hint                       | hints-outlive-marks  | linearizable violated, durability violated
        late-hint                       | hints-expire-first   | linearizable holds, durability holds
        late-hint                       | marks-stay           | linearizable holds, durability holds
        two-additions-at-once           | base                 | linearizable violated, lost-additions 0
        rings-by-two-clocks             | true-clocks          | linearizable holds
        disk-from-a-backup              | new-member           | linearizable holds, durability holds
        no-answer-at-all                | base                 | availability 0
        client-that-waits               | base                 | unavailable-for 1000ms
        like-counter                    | quorum               | sequential violated
        use-cases                       | quorums              | read-your-writes violated
        concurrent-writers              | dotted               | sequential violated
        how-many-liars                  | two-of-four          | durability holds, lost-writes 0
        recovery-rules                  | diff-without-trunc   | durability holds, lost-writes 0
        raft-session-token              | epoch-and-position   | availability 0.762
        """)
    void theAnswerIsRight(String scenario, String variant, String answer) throws Exception {
        Judged judged = judged(scenario, variant);
        assertThat(Arrays.stream(answer.split(", "))
                        .map(one -> one.substring(0, one.indexOf(' ')))
                        .map(subject -> subject + " " + answer(judged, subject))
                        .collect(Collectors.joining(", ")))
                .isEqualTo(answer);
    }

    /** Of each story: a sentence that has to be in it, and words that would be wrong. */
    @ParameterizedTest(name = "{0}, {1}, {2}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
        late-hint               | hints-outlive-marks | durability      | \
        n2 got c1's write x=1 from w, which had kept it as a hint for another node.                    | took write x=1
        leader-before-the-write | base                | durability      | \
        n1 had write x=1 then, n2 and n3 did not.                                                 | ended at 1@1
        own-write-from-the-disk | base                | durability      | \
        n1 still had c1's write x=1 on its disk.                                                       | something new
        two-additions-at-once   | base                | linearizable    | \
        So b's addition of 1 to likes and a's addition of 1 to likes were each answered by a node that did not have the other.                                   | not counted
        rings-by-two-clocks     | a-step-apart        | linearizable    | \
        By then the clock of n1 was 3 s ahead.                                                       | did not answer
        disk-from-a-backup      | base                | durability      | \
        The disk of b was replaced by a copy that was 3 s old, to be used from the next start on. | new entry
        disk-from-a-backup      | base                | durability      | \
        b voted for c in term 13.                                                                 | new entry
        monotonic-reads         | roaming             | monotonic-reads | \
        So c2 went back in time: after 3 it read the older likes = 2.                             | network split
        """)
    void theStoryIsRight(
            String scenario, String variant, String promise, String says, String neverSays)
            throws Exception {
        Judged judged = StoryCauses.of(judged(scenario, variant));
        List<String> story = new Stories(judged)
                .steps(finding(judged, promise)).stream().map(Evidence::text).toList();
        assertThat(story).contains(says).noneMatch(sentence -> sentence.contains(neverSays));
    }

    /** What a copy says of itself by a wrong clock is told as its claim. */
    @ParameterizedTest
    @CsvSource("bounded-staleness, wrong-clock")
    void aWrongClockClaims(String scenario, String variant) throws Exception {
        Judged judged = StoryCauses.of(judged(scenario, variant));
        assertThat(new Stories(judged).steps(finding(judged, "linearizable")))
                .extracting(Evidence::text)
                .anyMatch(text -> text.contains("claims to have everything up to"));
    }

    @ParameterizedTest
    @CsvSource({
        "rings-by-two-clocks, a-step-apart, Without the wrong clock of n1 the violation does not happen."
    })
    void blameNamesTheCause(String scenario, String variant, String cause) throws Exception {
        assertThat(BlameText.of(Objects.requireNonNull(
                        Blaming.of(judged(scenario, variant)).blame())))
                .startsWith(cause);
    }

    /**
     * Before clients have asked for anything no promise can break, and that is no proof that it
     * holds.
     */
    @ParameterizedTest
    @CsvSource("two-proposers, propose-own-value")
    void nothingIsProvedOfThoseWhoDoNothing(String scenario, String variant) {
        Ran ran = Ran.of("explore", scenario, "--variant", variant);
        assertThat(ran.out())
                .contains("untested: no promise could be violated, since nothing was proposed")
                .doesNotContain("no promise is violated");
    }

    private static String answer(Judged judged, String subject) {
        if (judged.measures().stream().anyMatch(one -> one.measure().key().equals(subject))) {
            Measured measured = judged.measured(SubjectNames.parse(subject));
            return Judgement.number(measured.value(), measured.unit());
        }
        Verdict verdict = judged.verdict(subject);
        return Findings.word(verdict.status()) + (verdict.tested() ? "" : " (untested)");
    }

    private static Finding finding(Judged judged, String promise) {
        return judged.findings().stream()
                .filter(finding -> finding.subject().key().equals(promise))
                .findFirst()
                .orElseThrow();
    }

    static Judged judged(String name, String variant) throws Exception {
        String both = name + " " + variant;
        if (!RUNS.containsKey(both)) {
            Scenario scenario =
                    ScenarioLoader.load(source(name), Overrides.NONE).scenario();
            Variant one = scenario.variants().stream()
                    .filter(other -> other.name().equals(variant))
                    .findFirst()
                    .orElseThrow();
            Simulated run = new Simulated(one, Simulation.run(one.setup(), scenario.seed()));
            RUNS.put(both, Judgement.check(List.of(run)).get(0));
        }
        return RUNS.get(both);
    }

    private static Source source(String name) throws Exception {
        Path own = OWN.resolve(name + ".yaml");
        return Files.exists(own)
                ? new Source(own.toString(), Files.readString(own, StandardCharsets.UTF_8))
                : new Library().find(name);
    }
}

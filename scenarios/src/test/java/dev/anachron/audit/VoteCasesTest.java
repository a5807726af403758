package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.answer.Answer;
import dev.anachron.engine.Simulation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.page.PageView;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.story.Stories;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The auditors accept the stories of lost rounds, late votes and refusals. */
class VoteCasesTest {
    private static final Path CASES = Path.of("src/test/resources/dev/anachron/shown");

    /** With slow clocks, nodes grant their vote before they stand themselves. */
    private static final List<String> SLOW_CLOCKS = List.of(
            "cluster.nodes=3",
            "faults=[{ at: 0s, for: 4s, delay: { by: 120ms } }, { at: 0s, clock: { on: [n2, n3], drift: -80% } }]");

    @ParameterizedTest
    @ValueSource(strings = {"lost-accepts", "vote-was-refusal", "steps-fenced", "pair-power-cut"})
    void everyClaimIsTrue(String name) throws Exception {
        Scenario scenario = ScenarioLoader.load(
                        new Source(name, Files.readString(CASES.resolve(name + ".yaml"))),
                        Overrides.NONE)
                .scenario();
        Judged judged = Runs.shown(Runs.report(
                        scenario,
                        Simulation::run,
                        Progress.NONE,
                        one -> one,
                        new Runs.Maker("", "")))
                .main();

        assertThat(Stream.concat(
                                new Stories(judged).explained().stream(),
                                Stream.ofNullable(judged.selected()))
                        .flatMap(finding -> new Stories(judged).claims(finding).stream()))
                .isNotEmpty()
                .allMatch(new Auditor(judged.dossier())::isTrue);
    }

    @Test
    void aLeaderThatRefusesHasNoStar() throws Exception {
        Source source = new Source("fenced", Files.readString(CASES.resolve("steps-fenced.yaml")));
        Report report = Runs.shown(Runs.report(
                ScenarioLoader.load(source, Overrides.NONE).scenario(),
                Simulation::run,
                Progress.NONE,
                one -> one,
                new Runs.Maker("", "")));
        Audits rows = new Audits();

        new StepRowAuditor(report.main(), rows)
                .audit(PageView.of(report, film -> "").shown().steps().drawing());

        assertThat(rows.wrong()).isEmpty();
        assertThat(rows.met()).containsKey("cell, fenced leader");
    }

    /** Generated runs hardly ever have votes that are slower than the election timeout. */
    @Test
    void aLateVoteWasGrantedAndALateRefusalWasNot() throws Exception {
        Source source =
                new Source("late", Files.readString(CASES.resolve("vote-was-refusal.yaml")));
        Audits votes = new Audits();
        for (long seed = 1; seed <= (Sample.isExhaustive() ? 100 : 6); seed++) {
            Scenario scenario = ScenarioLoader.load(
                            source,
                            new Overrides(seed % 2 == 0 ? List.of() : SLOW_CLOCKS, seed, List.of()))
                    .scenario();
            Report report = Runs.report(
                    scenario, Simulation::run, Progress.NONE, one -> one, new Runs.Maker("", ""));
            new LateVoteAuditor(report.main(), votes.of("seed " + seed))
                    .audit(Answer.of(report).text());
        }
        assertThat(votes.wrong()).isEmpty();
        assertThat(votes.met()).containsKeys("a vote", "even a refusal");
    }
}

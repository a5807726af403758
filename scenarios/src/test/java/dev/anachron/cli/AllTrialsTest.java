package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.anachron.base.SimTime;
import dev.anachron.check.measure.FreshReads;
import dev.anachron.engine.Simulation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.view.chart.visibility.VisibilityComparison;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A run with a probe reports on all its trials, although its duration has room only for a few fresh
 * ones.
 */
@Tag("long")
class AllTrialsTest {
    @TempDir
    Path folder;

    @BeforeEach
    void writeScenario() throws IOException {
        Files.writeString(folder.resolve("probe.yaml"), """
                duration: 2s
                cluster:
                  protocol: quorum
                  nodes: [s1, s2, s3, f1]
                  settings: { stores: 3, read-quorum: 1, write-quorum: 1 }
                network: { latency: { exponential: { mean: 5ms } } }
                clients:
                  - { name: c1, sees: f1, workload: { probe: { trials: 500, after: 0ms..30ms } } }
                expect: { linearizable: holds, stale-reads: "= 0" }
                variants:
                  strict: { cluster.settings.read-quorum: 2, cluster.settings.write-quorum: 2 }
                """);
    }

    private Ran run(String command, String out, String option, String value) {
        return Ran.of(
                command,
                folder.resolve("probe.yaml").toString(),
                "--out",
                folder.resolve(out).toString(),
                option,
                value);
    }

    private JsonNode json(String file) {
        return JsonMapper.shared().readTree(folder.resolve(file));
    }

    @Test
    void numbersAndVerdictsAreThoseOfARunThatKeepsAllTrials() {
        Ran few = run("run", "few", "--variant", "base");
        run("run", "all", "--set", "duration=28s");

        JsonNode result = json("few/result.json").at("/variants/0");
        JsonNode whole = json("all/result.json").at("/variants/0");
        long stale = whole.at("/stalenessMillis/staleReads").asLong();
        assertThat(stale).isPositive();
        assertThat(few.code()).isEqualTo(1);
        assertThat(few.out().replaceAll("\\s+", " "))
                .contains(stale + " of 500 reads were stale")
                .doesNotContain("none stale", "No read was stale");
        assertThat(result.at("/trials").asInt()).isEqualTo(500);
        assertThat(result.at("/stalenessMillis")).isEqualTo(whole.at("/stalenessMillis"));
        assertThat(result.at("/latencyMillis/read/max"))
                .isEqualTo(whole.at("/latencyMillis/read/max"));
        assertThat(result.at("/verdicts/linearizable/verdict").asString()).isEqualTo("invalid");
        assertThat(folder.resolve("few/charts/staleness.png")).doesNotExist();
        assertThat(folder.resolve("few/charts/overview.png")).doesNotExist();
    }

    @Test
    void theCurveOfAllTrialsIsAFileAndStandsAboveTheTables() {
        run("run", "curve", "--variant", "base");

        assertThat(folder.resolve("curve/charts/t-visibility.png")).exists();
        assertThat(folder.resolve("curve/report.html"))
                .content()
                .containsOnlyOnce("data-picture=\"t-visibility\"")
                .containsSubsequence("data-picture=\"t-visibility\"", "id=\"numbers\"");
    }

    @Test
    void theCurveHasTheNumbersOfTheTable() throws Exception {
        Report report = report(List.of());
        Figure figure = new VisibilityComparison().draw(report).orElseThrow();
        Judged base = report.variants().getFirst();
        String table = run("run", "table", "--charts", "none").out().replaceAll("\\s+", " ");
        Matcher row =
                Pattern.compile(" base (\\S+ ms) (\\S+ ms) (\\S+) % (\\S+ ms) ").matcher(table);
        List<Series.Vertex> curve = ((Series.Line) figure.series().getFirst()).vertices();

        assertThat(row.find()).as(table).isTrue();
        assertThat(figure.subtitle()).isEqualTo("N=3 · latency: exponential mean 5ms");
        assertThat(figure.series())
                .extracting(Series::name)
                .satisfiesExactly(
                        key -> assertThat(key)
                                .isEqualTo("base (R=1, W=1): 99.9 % after " + row.group(4)
                                        + "; median read " + row.group(1) + ", write "
                                        + row.group(2)),
                        key -> assertThat(key)
                                .startsWith("strict (R=2, W=2): never stale; median read "));
        assertThat(curve.getFirst().x()).isZero();
        assertThat(curve.getFirst().y()).isCloseTo(Double.parseDouble(row.group(3)), within(0.05));
        assertThat(curve).hasSizeGreaterThan(100).allSatisfy(vertex -> {
            double fresh =
                    new FreshReads((long) (vertex.x() * SimTime.MILLI)).measure(base.dossier());
            assertThat(vertex.y()).isEqualTo(Math.min(99.99, fresh));
        });
    }

    @Test
    void aSingleVariantHasACurveEvenIfItIsNeverStale() throws Exception {
        Figure figure =
                new VisibilityComparison().draw(report(List.of("strict"))).orElseThrow();

        assertThat(figure.subtitle()).isEqualTo("N=3, R=2, W=2 · latency: exponential mean 5ms");
        assertThat(figure.legend())
                .singleElement()
                .extracting(Series::name, STRING)
                .startsWith("never stale");
    }

    private Report report(List<String> variants) throws Exception {
        Source source = new Source("probe.yaml", Files.readString(folder.resolve("probe.yaml")));
        return Runs.report(
                ScenarioLoader.load(source, new Overrides(List.of(), null, variants))
                        .scenario(),
                Simulation::run,
                Progress.NONE,
                UnaryOperator.identity(),
                new Runs.Maker("", ""));
    }

    @Test
    void aPromiseThatHeldInAllTrialsIsMet() {
        assertThat(run("run", "strict", "--variant", "strict").code()).isZero();
    }

    @Test
    void aSweepJudgesAllTrials() {
        assertThat(run("sweep", "sweep", "--seeds", "1..2").code()).isEqualTo(1);

        JsonNode summary = json("sweep/summary.json");
        assertThat(summary.at("/failed").asInt()).isZero();
        assertThat(summary.at("/cells/0/violated/linearizable/count").asInt()).isEqualTo(2);
        assertThat(summary.at("/cells/1/expectations/0/met").asBoolean()).isTrue();
    }
}

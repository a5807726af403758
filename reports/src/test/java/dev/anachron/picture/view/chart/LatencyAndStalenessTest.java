package dev.anachron.picture.view.chart;

import static dev.anachron.picture.view.chart.SampleParts.N1;
import static dev.anachron.picture.view.chart.SampleParts.fault;
import static dev.anachron.picture.view.chart.SampleParts.operation;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.client.ClientSettings;
import dev.anachron.client.ClientSettings.Pace;
import dev.anachron.client.ReadPolicies;
import dev.anachron.client.SessionRules;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.FigureText;
import dev.anachron.picture.view.chart.latency.LatencyChart;
import dev.anachron.picture.view.chart.latency.MedianToTailComparison;
import dev.anachron.picture.view.chart.staleness.SampleStaleness;
import dev.anachron.report.Judged;
import dev.anachron.result.ResultJson;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Settings;
import dev.anachron.subject.Measuring;
import dev.anachron.trace.Aftermath;
import dev.anachron.trace.Allowances;
import dev.anachron.trace.CheckedSteps;
import dev.anachron.trace.LoadCounts;
import dev.anachron.trace.Trace;
import dev.anachron.trace.WarmUp;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class LatencyAndStalenessTest {
    private static final Command READ = new Command.Read("x");
    private static final Pace HUNDRED_PER_SECOND = new Pace.Rate(100);

    /**
     * A read every 10 ms that takes 2 ms; from 2 s to 6 s each one times out after 400 ms instead.
     */
    private static Judged outage(Pace pace) {
        List<Operation> operations = new ArrayList<>();
        long at = 0;
        while (at < 10_000) {
            boolean cut = at >= 2_000 && at < 6_000;
            Outcome outcome = cut ? Outcome.INFO : Outcome.OK;
            operations.add(operation(operations.size(), READ, at, at + (cut ? 400 : 2), outcome));
            at += cut ? 400 : 10;
        }
        return judged("cut-off", pace, operations);
    }

    private static Judged steady(String name, long millis) {
        return judged(
                name, new Pace.Scripted(), List.of(operation(0, READ, 0, millis, Outcome.OK)));
    }

    private static Judged judged(String name, Pace pace, List<Operation> operations) {
        ClientSettings client = new ClientSettings(
                new NodeId("c1"),
                List.of(N1),
                pace,
                new ClientSettings.Levels(ConsistencyLevel.STRONG, ConsistencyLevel.STRONG),
                ReadPolicies.LEADER,
                SessionRules.NONE,
                SimTime.millis(100),
                SimTime.millis(400));
        Setup bare = SampleParts.setup();
        Setup setup = new Setup(
                bare.durationNanos(),
                bare.cluster(),
                bare.network(),
                List.of(new Setup.ClientPlan(client, null, Settings.of(Map.of()))),
                List.of(),
                List.of());
        Run run = SampleParts.judged(name, operations, List.of(), List.of(fault(2, 6, "crash n1")))
                .run();
        List<LoadCounts.Skipped> skipped = new ArrayList<>();
        for (Operation one : pace instanceof Pace.Rate ? operations : List.<Operation>of()) {
            for (long at = one.invokedNanos() + SimTime.millis(10);
                    at < Math.min(one.returnedNanos(), run.simulatedNanos());
                    at += SimTime.millis(10)) {
                skipped.add(new LoadCounts.Skipped(at, client.id(), READ));
            }
        }
        LoadCounts load = new LoadCounts(
                Measuring.WHOLE_RUN,
                WarmUp.NONE,
                List.of(),
                new Interval(0, run.simulatedNanos()),
                Map.of(
                        client.id(),
                        new LoadCounts.Client(client.timeoutNanos(), new Interval(0, 0), false)),
                skipped,
                List.of(),
                0,
                0,
                0,
                Allowances.NONE,
                Map.of(),
                Map.of());
        Trace trace = run.trace()
                .with(new Aftermath(
                        List.of(),
                        new TreeSet<>(),
                        null,
                        false,
                        new TreeMap<>(),
                        List.of(),
                        0,
                        run.simulatedNanos(),
                        null,
                        CheckedSteps.NONE,
                        load,
                        List.of(),
                        new TreeSet<>(),
                        List.of(),
                        false,
                        0,
                        List.of()));
        return new Judged(
                new Scenario.Variant(name, "", List.of(), setup, List.of()),
                new Run(
                        run.seed(),
                        run.simulatedNanos(),
                        run.events(),
                        run.history(),
                        trace,
                        run.messages(),
                        run.faults(),
                        run.draws()),
                List.of(),
                List.of(),
                List.of());
    }

    private static RequestAccount reads(Judged judged) {
        return RequestAccount.ofReads(judged.dossier()).orElseThrow();
    }

    @Test
    void aTimeOutIsNotDrawnAsALatency() {
        Figure figure = new LatencyChart().draw(outage(HUNDRED_PER_SECOND));
        assertThat(figure.title()).isEqualTo("Read latency over time");
        assertThat(figure.subtitle()).matches("10 of \\d+ unanswered");
        assertThat(FigureText.of(figure))
                .contains("rug \"request\" read top")
                .doesNotContain(" 400");
    }

    /**
     * At 100 per second, 400 reads were due in the outage. The 39 during the last wait would have
     * been answered.
     */
    @Test
    void requestsThatAWaitingClientNeverSentAreCounted() {
        assertThat(reads(outage(HUNDRED_PER_SECOND)).skipped()).isEqualTo(390);
    }

    @Test
    void aClientWithoutARateSkipsNothing() {
        assertThat(reads(outage(new Pace.Think(SimTime.millis(8)))).skipped()).isZero();
    }

    @Test
    void aSkippedRequestWaitsForTheSlowAnswerBeforeIt() {
        RequestAccount reads = reads(judged(
                "slow",
                HUNDRED_PER_SECOND,
                List.of(
                        operation(0, READ, 0, 305, Outcome.OK),
                        operation(1, READ, 310, 312, Outcome.OK))));
        assertThat(reads.skipped()).isEqualTo(30);
        assertThat(reads.due().median().millis()).isBetween(140.0, 160.0);
    }

    @Test
    void onlyAWaitOfTheWholeTimeOutIsATimeOut() {
        Operation open = operation(4, READ, 9_900, 9_900, Outcome.INFO);
        RequestAccount reads = reads(judged(
                "mixed",
                new Pace.Scripted(),
                List.of(
                        operation(0, READ, 0, 400, Outcome.FAIL),
                        operation(1, READ, 1_000, 1_400, Outcome.INFO),
                        operation(2, READ, 2_000, 2_003, Outcome.FAIL),
                        operation(3, READ, 3_000, 3_050, Outcome.INFO),
                        open.at(open.invokedNanos(), SimTime.NEVER))));
        assertThat(reads.timedOut()).extracting(Operation::id).containsExactly(0, 1);
        assertThat(reads.refused()).extracting(Operation::id).containsExactly(2);
        assertThat(reads.abandoned()).extracting(Operation::id).containsExactly(3);
    }

    @Test
    void theResultHasTheNumbersOfTheCharts() {
        assertThat(ResultJson.text(SampleRuns.report(outage(new Pace.Scripted()))))
                .containsIgnoringWhitespaces("""
                        "requests": { "read": {
                          "answered": 600, "timedOut": 10, "abandoned": 0, "failed": 0, "neverSent": 0,
                          "sent": {
                            "p50": { "millis": 2, "over": false },
                            "p99": { "millis": 400, "over": true },
                            "max": { "millis": 400, "over": true }
                          },
                          "due": {
                        """);
    }

    @Test
    void variantsAreComparedInLabelledRows() {
        Comparison comparison = MedianToTailComparison.LATENCY;
        Judged near = steady("near", 1);
        Judged far = steady("far", 150);
        assertThat(comparison.draw(SampleRuns.report(near, far)).map(Figure::title))
                .contains("Latency by variant");
        assertThat(FigureText.of(comparison
                        .draw(SampleRuns.report(near, far, outage(HUNDRED_PER_SECOND)))
                        .orElseThrow()))
                .contains("2 \"read median 2 ms, p99 > 400 ms; 98 % answered\"");
        assertThat(comparison.draw(SampleRuns.report(near))).isEmpty();
    }

    /** One of three reads is stale, so the median of all reads would be 0. */
    @Test
    void everyChartGivesThePercentilesOfTheStaleReads() {
        assertThat(FigureText.of(SampleStaleness.small()))
                .startsWith("title: 1 of 3 reads were stale, by up to 1.5 s\n")
                .contains("points \"stale read\" violation circle\n  4 1500 !\n");
        assertThat(FigureText.of(SampleStaleness.smallDistribution()))
                .endsWith("steps violation\n  0 33.333333\n  1500 0\n");
        String median = SampleStaleness.busyDistribution().guides().get(0).label();
        assertThat(median).startsWith("stale reads: median");
        assertThat(FigureText.of(SampleStaleness.busy()))
                .contains(median.replace("stale reads: median", "median of stale reads"));
    }
}

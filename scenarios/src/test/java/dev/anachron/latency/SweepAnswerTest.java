package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

@Tag("long")
class SweepAnswerTest {
    private static final String ONE_SERVER = """
            name: e
            duration: 1s
            cluster: { protocol: gossip, nodes: 1, handler-time: 0ms }
            network: { latency: 1ms }
            clients: [ { name: c, workload: register, rate: 40/s, arrivals: open } ]
            """;
    private static final String DISTANCE = ONE_SERVER
            + "about: latency.read.p50\nsweep: { seeds: 1..4, vary: { network.latency: [500us, 0.01s] } }\n";

    @TempDir
    private Path folder;

    @Test
    void theCurveOfAP99MarksTheMaximumOfFewRequests() throws IOException {
        SweepRun sweep = SweepRun.of(folder, """
                duration: 2s
                cluster: { protocol: raft, nodes: 1 }
                network: { latency: 1ms }
                clients: [{ name: c, workload: { register: { reads: 100% } }, rate: 5/s }]
                about: latency.read.p99
                sweep: { seeds: 1..2, vary: { clients.c.rate: [10/s, 100/s] } }
                """, "--details");

        assertThat(sweep.said())
                .containsOnlyOnce("(the slowest of only ")
                .containsPattern(
                        "At 10/s, the p99 read latency was 2 ms \\(the slowest of only \\d\\d requests\\)");
        assertThat(sweep.out().resolve("report.html"))
                .content()
                .contains("“max” marks the slowest request", ">max</text>");
    }

    @Test
    void aSweepWithoutClientsShowsItsElections() throws IOException {
        SweepRun sweep =
                SweepRun.of(folder, """
                duration: 200ms
                cluster:
                  protocol: raft
                  nodes: [S1, S2, S3]
                  settings: { election-timeout: 10s..20s }
                  logs: { S1: [1, 2], S2: [1, 1], S3: [1] }
                faults: [{ at: 50ms, timeout: S3 }]
                """, "--seeds", "1..2", "--set", "faults.1.timeout=S1,S2,S3");
        assertThat(sweep.said())
                .contains(
                        "elections winner S1 1 S1 S2 1 S2 S3 0 nobody",
                        "S1, the election was won by S1.",
                        "S3, the election was won by nobody.");
        assertThat(sweep.summary().toString()).contains("S3, the election was won by nobody.");
        assertThat(sweep.out().resolve("report.html"))
                .content()
                .contains("S3, the election was won by nobody.");
    }

    @Test
    void theElectionAtTheStartIsNotTheResultOfAFault() throws IOException {
        SweepRun sweep =
                SweepRun.of(folder, """
                duration: 3s
                cluster: { protocol: raft, nodes: 3 }
                faults: [{ at: 1s, crash: leader }]
                """, "--seeds", "1..4", "--set", "faults.1.crash=leader,all");
        assertThat(sweep.said())
                .contains(
                        "all, the election after the first fault was won by nobody. crash",
                        "leader, the election after the first fault was won by n1 in 2 of 4 runs, n2 in 2.",
                        "An election counts only if it has a winner");
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            latency.read.p50  | network.latency: { from: 1ms, to: 16ms, points: 3, scale: log } | 0 | 4ms 100 % 8 ms & Held in these runs: linearizability
            latency.read.p50  | clients.c.count: 1..3                        | 0 | c = 1, the median read took 2 ms. & c = 3, the median read took 2 ms.
            latency.read.p99  | network.latency: [1ms, 20ms], clients.c.timeout: [30ms] | 0 | At 20ms, the p99 read latency was over 30 ms & 0 % of the reads were answered & 20ms 0 % > 30 ms & A p99 of fewer than 100 requests is left out
            latency.read.mean | cluster.handler-time: [1ms, 10ms], clients.c.rate: [400/s] | 0 | in 3 of 3 runs & overloaded
            stale-reads       | cluster.nodes: [1]                           | 0 | No read was stale.
            convergence       | cluster.nodes: [1]                           | 0 | Nothing tested convergence. & Untested: convergence.
            serializable      | cluster.nodes: [1]                           | 0 | Nothing tested serializability. & Untested: serializability.
            throughput        | clients.c.rat: [1/s, 2/s]                    | 2 | e.yaml:7:47: & did you mean 'rate'
            throughput        | clients.c.rate: [1/s, 2]                     | 2 | e.yaml:7:53: '2' has no unit
            throughput        | clients.c.rate: 9/s..2/s                     | 2 | is empty
            throughput        | clients.c.rate: []                           | 2 | the list is empty
            throughput        | network.loss: { from: 0%, to: 9%, scale: log } | 2 | cannot begin at 0%
            throughput        | duration: { from: 1s, to: 2s, points: 200 }, network.latency: { from: 1ms, to: 200ms, step: 1ms } | 2 | 40,000 combinations; expected at most 10,000
            """)
    void itAnswersOrRefusesBeforeTheFirstRun(String about, String vary, int code, String said)
            throws IOException {
        SweepRun sweep = SweepRun.of(
                folder,
                ONE_SERVER + "about: " + about + "\nsweep: { seeds: 1..3, vary: { " + vary
                        + " } }\n",
                "--details");

        assertThat(sweep.said()).contains(said.split(" & "));
        assertThat(sweep.ran().code()).isEqualTo(code);
        assertThat(Files.exists(sweep.out())).isEqualTo(code != 2);
    }

    /**
     * Raft's run is linearizable, and the quorum's only sequential. Neither lets a client read its
     * own write.
     */
    @ParameterizedTest
    @CsvSource({"raft, strong", "quorum, one"})
    void anUntestedGuaranteeHasNoChance(String protocol, String level) throws IOException {
        SweepRun sweep = SweepRun.of(folder, """
                name: e
                duration: 2s
                cluster: { protocol: %s, nodes: 3 }
                network: { latency: 1ms, links: { n1->n3: 30ms, n2->n3: 30ms } }
                clients:
                  - { name: w, sees: [n1, n2, n3], consistency: %2$s, workload: { register: { reads: 0%% } }, rate: 10/s }
                  - { name: r, sees: [n3, n1, n2], consistency: %2$s, workload: { register: { reads: 100%% } } }
                about: read-your-writes
                sweep: { seeds: 1..3 }
                """.formatted(protocol, level));
        assertThat(sweep.said())
                .contains("Nothing tested read-your-writes.", "Untested: read-your-writes.");
        assertThat(sweep.column("broke monotonic-reads")).containsExactly(0, 0, 0);
        assertThat(sweep.out().resolve("sweep.csv")).content().contains("broke read-your-writes");
    }

    @Test
    void theTableHasNumbersInOneUnitAndValuesArePaired() throws IOException {
        SweepRun sweep = SweepRun.of(
                folder, DISTANCE + "expect: { latency.read.p50: '< 5ms' }", "--seeds", "1..2");
        assertThat(sweep.column("network.latency (ms)")).containsExactly(0.5, 0.5, 10, 10);
        assertThat(sweep.summary()
                        .at("/steps/0/measures/latency.read.p50/meanDifference")
                        .asDouble())
                .isEqualTo(19);
        assertThat(sweep.said())
                .contains("1 of 2 settings met their expectations: network latency = 500us.");
    }

    @Test
    void anOptionReplacesTheValuesOfItsPathAndRunPointsToTheSweep() throws IOException {
        assertThat(SweepRun.of(
                                folder,
                                DISTANCE,
                                "--seeds",
                                "1",
                                "--set",
                                "network.latency=1ms..5ms")
                        .column("latency.read.p50 (ms)"))
                .containsExactly(2, 4, 6, 8, 10);
        assertThat(Ran.of("run", folder + "/e.yaml", "--no-report", "--out", folder + "/run")
                        .out())
                .containsIgnoringWhitespaces("For the whole experiment: anachron sweep");
    }

    @Test
    void aRangeThatIsPartOfADistributionStaysOneValue() throws IOException {
        assertThat(SweepRun.of(
                                folder,
                                ONE_SERVER + "about: latency.read.p50\n",
                                "--seeds",
                                "1",
                                "--set",
                                "network.latency={ uniform: 1ms..2ms }",
                                "--set",
                                "network.latency.uniform=1ms..5ms")
                        .column("latency.read.p50 (ms)"))
                .hasSize(1);
    }

    @Test
    void untilEndsWhenTheNumberIsPrecise() throws IOException {
        JsonNode summary = SweepRun.of(
                        folder,
                        ONE_SERVER + "about: throughput\nsweep: { seeds: 1..3 }",
                        "--until",
                        "3%")
                .summary();
        JsonNode throughput = summary.at("/cells/0/measures/throughput");
        assertThat(throughput.path("plusMinus").asDouble()
                        / throughput.path("mean").asDouble())
                .isBetween(0.025, 0.03);
    }

    @Test
    void equivalentVariantsShowNoDifference() throws IOException {
        SweepRun sweep = SweepRun.of(
                folder,
                Files.readString(Path.of(Experiment.FOLDER + "paired-interval.yaml")),
                "--seeds",
                "4..6");
        assertThat(sweep.summary()
                        .at("/pairs/0/measures/latency.read.mean/plusMinus")
                        .asDouble())
                .isCloseTo(2.256, within(0.001));
    }

    @Test
    void mergedPartsHaveTheChartsOfTheWhole() throws IOException {
        Files.move(SweepRun.of(folder, DISTANCE, "--shard", "1/2").out(), folder.resolve("1"));
        Files.move(SweepRun.of(folder, DISTANCE, "--shard", "2/2").out(), folder.resolve("2"));
        assertThat(Ran.of("merge", folder + "/1", folder + "/2", "--out", folder + "/merged")
                        .code())
                .isZero();
        Path whole = SweepRun.of(folder, DISTANCE).out();
        for (String file : List.of(
                "charts/curve.png",
                "charts/overview.png",
                "charts/curve.svg",
                "table.csv",
                "sweep.csv",
                "report.html")) {
            assertThat(folder.resolve("merged").resolve(file))
                    .hasSameBinaryContentAs(whole.resolve(file));
        }
    }

    @Test
    void theTableEndsWithTheFaultAndLeavesARefusedPercentileEmpty() throws IOException {
        SweepRun sweep = SweepRun.of(folder, """
                duration: 30s
                measure: { from: 25s }
                cluster: { system: cassandra, nodes: 3 }
                clients: [{ name: c, workload: { register: { reads: 100% } }, rate: 10/s, consistency: ALL, sees: n1 }]
                faults: [{ at: 1s, crash: n3 }]
                about: latency.read.p50
                """, "--seeds", "1..2");
        List<String> rows = Files.readAllLines(sweep.out().resolve("table.csv"));

        assertThat(rows.getFirst())
                .isEqualTo(
                        "variant,clients,phase,runs,reads,reads_answered_pct,read_p50_ms,read_p99_ms,"
                                + "writes,writes_answered_pct,write_p50_ms,write_p99_ms,stale_reads_pct,"
                                + "staleness_p50_ms,staleness_max_ms,unsent,pending,lost_writes,at_least,fault");
        assertThat(sweep.said())
                .contains("Requests were refused, so there is no median read latency.");
        assertThat(rows.getLast()).matches("base,all,all,2,\\d+,0,,,.*,,");
    }

    @Test
    void eachFaultNamesItsRowOfTheTable() throws IOException {
        SweepRun sweep = SweepRun.of(
                folder,
                ONE_SERVER
                        + "faults: [{ at: 200ms, for: 100ms, pause: n1 }, { at: 500ms, for: 100ms, crash: n1 }]",
                "--seeds",
                "1..2");
        assertThat(Files.readAllLines(sweep.out().resolve("table.csv")))
                .map(row -> row.split(",", -1))
                .map(cells -> cells[2] + " " + cells[cells.length - 1])
                .containsExactly(
                        "phase fault", "before ", "during pause", "during crash", "after ");
    }

    @Test
    void aSiteHasThePageOfAnExperiment() throws IOException {
        Path file = Files.writeString(folder.resolve("e.yaml"), DISTANCE);
        assertThat(Ran.of("site", file.toString(), "--out", folder + "/site").code())
                .isZero();
        assertThat(folder.resolve("site/index.html")).content().contains("experiments/e.html");
        assertThat(folder.resolve("site/experiments/e.html"))
                .content()
                .contains("median read latency", "--set network.latency=500us")
                .contains("<a href=\"../index.html\">Back to the course</a>");
    }

    @Test
    void anExpectationOnAPercentileCountsFailedRequests() throws IOException {
        SweepRun sweep = SweepRun.of(
                folder,
                DISTANCE
                        + "faults: [{ at: 300ms, for: 300ms, crash: n1 }]\nexpect: { latency.read.p99: '< 1s' }",
                "--set",
                "clients.c.timeout=100ms");

        assertThat(sweep.ran().code()).isOne();
        assertThat(sweep.said()).contains("latency.read.p99: < 1s, with every seed: NOT MET");
    }
}

package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.engine.Simulation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Met;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bound on a number is met only if the run measured enough to have refuted it. */
class UnmeasuredBoundsTest {
    /** The client asks at about 0 s, 4 s and 8 s. */
    private static final String RARE_CLIENT = """
            duration: 10s
            cluster: { protocol: raft, nodes: 3 }
            clients: [{ name: c, workload: register, think: 4s }]
            faults: [{ at: 5s, for: 2500ms, partition: [[n1], [n2], [n3]] }]
            """;

    /** The client sends seven reads, of which the slowest takes 27 ms. */
    private static final String FEW_READS = """
            duration: 3s
            cluster: { protocol: quorum, nodes: 3 }
            network: { latency: { lognormal: { median: 2ms, p99: 40ms } } }
            clients: [{ name: c, workload: register, rate: 5/s }]
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            unavailable-for: "< 500ms" | untested |
            unavailable-for: "= 0ms"   | untested |
            unavailable-for: "< 4s"    | met      |
            unavailable-for: "> 1s"    | untested |
            unavailable-for: "> 4s"    | not met  |
            availability: "> 99%"      | untested |
            availability: "> 60%"      | met      |
            availability: "75% ± 5%"   | untested |
            unavailable-for: "< 500ms" | not met  | clients.c.think=50ms
            unavailable-for: "< 500ms" | met      | clients.c.until=4500ms
            unavailable-for: "< 500ms" | met      | clients=[{ name: c, workload: register, from: 8s, rate: 20/s }]
            unavailable-for: "< 500ms" | met      | measure.until=5s
            unavailable-for: "< 500ms" | met      | faults=[{ at: 2s, for: 10ms, pause: c }, { at: 7900ms, for: 10ms, crash: follower }]
            unavailable-for: "< 500ms" | untested | faults=[{ at: 5s, for: 10ms, crash: leader }]
            unavailable-for: "< 500ms" | untested | faults=[{ at: 8500ms, crash: [n1, n2] }]
            unavailable-for: "< 2s"    | untested | faults=[{ at: 5s, for: 1500ms, crash: all }]
            availability: "> 60%"      | untested | faults=[{ at: 1s, for: 1s, crash: leader }, { at: 5s, for: 1s, crash: leader }]
            """)
    void anOutageMayHideBetweenRequests(String expect, String result, String set) throws Exception {
        assertThat(result(RARE_CLIENT, expect, set)).isEqualTo(result);
    }

    /** A reader that is answered throughout says nothing about writes, or about another client. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            untested | clients.other.think=4s
            untested | clients.other.workload.register.reads=100%
            not met  | clients.other.think=100ms
            met      | clients.other.until=4500ms
            """)
    void aBusyReaderHidesNoOtherGap(String result, String set) throws Exception {
        String yaml = """
                duration: 10s
                cluster: { protocol: raft, nodes: 3 }
                clients:
                  - { name: busy, workload: { register: { reads: 100% } }, rate: 50/s, consistency: eventual }
                  - { name: other, workload: { register: { reads: 0% } }, think: 4s }
                faults: [{ at: 5s, for: 2500ms, partition: [[n1], [n2], [n3]] }]
                """;

        assertThat(result(yaml, "unavailable-for: \"< 500ms\"", set)).isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            unavailable-for: "< 500ms"
            availability: "> 90%"
            """)
    void faultsBetweenFrequentRequestsOrAfterTheLastHideNothing(String expect) throws Exception {
        String yaml = """
                duration: 10s
                cluster: { protocol: raft, nodes: 3 }
                clients: [{ name: c, workload: register, rate: 10/s, until: 8s }]
                faults:
                  - { at: 2s, for: 2s, crash: follower }
                  - { at: 5010ms, for: 5ms, pause: leader }
                  - { at: 9s, for: 500ms, crash: follower }
                """;
        assertThat(result(yaml, expect, null)).isEqualTo("met");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            unavailable-for: "< 1s" | untested | faults.1.at=3s
            availability: "> 99%"   | untested | faults.1.at=3s
            availability: "> 99%"   | met      | faults.1.at=1100ms
            unavailable-for: "< 1s" | untested | faults.1.at=1100ms
            unavailable-for: "< 1s" | met      | faults.1.at=7s
            """)
    void aScriptObservesOnlyItsSteps(String expect, String result, String set) throws Exception {
        String yaml = """
                duration: 10s
                cluster: { protocol: raft, nodes: 3 }
                clients: [{ name: a }, { name: b }]
                script:
                  - { at: 1s, client: a, write: { x: 1 } }
                  - { at: 6s, client: b, read: x }
                faults: [{ at: 3s, for: 500ms, partition: [[n1], [n2], [n3]] }]
                """;
        assertThat(result(yaml, expect, set)).isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            latency.read.p99: "< 40ms"          | untested |
            latency.read.p99@c: "< 40ms"        | untested |
            latency.write.answered.p99: "< 1s"  | untested |
            latency.read.p99: "27ms ± 10%"      | untested |
            staleness.p99: "< 1s"               | untested |
            latency.read.p99: "< 20ms"          | not met  |
            latency.read.p99: "> 20ms"          | met      |
            latency.read.p99: "> 40ms"          | untested |
            latency.read.p99: "< 40ms"          | untested | clients.c.workload={ register: { reads: 0% } }
            latency.read.max: "< 40ms"          | met      |
            latency.read.p50: "< 40ms"          | met      |
            latency.read.p99: "< 1s"            | met      | clients.c.rate=100/s
            latency.read.p999: "< 1s"           | untested | clients.c.rate=100/s
            latency.read.p999: "< 1s"           | met      | clients.c.rate=800/s
            """)
    void aPercentileNeedsItsSamples(String expect, String result, String set) throws Exception {
        assertThat(result(FEW_READS, expect, set)).isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource({"99, untested", "100, met"})
    void aHundredRequestsAreEnough(int reads, String result) throws Exception {
        StringBuilder yaml = new StringBuilder("""
                duration: 3s
                cluster: { protocol: quorum, nodes: 3 }
                clients: [{ name: c }]
                script:
                """);
        for (int i = 1; i <= reads; i++) {
            yaml.append("  - { at: " + 10 * i + "ms, client: c, read: x }\n");
        }
        assertThat(result(yaml.toString(), "latency.read.p99: \"< 1s\"", null)).isEqualTo(result);
    }

    @Test
    void allCommandsNameAnUnobservedFault() throws IOException {
        assertUntestedEverywhere(
                RARE_CLIENT + "expect: { unavailable-for: \"< 500ms\" }\n",
                "no client asked for 3 s from 5.000 s");
    }

    @Test
    void allCommandsNameTooFewRequests() throws IOException {
        assertUntestedEverywhere(
                FEW_READS + "expect: { latency.read.p99: \"< 1s\" }\n",
                "latency.read.p99 needs 100 reads, but the run has only 7");
    }

    @Test
    void allCommandsLeaveOpenWhatMoreRequestsMightHaveShown() throws IOException {
        assertUntestedEverywhere(
                FEW_READS + "expect: { latency.read.p99: \"> 1s\" }\n", "needs 100 reads");
    }

    private void assertUntestedEverywhere(String yaml, String reason) throws IOException {
        String file = Files.writeString(folder.resolve("bound.yaml"), yaml).toString();

        Ran run = Ran.of("run", file, "--no-report", "--out", in("run"));
        Ran sweep = Ran.of("sweep", file, "--seeds", "1..2", "--out", in("sweep"));
        Ran.of("export-test", in("run"), "--out", in("tests/one"));
        Ran test = Ran.of("test", in("tests"));

        assertThat(run.unwrapped()).contains(reason, "1 untested");
        assertThat(sweep.unwrapped()).contains("0 of 1 expectations", "untested");
        assertThat(List.of(run.code(), sweep.code(), test.code())).containsOnly(3);
    }

    private String in(String name) {
        return folder.resolve(name).toString();
    }

    private static String result(String yaml, String expect, @Nullable String set)
            throws Exception {
        Scenario scenario = ScenarioLoader.load(
                        new Source("bound.yaml", yaml + "expect: { " + expect + " }\n"),
                        new Overrides(set == null ? List.of() : List.of(set), null, List.of()))
                .scenario();
        Scenario.Variant variant = scenario.variants().getFirst();
        Judged judged = Judgement.inShort(
                new Simulated(variant, Simulation.run(variant.setup(), scenario.seed())));
        Met met = judged.expectations().getFirst();
        if (new Vacuity(judged).idle(met)) {
            assertThat(met.refuted()).isFalse();
            return "untested";
        }
        return met.met() ? "met" : "not met";
    }
}

package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.anachron.Sample;
import dev.anachron.check.Dossier;
import dev.anachron.check.FailureCount;
import dev.anachron.check.Measurement;
import dev.anachron.check.Measures;
import dev.anachron.library.Library;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Experiments in which some settings collapse, and others whose values follow from a formula. */
@Tag("long")
class FailingSettingsTest {
    @TempDir
    private Path folder;

    private static String yaml(String name) throws Exception {
        Path file = Path.of(Experiment.FOLDER, name + ".yaml");
        return Files.exists(file)
                ? Files.readString(file)
                : new Library().find(name).text();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            endless-outage     | 2  | the longest outage was over 3 s & 5s..6s > 3 s 0 > 3 s (c) | false
            unfinished         | 12 | won by nobody & election time was over 1 s (mean of 12 runs) & 70% > 939 ms | false
            unfinished-reads   | 3  | strong, no run measured the & strong 0 % > 200 ms & answered | true
            dead-points        | 2  | on average (mean of 2 runs) & 4 0 % > 300 ms & 5 0 % > 300 ms | true
            split-votes        | 2  | election time was over 8 s            | false
            metastable         | 4  | nodes were overloaded in 1 of 4 runs. 81 % & 40/s in 4 of 4 runs | false
            mean-of-maxima     | 3  | At 200ms, reads were stale by up to 221 ms. & 9 % 221 ms | false
            cannot-tell-apart  | 3  | 0ms 0% 4.7 ms none & 3ms 0% 4.7 ms none | false
            stale-by-quorum    | 3  | monotonic-reads linearizable 1 1 NO in 3 of 3 NO in 3 of 3 | false
            quorum-tail        | 3  | p99 read latency                      | false
            timeout-and-outage | 3  | At 40ms..80ms, the longest outage was 199 ms (mean of 3 runs) & from about 4 s, or earlier, to 9 s | false
            messages           | 2  | raft & zab                            | false
            larger-quorums     | 10 | 1 100 % 8.6 ms 34 ms 2 % 18 ms 100 % 13 ms 37 ms & linearizable read-your-writes 1 NO in 7 of 10 & overview.png | false
            sweep-window       | 3  | measured over different times & 8.6 s (c1) | false
            sweep-no-seed      | 30 | Violated: linearizability in 2 of 30 & --seed 14 & % 129 ms | false
            one-seed-no-answer | 30 | The p99 read latency was 454 ms. & 99.9 % 2.2 ms 454 ms | true
            one-seed-overload  | 5  | overloaded & in 1 of 5 runs           | false
            sweep-best         | 2  | stale by up to 3.7 s & curve.png      | true
            split-brain-loss   | 4  | 89 acknowledged writes were lost in 4 runs & semi-sync 2s held linearizability in 4 of 4 | true
            saturated-disk     | 1  | nodes were overloaded & 76 % of the writes were answered | true
            two-crashes        | 2  | 3 0 > 3 s (c2) & 5 1 287 ms (c1)      | true
            one-group          | 1  | clock 1ms 100 % 9.                    | false
            sweep-knee         | 2  | number of nodes                       | false
            dethroned-leader   | 2  | > 300 ms & --variant local            | true
            """)
    @Sample.OneRowIn(3)
    void theAnswerHidesNothing(String name, int seeds, String said, boolean marked)
            throws Exception {
        SweepRun sweep = SweepRun.of(folder, yaml(name), "--seeds", "1.." + seeds, "--details");
        assertThat(sweep.said())
                .contains(said.split(" & "))
                .doesNotContain("Failing", "a knee", "was lowest", "the best");
        assertThat(sweep.ran().out().lines())
                .allMatch(line -> line.length() <= 80 || line.contains(folder.toString()));
        Path curve = sweep.out().resolve("charts/curve.svg");
        assertThat(Files.exists(curve)
                        && Files.readString(curve).contains(">some requests got no result<"))
                .isEqualTo(marked);
    }

    @Test
    void aLowerBoundMeetsNoUpperBoundAndIsStored() throws Exception {
        SweepRun sweep = SweepRun.of(
                folder,
                yaml("endless-outage") + "expect: { unavailable-for: '< 60s' }",
                "--seeds",
                "1..1");
        assertThat(sweep.said()).contains("2 of 5 settings met");
        assertThat(sweep.summary()
                        .at("/cells/4/measures/unavailable-for/atLeast")
                        .asInt())
                .isOne();
        assertThat(Files.readAllLines(sweep.out().resolve("sweep.csv")))
                .filteredOn(row -> row.contains("unavailable-for"))
                .hasSize(1 + 3);
    }

    @Test
    void aBacklogAtTheEndCountsAsUnanswered() throws Exception {
        Dossier run = Experiment.of("raft-overload", "flush-each").run(1).dossier();
        assertThat(Measures.named("latency.write.p99").orElseThrow().measure(run))
                .isInfinite();
        Measurement p99 =
                Measures.named("latency.write.answered.p99").orElseThrow().measurement(run);
        assertThat(p99.atLeast()).isTrue();
        assertThat(p99.failures()).isEqualTo(new FailureCount("write", 350, 776));
    }

    @Test
    void requestsThatAreMerelyUnderWaySpoilNothing() throws Exception {
        Dossier run = Experiment.ofText("""
                duration: 2s
                cluster: { protocol: gossip, nodes: 1 }
                network: { latency: 200ms }
                clients: [{ name: c, workload: register, rate: 200/s, arrivals: open }]
                """).run(1).dossier();
        assertThat(Measures.ALL)
                .extracting(one -> one.measurement(run))
                .noneMatch(one -> one.atLeast() || one.failures().failed() > 0);
    }

    /**
     * Zipf: the sum of p(1 - e^(-wpL)) over the keys. Commit wait: 1 + max(8.66, 2ε). Closed users:
     * mean value analysis. Reads under writes: 1 + 5ρ/(1 - ρ). Loss: binomial. PBFT: 2N² - N + 1.
     * Levels: round trips.
     */
    @ParameterizedTest(name = "{0} {1} {2}")
    @CsvSource(delimiter = '|', textBlock = """
            zipf             | base     | clients.c.workload.register.reads=50% clients.c.workload.register.skew= | 0 0.99 2 | stale-share | 3.68 17.4 64.2 | 15
            zipf             | base     | clients.c.workload.register.reads=95% clients.c.workload.register.skew= | 0 0.99 2 | stale-share | 0.37 2.16 13.7 | 25
            commit-wait      | base     | cluster.settings.commit-wait=true cluster.clocks.all.uncertainty= | 0ms 4ms 7ms 20ms 100ms | latency.write.p50 | 9.66 9.66 15 41 201 | 1
            closed-users     | base     | clients.c.count=              | 1 2 4 8 16 32 | throughput        | 16.7 32.4 60.2 93 100 100 | 5
            read-under-write | base     | duration=60s clients.w.rate=  | 1/s 20/s 50/s 70/s | latency.read.mean | 1.05 2.25 6 12.7 | 10
            loss-quorum      | base     | faults.1.loss.share=20% clients.c.consistency= | one quorum all | ok-fraction | 0.992 0.896 0.512 | 6
            messages         | base     | cluster.protocol=pbft cluster.nodes= | 4 7 10 | messages-per-operation | 29 92 191 | 3
            five-levels      | strong   | network.latency=              | 500us | latency.read.mean | 180 | 2
            five-levels      | quorum   | network.latency=              | 500us | latency.read.mean | 81  | 2
            five-levels      | eventual | network.latency=              | 500us | latency.read.mean | 1   | 3
            """)
    void aMeanAgreesWithItsFormula(
            String name,
            String variant,
            String sets,
            String values,
            String measure,
            String right,
            double percent)
            throws Exception {
        Iterator<String> expected = List.of(right.split(" ")).iterator();
        for (String value : List.of(values.split(" "))) {
            Experiment experiment = Experiment.of(name, variant, (sets + value).split(" "));
            assertThat(IntStream.rangeClosed(1, 4)
                            .mapToDouble(seed -> experiment.run(seed).of(measure))
                            .average()
                            .orElseThrow())
                    .as(value)
                    .isCloseTo(Double.parseDouble(expected.next()), withinPercentage(percent));
        }
    }

    @Test
    void aLeaseIsSafeWithinItsBound() throws Exception {
        for (String bound : List.of("0%", "20%")) {
            Experiment lease = Experiment.of(
                    "lease-drift",
                    "base",
                    "faults.1.clock.drift=-20%",
                    "cluster.settings.clock-drift-bound=" + bound);
            assertThat(IntStream.rangeClosed(1, 8)
                            .anyMatch(seed -> lease.run(seed).of("stale-reads") > 0))
                    .isEqualTo(bound.equals("0%"));
        }
    }

    @Test
    void abortsFollowTheWindow() throws Exception {
        double[] aborts = new double[3];
        List<String> windows = List.of("{ until: 2s }", "{ from: 2s }", "{ from: 0s }");
        for (int i = 0; i < aborts.length; i++) {
            aborts[i] = Experiment.of(
                            "aborts",
                            "base",
                            "measure=" + windows.get(i),
                            "clients.c.workload.bank.accounts=2",
                            "cluster.settings.isolation=snapshot-isolation")
                    .measure("aborts");
        }
        assertThat(aborts[0] + aborts[1]).isPositive().isEqualTo(aborts[2]);
    }

    /** Three followers get and answer a heartbeat every 50 ms, and a write takes 2N messages. */
    @Test
    void messagesFollowTheWindow() throws Exception {
        Experiment.Numbers run = Experiment.of(
                        "messages", "base", "cluster.protocol=raft", "cluster.nodes=4")
                .run(1);
        assertThat(run.of("messages-per-operation"))
                .isCloseTo(8 + 120 / run.of("throughput"), withinPercentage(3));
    }
}

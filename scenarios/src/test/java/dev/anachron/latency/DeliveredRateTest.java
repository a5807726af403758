package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.history.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A client sends its rate however slow the store is, unless it has a reason to wait for each
 * answer.
 */
class DeliveredRateTest {

    @TempDir
    private Path folder;

    @Test
    void anOverloadedDiskMissesItsExpectations() throws IOException {
        String yaml = """
                duration: 2s
                cluster: { protocol: primary-backup, nodes: 1, disk: { write: 10ms } }
                clients: [{ name: c, workload: { register: { reads: 0%% } }, %s }]
                expect: { latency.write.p99: "< 100ms", availability: ">= 99%%" }
                """;

        Ran overloaded = run(yaml.formatted("rate: 300/s"));
        assertThat(overloaded.code()).isOne();
        assertThat(overloaded.unwrapped())
                .contains("0 of 2 expectations", "the queue kept growing")
                .doesNotContain("Not sent");
        assertThat(run(yaml.formatted("rate: 60/s")).code()).isZero();
        assertThat(run(yaml.formatted("rate: 300/s, arrivals: closed")).unwrapped())
                .contains("2 of 2 expectations")
                .containsPattern(
                        "Not sent: 7\\d % of the scheduled requests, because clients waited for replies\\.");
    }

    /** A connection whose request has timed out carries the next one, which is no retry. */
    @Test
    void anOverloadIsNotBlamedOnRetriesThatNobodySent() throws IOException {
        assertThat(run("""
                        duration: 5s
                        cluster: { protocol: primary-backup, nodes: 1, handler-times: { Request: 10ms } }
                        clients: [{ name: c, workload: register, rate: 200/s, timeout: 200ms }]
                        """).unwrapped())
                .contains("n1 could not keep up")
                .doesNotContain("retries", "asked again");
    }

    @Test
    void aboutHalfOfTheRequestsSucceedIfTheServerIsCutOffForHalfOfTheRun() throws Exception {
        assertThat(Experiment.ofText("""
                        duration: 8s
                        cluster: { protocol: primary-backup, nodes: 1 }
                        clients: [{ name: c, workload: register, rate: 100/s, timeout: 200ms }]
                        faults: [{ at: 2s, for: 4s, partition: [[n1], [c]] }]
                        """).measure("ok-fraction")).isBetween(0.45, 0.57);
    }

    /**
     * A write takes the disk 4 ms, and a queue with constant service adds 4 ms × load / (2 − 2 ×
     * load).
     */
    @Test
    void latencyRisesWithTheRate() throws IOException {
        double[] millis = SweepRun.of(
                        folder, """
                duration: 5s
                cluster: { protocol: primary-backup, nodes: 1, disk: { write: 4ms } }
                network: { latency: 500us }
                clients: [{ name: c, workload: { register: { reads: 0% } }, rate: 25/s }]
                about: latency.write.mean
                """, "--seeds", "1..1", "--set", "clients.c.rate=25/s,125/s,200/s")
                .column("latency.write.mean (ms)");

        assertThat(millis).hasSize(3);
        assertThat(millis[0]).isBetween(5.0, 5.5);
        assertThat(millis[1]).isBetween(6.3, 7.7);
        assertThat(millis[2]).isBetween(10.0, 17.0);
    }

    @Test
    void aFarClientDeliversItsWholeRate() throws Exception {
        Experiment.Numbers run = far("workload: register, rate: 100/s");

        assertThat(run.of("throughput")).isBetween(88.0, 110.0);
        assertThat(run.of("requests.skipped")).isZero();
        assertThat(run.of("latency.write.p99")).isBetween(100.0, 110.0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "workload: register, rate: 100/s, arrivals: closed",
                "workload: register, rate: 100/s, waits: false",
                "workload: register, think: 1ms",
                "workload: register",
                "workload: cart, rate: 100/s",
                "workload: username, rate: 100/s"
            })
    void theseClientsSendOneRequestAtATime(String client) throws Exception {
        assertThat(far(client).dossier().history().operations())
                .hasSizeGreaterThan(10)
                .extracting(Operation::client)
                .allMatch(connection -> connection.name().equals("c"));
    }

    private static Experiment.Numbers far(String client) throws Exception {
        return Experiment.ofText("""
            duration: 5s
            cluster: { protocol: raft, nodes: 1 }
            network: { latency: 50ms }
            clients: [{ name: c, %s }]
            """.formatted(client)).run(1);
    }

    private Ran run(String yaml) throws IOException {
        Path file = Files.writeString(folder.resolve("rate.yaml"), yaml);
        return Ran.of(
                "run",
                file.toString(),
                "--no-report",
                "--out",
                folder.resolve("out").toString());
    }
}

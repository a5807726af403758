package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Serial reads of the quorum store do not hold up each other, and are still settled. */
class SerialReadsTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            protocol: quorum, nodes: 3  | 1ms  | count: 3, rate: 20/s, consistency: serial  | 20 | rate: 1/s
            protocol: quorum, nodes: 5  | 1ms  | count: 5, rate: 100/s, consistency: serial | 2  | rate: 1/s
            protocol: quorum, nodes: 3  | 1ms  | count: 6, think: 1ms, consistency: serial  | 1  | rate: 1/s
            protocol: quorum, nodes: 5  | 40ms | count: 5, rate: 20/s, consistency: serial  | 3  | rate: 50/s
            protocol: quorum, nodes: 3  | 1ms  | count: 3, rate: 20/s, consistency: serial  | 3  | rate: 2/s, consistency: serial
            system: cassandra, nodes: 3 | 1ms  | count: 3, rate: 50/s, consistency: SERIAL  | 3  | rate: 1/s
            """)
    void readersOfAHealthyStoreDoNotTimeOut(
            String cluster, String latency, String readers, int seeds, String writer)
            throws Exception {
        assertMet(seeds, """
                duration: 6s
                cluster: { %s }
                network: { latency: %s }
                clients:
                  - { name: r, workload: { register: { reads: 100%% } }, %s }
                  - { name: w, workload: { register: { reads: 0%% } }, %s }
                expect: { requests.timed-out: "= 0", latency.read.max: "< 1s" }
                """.formatted(cluster, latency, readers, writer));
    }

    /**
     * Only n1 has accepted bob's write. Some readers' rounds find it, while other readers peek at
     * n2 and n3.
     */
    @Test
    void rivalReadersDoNotLetAWriteAppearLate() throws Exception {
        assertMet(40, """
                duration: 1500ms
                cluster: { protocol: quorum, nodes: 3 }
                network: { latency: { uniform: 1ms..20ms } }
                clients:
                  - { name: bob, sees: n1, timeout: 300ms }
                  - { name: r, count: 6, from: 600ms, workload: { register: { reads: 100% } }, think: 1ms, consistency: serial }
                script: [{ at: 100ms, client: bob, put-if-absent: { x: 7 } }]
                faults: [{ at: 0s, for: 500ms, loss: { from: n1, type: Accept, share: 100% } }]
                expect: { linearizable: holds, belated-writes: "= 0" }
                """);
    }

    private void assertMet(int seeds, String yaml) throws Exception {
        Path file = Files.writeString(folder.resolve("s.yaml"), yaml);
        Ran ran = Ran.of(
                "sweep",
                file.toString(),
                "--seeds",
                "1.." + seeds,
                "--out",
                folder.resolve("out").toString());
        assertThat(ran.code()).as(ran.err() + ran.out()).isZero();
    }
}

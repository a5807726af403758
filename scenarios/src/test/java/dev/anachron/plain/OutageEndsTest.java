package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Brief;
import dev.anachron.check.Dossier;
import dev.anachron.check.measure.Availability;
import dev.anachron.check.measure.Outage;
import dev.anachron.check.measure.Outages;
import dev.anachron.check.measure.UnavailableFor;
import dev.anachron.cli.Ran;
import dev.anachron.engine.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

/** An outage lasts as long as its requests show that the store did not serve. */
@Tag("long")
class OutageEndsTest {
    private static final String DEAD_KEYS = """
            duration: 12s
            cluster: { protocol: quorum, %s }
            clients: [{ name: shop, workload: { register: { keys: 200 } }, rate: 40/s, %s }]
            faults: [%s]
            """;

    private static Dossier run(Case variant, long seed) {
        Run run = variant.run(seed);
        return new Dossier(run.history(), run.trace());
    }

    private static double outageMillis(Dossier run) {
        return new UnavailableFor().measure(run);
    }

    private static String suffix(Dossier run) {
        return Outages.longest(run).map(Outage::suffix).orElse("").strip();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        late writes      | rate: 10/s                   | { at: 2s, for: 1s, crash: [n2, n3] }                                        | 1600
        failed writes    | rate: 10/s, timeout: 300ms   | { at: 2s, for: 1s, crash: [n2, n3] }                                        | 1600
        two faults       | rate: 10/s                   | { at: 2s, for: 600ms, pause: [n2, n3] }, { at: 6s, for: 600ms, pause: [n2, n3] } | 1200
        close to the end | rate: 10/s                   | { at: 8500ms, for: 600ms, pause: [n2, n3] }                                 | 1200
        """)
    void rareWritesLeaveEventualReadsTheMoreAvailable(
            String what, String pace, String faults, double mostMillis) throws Exception {
        List<Case> variants = Case.all("""
                duration: 10s
                cluster: { protocol: raft, nodes: 3, settings: { preferred: 1 } }
                clients: [{ name: u, workload: { register: { reads: 90%% } }, %s, consistency: { reads: strong } }]
                faults: [%s]
                base: strong
                variants:
                  eventual: { clients.u.consistency: { reads: eventual } }
                """.formatted(pace, faults));
        for (long seed = 1; seed <= 40; seed++) {
            Dossier strong = run(variants.get(0), seed);
            Dossier eventual = run(variants.get(1), seed);
            // A strong read makes the leader reach its followers up to a heartbeat sooner, which is
            // 0.5 % of the run.
            assertThat(new Availability().measure(eventual))
                    .as("seed %d", seed)
                    .isGreaterThan(new Availability().measure(strong) - 0.005);
            assertThat(outageMillis(eventual))
                    .as("seed %d", seed)
                    .isLessThan(Math.min(mostMillis, outageMillis(strong) + 50));
        }
    }

    @Brief(rows = 2)
    @ParameterizedTest
    @CsvSource({"open", "closed"})
    void rareWritesThatNeverSucceedAgainAreOutUntilTheEnd(String arrivals) throws Exception {
        Dossier run = run(Case.all("""
                duration: 20s
                cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 3 } }
                clients: [{ name: u, workload: { register: { reads: 95%% } }, rate: 10/s, timeout: 300ms, arrivals: %s }]
                faults: [{ at: 2s, crash: n3 }]
                """.formatted(arrivals)).get(0), 1);
        assertThat(Outages.longest(run).orElseThrow().time().toNanos()).isEqualTo(run.endNanos());
        assertThat(outageMillis(run)).isBetween(12_000.0, 18_000.0);
        assertThat(suffix(run)).isEqualTo("(writes)");
    }

    /** The first write waits from 2.679 s to 3.411 s, and a read is answered on time at 3.129 s. */
    @Test
    void oneReadDoesNotEndAnOutageWhileWritesWait() throws Exception {
        Dossier run = run(Case.all("""
                duration: 5s
                cluster: { protocol: raft, nodes: 3, settings: { reads: lease } }
                network: { latency: 5ms..20ms }
                clients:
                  - { name: ann, workload: { register: { keys: 3 } }, rate: 30/s, consistency: { reads: session } }
                  - { name: ben, workload: { register: { keys: 3 } }, rate: 20/s }
                faults: [{ at: 2500ms, for: 700ms, partition: [[leader, ann], [others, ben]] }]
                """).get(0), 63);
        assertThat(outageMillis(run)).isBetween(680.0, 740.0);
        assertThat(suffix(run)).isEqualTo("(writes)");
    }

    /**
     * A request that was lost just before a partition heals still waits for its timeout of a
     * second.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        the only replica     | nodes: 6, settings: { replicas: 1 } | arrivals: open                   | { at: 2s, crash: n4 }                              | 9000 | 10000 | (some keys)
        a closed client      | nodes: 6, settings: { replicas: 1 } | arrivals: closed, timeout: 200ms | { at: 2s, crash: n4 }                              | 9000 | 10000 | (some keys)
        two of three         | nodes: 7, settings: { replicas: 3 } | arrivals: open                   | { at: 2s, crash: [n4, n5] }                        | 9000 | 10000 | (some keys)
        cut off for a while  | nodes: 6, settings: { replicas: 1 } | arrivals: open                   | { at: 2s, for: 4s, partition: [[n4], [others, shop]] } | 3300 | 5000  |
        a patient client     | nodes: 6, settings: { replicas: 1 } | timeout: 8s                      | { at: 2s, for: 4s, pause: n4 }                     | 3300 | 4400  | (some keys)
        only their writes    | nodes: 6, settings: { replicas: 2, read-quorum: 1, write-quorum: 2 } | arrivals: open | { at: 2s, crash: n4 }               | 9000 | 10000 | (writes to some keys)
        all keys             | nodes: 6, settings: { replicas: 1 } | arrivals: open                   | { at: 2s, for: 3s, partition: [[shop], [all]] }    | 2800 | 3300  | ''
        a quorum is left     | nodes: 6, settings: { replicas: 3 } | arrivals: open                   | { at: 2s, crash: n4 }                              | 0    | 0     | ''
        losses by chance     | nodes: 40, settings: { replicas: 1 } | arrivals: open                  | { at: 2s, loss: { share: 10% } }                   | 1    | 1200  |
        """)
    void keysWithoutTheirReplicasCountLikeAShard(
            String what,
            String cluster,
            String client,
            String fault,
            double least,
            double most,
            String kind)
            throws Exception {
        for (long seed = 1; seed <= 3; seed++) {
            Dossier run =
                    run(Case.all(DEAD_KEYS.formatted(cluster, client, fault)).get(0), seed);
            assertThat(outageMillis(run)).as("seed %d", seed).isBetween(least, most);
            if (kind != null) {
                assertThat(suffix(run)).as("seed %d", seed).isEqualTo(kind);
            }
        }
    }

    @Test
    void keysThatWorkWithoutOneReplicaHaveNoOutageOfTheirOwn() throws Exception {
        Dossier run = run(Case.all("""
                duration: 5s
                cluster: { protocol: quorum, nodes: 6, settings: { replicas: 3 } }
                clients: [{ name: c, workload: { register: { keys: 20 } }, rate: 50/s }]
                faults: [{ at: 2s, for: 2s, pause: n2 }, { at: 1s, loss: { share: 2% } }]
                """).get(0), 3);
        assertThat(outageMillis(run)).isLessThan(500);
    }

    @Test
    void storyTableAndResultNameTheKeys(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("case.yaml"),
                DEAD_KEYS.formatted(
                        "nodes: 6, settings: { replicas: 1 }",
                        "arrivals: open",
                        "{ at: 2s, crash: n4 }"));
        Path out = folder.resolve("out");
        assertThat(Ran.of("run", file.toString(), "--out", out.toString()).unwrapped())
                .contains(
                        "So shop got no answer on the keys of n4 for 9.7 s, until the run ended.",
                        "longest outage > 9.7 s (requests to some keys of shop)");
        assertThat(out.resolve("report.html"))
                .content()
                .contains("outage of requests to some keys for 9.7 s");
        assertThat(new ObjectMapper()
                        .readTree(out.resolve("result.json"))
                        .at("/variants/0/longestOutage/replicas"))
                .hasToString("[\"n4\"]");
    }
}

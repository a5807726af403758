package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.cli.Ran;
import dev.anachron.load.stored.StoredScenario;
import dev.anachron.network.Topology;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A scenario does what its author meant, or is refused with the line and the remedy. */
class AsMeantTest {
    private static final String SCENARIO = """
            duration: 10s
            cluster: { %s }
            network: { %s }
            clients: [{ name: c, workload: register, rate: 5/s, %s }]
            %s
            """;

    @TempDir
    private Path folder;

    private Ran run(String yaml) throws Exception {
        Files.writeString(folder.resolve("pings.csv"), "seq,rtt\n1,80\n2,80\n");
        Path file = Files.writeString(folder.resolve("s.yaml"), yaml);
        return Ran.of(
                "run",
                file.toString(),
                "--no-report",
                "--out",
                folder.resolve("out").toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            protocol: raft, nodes: 3           | latency: 160ms | routing: nearest | expect: { requests.timed-out: "= 0", elections: "= 1" }
            protocol: paxos, nodes: 3          | latency: 160ms | routing: nearest | expect: { requests.timed-out: "= 0", elections: "= 1" }
            protocol: zab, nodes: 3            | latency: 300ms | routing: nearest | expect: { requests.timed-out: "= 0", elections: "= 1" }
            protocol: pbft, nodes: 4           | latency: 95ms  | routing: nearest | expect: { requests.timed-out: "= 0", elections: "= 1" }
            protocol: primary-backup, nodes: 3 | latency: 300ms | routing: nearest | expect: { requests.timed-out: "= 0", elections: "= 1" }
            protocol: quorum, nodes: 3         | latency: 600ms | routing: nearest | expect: { requests.timed-out: "= 0" }
            protocol: quorum, nodes: 3         | latency: 1ms   | consistency: one, sees: n1 | faults: [{ at: 0s, crash: [n2, n3] }];expect: { requests.timed-out: "= 0" }
            protocol: quorum, nodes: 3         | latency: 1ms   | consistency: all, sees: n1 | faults: [{ at: 1s, crash: n3 }];expect: { latency.write.p50@c: "> 500ms" }
            protocol: raft, nodes: 5, settings: { preferred: 1, preferred-starts: true } | latency: 1ms | routing: roaming | faults: [{ at: 1s, pause: n5 }];expect: { latency.read.p50: "< 10ms" }
            protocol: primary-backup, nodes: 3 | latency: 1ms   | routing: sticky, sees: [n2, n1] | expect: { requests.timed-out: "= 0" }
            protocol: primary-backup, nodes: 1 | latency: { empirical: { file: pings.csv, unit: ms, column: rtt, round-trips: true } }  | routing: nearest | expect: { latency.read.p50: "< 81ms" }
            protocol: primary-backup, nodes: 1 | latency: { empirical: { file: pings.csv, unit: ms, column: rtt, round-trips: false } } | routing: nearest | expect: { latency.read.p50: "> 159ms" }
            protocol: raft, nodes: 1, disk: { write: { empirical: { file: pings.csv, unit: us, column: rtt } } } | latency: 1ms | routing: nearest | expect: { requests.timed-out: "= 0" }
            protocol: raft, nodes: 2           | regions: { us: [n1], eu: [n2] }, remote: 40ms, clients: 5ms | routing: nearest | expect: { requests.timed-out: "= 0" }
            protocol: quorum, nodes: 2         | regions: { us: [n1], eu: [n2] }, remote: 40ms, links: { c-n1: 5ms } | sees: n1 | expect: { requests.timed-out: "= 0" }
            protocol: quorum, nodes: 3         | regions: { us: [n1, c], eu: [n2] }, remote: 40ms, links: { n3-n1: 9ms, n3-n2: 9ms } | sees: n1 | expect: { requests.timed-out: "= 0" }
            system: redis, nodes: 4, settings: { watchers: 3 } | latency: 1ms | routing: nearest | expect: { requests.timed-out: "= 0" }
            """)
    void itRunsAsMeant(String cluster, String network, String client, String rest)
            throws Exception {
        Ran ran = run(SCENARIO.formatted(cluster, network, client, rest.replace(';', '\n')));
        assertThat(ran.code()).as(ran.err() + ran.out()).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            protocol: raft, nodes: 3 | regions: { us: [n1, c], eu: [n2] }, between: { us-eu: 40ms } | seed: 1 | 3 | n3 is in no region
            protocol: raft, nodes: 3 | regions: { us: [n1], eu: [n2, n3] }, remote: 40ms | seed: 1 | 3 | c is in no region
            protocol: raft, nodes: 3 | regions: { us: [n1, c], eu: [n2] }, between: { us-eu: 40ms }, links: { n3-n2: 30ms } | seed: 1 | 3 | n3 is in no region, so a message from n1 to n3 would take only 1 ms
            protocol: raft, nodes: 3 | regions: { us: [n1, c], eu: [n2] }, between: { us-eu: 40ms }, links: { n3-n2: 30ms, n3-n1: 30ms } | seed: 1 | 3 | from c to n3
            protocol: raft, nodes: 3 | regions: { us: [n1], eu: [n2, n3] }, remote: 40ms, links: { c-n1: 5ms } | seed: 1 | 3 | from c to n2
            protocol: raft, nodes: 2 | regions: { us: [n1], eu: [n2] }, remote: 40ms, links: { c-n1: 5ms, c->n2: 5ms } | seed: 1 | 3 | from n2 to c
            protocol: raft, nodes: 3 | latency: 1ms | faults: [{ at: 1s, for: 4s, every: 1s, crash: [n2, n3] }] | 5 | expected no 'every'
            system: redis, nodes: 4  | latency: 1ms | seed: 1 | 2 | expected 5 for one replica
            system: redis, nodes: 8, shards: 2 | latency: 1ms | seed: 1 | 2 | expected 5 for one replica
            protocol: raft, nodes: 3 | latency: { empirical: { file: pings.csv, unit: ms, column: rtt } } | seed: 1 | 3 | round-trips: true
            """)
    void itIsRefused(String cluster, String network, String rest, int line, String remedy)
            throws Exception {
        Ran ran = run(SCENARIO.formatted(cluster, network, "routing: nearest", rest));
        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err()).contains("s.yaml:" + line + ":", remedy);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            protocol: raft | 40ms | 150 | 300
            protocol: raft | 200ms | 600 | 1200
            protocol: raft, settings: { election-timeout: 150ms..300ms } | 200ms | 150 | 300
            system: etcd | 900ms | 1000 | 2000
            """)
    void onlyAShortDefaultGrows(String cluster, String latency, long lowMillis, long highMillis)
            throws Exception {
        Setup setup = setups(new Source(
                        "s.yaml",
                        SCENARIO.formatted(
                                cluster + ", nodes: 3", "latency: " + latency, "think: null", "")))
                .get(0);
        assertThat(setup.cluster().settings().range("election-timeout"))
                .isEqualTo(new Settings.Range(lowMillis * 1_000_000, highMillis * 1_000_000));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes: 4                            | regions: { eu: [n1, n2, n3, c], au: [n4] }, between: { eu-au: 150ms }         | 450 | 4500
            nodes: 4, settings: { learners: 1 } | regions: { eu: [n1, n2, n3, c], au: [n4] }, between: { eu-au: 150ms }         | 150 | 1000
            nodes: 6, shards: 2                 | regions: { eu: [n1, n2, n3, c], au: [n4, n5, n6] }, between: { eu-au: 150ms } | 150 | 1000
            nodes: 6, shards: 2                 | regions: { eu: [n1, n2, n4, c], au: [n3, n5, n6] }, between: { eu-au: 150ms } | 450 | 4500
            nodes: 3                            | types: { InstallSnapshot: 2s }                                    | 150 | 1000
            nodes: 3                            | types: { AppendEntries: 150ms }                                   | 450 | 4500
            """)
    void aTimeoutGrowsOnlyWithTheMessagesThatItWaitsFor(
            String cluster, String network, long electionMillis, long clientMillis)
            throws Exception {
        Setup setup = setups(new Source(
                        "s.yaml",
                        SCENARIO.formatted(
                                "protocol: raft, " + cluster, network, "think: null", "")))
                .get(0);
        assertThat(setup.cluster().settings().range("election-timeout").lowNanos())
                .isEqualTo(electionMillis * 1_000_000);
        assertThat(setup.clients().get(0).settings().timeoutNanos())
                .isEqualTo(clientMillis * 1_000_000);
    }

    /** A run may end while a change is still within its deadline, and is then undecided. */
    @ParameterizedTest
    @ValueSource(ints = {3, 4, 6, 7})
    void distantRivalsDoNotViolateTermination(int seed) throws Exception {
        Ran ran = run("""
                seed: %d
                duration: 8s
                cluster: { protocol: paxos, nodes: 3, settings: { proposers: all } }
                network: { latency: 150ms }
                clients: [{ name: c, count: 2, workload: register }]
                expect: { termination: holds }
                """.formatted(seed));
        assertThat(ran.code()).as(ran.out()).isIn(0, 3);
    }

    @Test
    void aStoredScenarioKeepsItsLevelsButGetsTodaysTimeouts() throws Exception {
        Source today = StoredScenario.of(
                new Source(
                        "s.yaml",
                        SCENARIO.formatted(
                                "protocol: raft, nodes: 3",
                                "latency: 300ms",
                                "consistency: eventual",
                                """
                variants:
                  paxos: { cluster.protocol: paxos, clients.c.consistency: strong }
                  quorum: { cluster.protocol: quorum, clients.c.consistency: all }
                  redis: { cluster: { system: redis, nodes: 4 }, clients.c.consistency: master }
                """)),
                3);
        List<Setup> setups = setups(new Source("s.yaml", today.text()));
        Settings.Range grown = new Settings.Range(900_000_000, 1_800_000_000);
        assertThat(setups.get(0).cluster().settings().range("election-timeout")).isEqualTo(grown);
        assertThat(setups.get(1).cluster().settings().range("timeout")).isEqualTo(grown);
        assertThat(setups.get(0).clients().get(0).settings().timeoutNanos())
                .isEqualTo(9_000_000_000L);
        assertThat(setups)
                .map(setup -> setup.clients().get(0).settings())
                .hasSize(4)
                .allSatisfy(
                        client -> assertThat(client.levels().writes().text()).isEqualTo("strong"));
    }

    @Test
    void aStoredSweepKeepsItsLevelsForEachValue() {
        Source today = StoredScenario.of(
                new Source(
                        "s.yaml",
                        SCENARIO.formatted(
                                "protocol: quorum, nodes: 3",
                                "latency: 1ms",
                                "routing: nearest",
                                "sweep: { vary: { network.latency: [1ms, 300ms], clients.c.consistency: [one, all] } }")),
                3);
        assertThat(today.text())
                .contains("{ reads: one }", "{ reads: all }")
                .doesNotContain("timeout");
    }

    @Test
    void aStoredScenarioKeepsTheLatenciesThatItLeftOut() throws Exception {
        Source today = StoredScenario.of(
                new Source(
                        "s.yaml",
                        SCENARIO.formatted(
                                "protocol: raft, nodes: 3",
                                "latency: 2ms, regions: { us: [n1, c], eu: [n2] }, between: { us-eu: 40ms }, links: { n3-n2: 30ms, n3-n1: { loss: 1% } }",
                                "routing: nearest",
                                """
                variants:
                  slower: { network.latency: 5ms }
                  placed: { network.regions.eu: [n2, n3] }
                """)),
                4);
        Topology.Link link = new Topology.Link(new NodeId("n1"), new NodeId("n3"));
        assertThat(setups(new Source("s.yaml", today.text())))
                .map(setup -> setup.network().topology().latency(link).typicalNanos() / 1_000_000)
                .containsExactly(2L, 5L, 40L);
    }

    private static List<Setup> setups(Source source) throws InvalidScenarioException {
        return ScenarioLoader.load(source, Overrides.NONE).scenario().variants().stream()
                .map(variant -> variant.setup())
                .toList();
    }
}

package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.cli.Ran;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.load.section.DefaultTimeouts;
import dev.anachron.scenario.Setup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A default timeout grows only with the nodes that it waits for, and never silently. */
class DefaultTimeoutsTest {
    private static final String SCENARIO = """
            duration: 10s
            cluster: { %s }
            network: { %s }
            clients: [{ name: c, workload: register, rate: 10/s, %s }]
            %s
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            protocol: raft, nodes: 5           | links: { n4-n5: 1s }                  | sees: all | 1000 |
            protocol: raft, nodes: 3           | links: { n1-n3: 200ms, n2-n3: 200ms } | sees: all | 5204 | election-timeout 600ms..1200ms
            protocol: raft, nodes: 2           | latency: 1s, links: { n1-n2: 1ms }, clients: 1ms | sees: all | 1000 |
            protocol: raft, nodes: 5, settings: { members: 2 } | links: { n1-n2: 100ms } | sees: all | 2604 | election-timeout 300ms..600ms
            protocol: raft, nodes: 5, settings: { forward: relay } | links: { n4-n5: 1s } | sees: all | 8004 |
            protocol: raft, nodes: 3, settings: { learners: 1 } | links: { n1-n3: 600ms, n2-n3: 600ms } | consistency: { reads: quorum } | 4804 |
            protocol: raft, nodes: 3, settings: { learners: 1 } | links: { n1-n3: 600ms, n2-n3: 600ms } | consistency: eventual | 1000 |
            protocol: raft, nodes: 3, settings: { election-timeout: 1s..2s } | latency: 100ms | sees: all | 1200 | election-timeout 1s..2s
            protocol: paxos, nodes: 5          | links: { n4-n5: 1s }                  | sees: all | 1000 |
            protocol: pbft, nodes: 4           | links: { n3-n4: 1s }                  | sees: all | 1000 |
            protocol: pbft, nodes: 4           | links: { n2-n4: 100ms, n3-n4: 100ms } | sees: all | 1000 | timeout 500ms
            protocol: primary-backup, nodes: 5 | links: { n4-n5: 1s }                  | sees: all | 1000 |
            protocol: primary-backup, nodes: 5, settings: { replication: semi-sync } | links: { n4-n5: 1s } | sees: all | 1000 |
            protocol: primary-backup, nodes: 5, settings: { replication: sync }      | links: { n1-n5: 1s } | sees: all | 8004 |
            protocol: primary-backup, nodes: 3, settings: { failover: alone }        | links: { n1-n3: 1s } | sees: all | 1000 | failover-after 3s..4500ms
            protocol: quorum, nodes: 3         | links: { n1-n3: 600ms }               | sees: n1  | 1000 |
            protocol: quorum, nodes: 3         | links: { n1-n3: 600ms }               | consistency: all | 4804 | replica-timeout 2401ms
            protocol: quorum, nodes: 3, settings: { write-quorum: 3 }   | links: { n1-n3: 600ms } | sees: n1 | 4804 | replica-timeout 2401ms
            protocol: quorum, nodes: 3, settings: { reads-from: drawn } | links: { n1-n3: 600ms } | sees: n1 | 4804 | replica-timeout 2401ms
            protocol: quorum, nodes: 4, settings: { replicas: 2 }       | links: { n1-n3: 600ms } | sees: n1 | 4804 | replica-timeout 2401ms
            protocol: quorum, nodes: 3         | latency: 600ms, clients: 1ms          | consistency: one | 1000 | replica-timeout 2401ms
            protocol: gossip, nodes: 3         | links: { n1-n3: 600ms }               | sees: all | 1000 |
            """)
    void itFitsTheSlowestNodeThatItWaitsFor(
            String cluster, String network, String client, long clientMillis, String grown)
            throws Exception {
        Setup setup = setup(SCENARIO.formatted(cluster, network, client, ""));
        assertThat(grown(setup)).isEqualTo(grown == null ? "" : grown);
        assertThat(setup.clients().getFirst().settings().timeoutNanos())
                .isEqualTo(SimTime.millis(clientMillis));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at: 0s, delay: { by: 99ms }                          | election-timeout 300ms..600ms
            at: 0s, for: 10s, delay: { by: 99ms }                | election-timeout 300ms..600ms
            at: 0s, delay: { by: 198ms, to: n3 }                 | election-timeout 300ms..600ms
            at: 0s, delay: { by: 198ms, from: n3, to: others }   | election-timeout 300ms..600ms
            at: 0s, delay: { by: 99ms, type: AppendEntries }     | election-timeout 300ms..600ms
            at: 0s, delay: { by: 99ms, from: one, to: others }   | election-timeout 300ms..600ms
            at: 0s, delay: { by: 1s, from: n1, to: n3 }          |
            at: 0s, delay: { by: 1s, from: clients }             |
            at: 0s, delay: { by: 1s, type: InstallSnapshot }     |
            at: 0s, delay: { by: 1s, term: 1 }                   |
            at: 0s, for: 9s, delay: { by: 1s }                   |
            at: 1s, delay: { by: 1s }                            |
            """)
    void onlyADelayOfTheWholeRunIsDistance(String fault, String grown) throws Exception {
        Setup setup = setup(SCENARIO.formatted(
                "protocol: raft, nodes: 3",
                "latency: 1ms",
                "sees: all",
                "faults: [{ " + fault + " }]"));
        assertThat(grown(setup)).isEqualTo(grown == null ? "" : grown);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos", "zab", "pbft", "primary-backup", "quorum"})
    void aLastingDelayGivesTheHistoryOfTheSameLatency(String protocol) throws Exception {
        String cluster = "nodes: 4, protocol: " + protocol;
        String delay = "faults: [{ at: 0s, delay: { by: 150ms } }]";
        assertThat(history(SCENARIO.formatted(cluster, "latency: 1ms", "sees: all", delay)))
                .isNotEmpty()
                .isEqualTo(history(SCENARIO.formatted(cluster, "latency: 151ms", "sees: all", "")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            protocol: raft, nodes: 3   | latency: 1ms   | count: 2
            protocol: raft, nodes: 3   | latency: 200ms | count: 2, sees: round-robin
            protocol: raft, nodes: 3, settings: { election-timeout: 3003ms..6006ms } | latency: 1ms | timeout: 12012ms
            protocol: raft, nodes: 3, versions: { new: { settings: { pre-vote: true } } } | latency: 1ms | sees: all
            protocol: paxos, nodes: 3, settings: { proposers: all } | latency: 15ms | sees: all
            protocol: quorum, nodes: 3 | latency: 1ms   | consistency: all
            """)
    void aRerunWithoutALastingDelayHasTheTimeoutsOfAFileWithoutIt(
            String cluster, String network, String client) throws Exception {
        String delay = "faults: [{ at: 0s, delay: { by: 2s, from: n3 } }]";
        Setup delayed = setup(SCENARIO.formatted(cluster, network, client, delay));
        Setup rerun = DefaultTimeouts.refitted(delayed.with(List.of()));
        Setup plain = setup(SCENARIO.formatted(cluster, network, client, ""));
        assertThat(rerun.cluster()).isEqualTo(plain.cluster());
        assertThat(rerun.clients()).isEqualTo(plain.clients());
    }

    @Test
    void aStoryTellsWhatHappensWithoutALastingDelay() throws Exception {
        String yaml = """
                duration: 4s
                cluster: { protocol: raft, nodes: 3 }
                clients: [{ name: c, workload: register }]
                faults: [{ at: 0s, delay: { by: 2s, from: n3 } }]
                expect: { availability: "> 50%" }
                """;
        Path file = Files.writeString(folder.resolve("s.yaml"), yaml);
        String out = folder.resolve("out").toString();
        assertThat(Ran.of("run", file.toString(), "--no-report", "--out", out).out())
                .containsIgnoringWhitespaces("the delay at 0.000 s: clients were served 100 %");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos", "zab"})
    void theFirstRequestsOutlastADistantElection(String protocol) throws Exception {
        Setup setup = setup(SCENARIO.formatted(
                "nodes: 3, protocol: " + protocol, "latency: 151ms", "sees: all", ""));
        for (long seed = 1; seed <= 10; seed++) {
            assertThat(Simulation.run(setup, seed).history().operations())
                    .filteredOn(operation -> operation.invokedNanos() < SimTime.seconds(3))
                    .isNotEmpty()
                    .allMatch(Operation::ok);
        }
    }

    /** Pictures and lessons repeat the beginning of a run. */
    @Test
    void aShortDelayIsNoDistanceInARunThatIsCutShort() throws Exception {
        Setup setup = setup(SCENARIO.formatted(
                "protocol: quorum, nodes: 3",
                "latency: 1ms",
                "sees: all",
                "faults: [{ at: 0s, for: 3s, delay: { by: 20ms, to: n1 } }]"));
        assertThat(Simulation.run(setup.lasting(SimTime.seconds(2)), 1)
                        .history()
                        .operations()
                        .getFirst())
                .isEqualTo(Simulation.run(setup, 1).history().operations().getFirst());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            protocol: raft, nodes: 5 | links: { n4-n5: 1s } | sees: all | faults: [{ at: 5s, crash: leader }];expect: { unavailable-for: "< 500ms" }
            protocol: raft, nodes: 3 | links: { n1-n3: 200ms, n2-n3: 200ms } | sees: all | faults: [{ at: 3s, crash: n1 }];expect: { unavailable-for: "< 5s" }
            protocol: quorum, nodes: 3, settings: { write-quorum: 3, read-quorum: 1 } | links: { n1-n3: 600ms } | sees: n1 | expect: { requests.timed-out: "= 0" }
            protocol: quorum, nodes: 3 | links: { n1-n3: 600ms, n2-n3: 600ms } | sees: n1 | faults: [{ at: 3s, crash: n2 }];expect: { requests.timed-out: "= 0" }
            protocol: primary-backup, nodes: 3 | links: { n1-n3: 600ms } | sees: all | expect: { requests.timed-out: "= 0", elections: "= 1" }
            protocol: primary-backup, nodes: 3, settings: { replication: sync } | links: { n1-n3: 600ms } | sees: all | expect: { requests.timed-out: "= 0", elections: "= 1" }
            protocol: raft, nodes: 4, settings: { learners: 1 } | regions: { eu: [n1, n2, n3], au: [n4, c] }, between: { eu-au: 600ms } | sees: n4, consistency: { reads: quorum } | expect: { latency.read.p50: "< 1300ms" }
            protocol: primary-backup, nodes: 3 | latency: 600ms | sees: [n2, n1] | expect: { requests.timed-out: "= 0" }
            """)
    void theStoreWorksWithThem(String cluster, String network, String client, String rest)
            throws Exception {
        printed(
                SCENARIO.formatted(cluster, network, client, rest.replace(';', '\n')),
                "run",
                "--no-report",
                "--set",
                "clients.c.rate=50/s");
    }

    @Test
    void theHeadingNamesEachValueThatHasGrown() throws Exception {
        String yaml =
                SCENARIO.formatted("protocol: raft, nodes: 3", "latency: 200ms", "sees: all", "");
        assertThat(printed(yaml, "run", "--no-report"))
                .contains("election-timeout grown to 600ms–1200ms", "timeout grown to 6s");
        assertThat(printed(yaml, "run", "--no-report", "--set", "network.latency=1ms"))
                .doesNotContain("timeout");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run --no-report", "run --no-report --details", "sweep --seeds 1..1"})
    void theLegendNamesThemBesideTheirVariant(String command) throws Exception {
        String yaml =
                SCENARIO.formatted("protocol: raft, nodes: 3", "latency: 1ms", "sees: all", """
                variants:
                  far: { network.latency: 200ms }
                  written: { network.latency: 100ms, cluster.settings.election-timeout: 1s..2s, clients.c.timeout: 3s }
                """);
        assertThat(printed(yaml, command.split(" ")))
                .contains("election-timeout grown to 600ms–1200ms", "timeout grown to 6s")
                .doesNotContain("grown to 1s", "grown to 3s");
    }

    @Test
    void theLegendBeginsWithTheChangeOfTheFile() throws Exception {
        String yaml = SCENARIO.formatted(
                "protocol: raft, nodes: 3",
                "latency: 1ms",
                "sees: all",
                "variants: { far: { network.latency: 150ms } }");
        assertThat(printed(yaml, "run", "--no-report"))
                .contains("far latency: 150ms · election-timeout grown to 450ms–900ms"
                        + " · c: timeout grown to 4500ms");
    }

    @Test
    void aSweepOverTheLatencyNamesThemToo() throws Exception {
        String yaml = SCENARIO.formatted(
                "protocol: raft, nodes: 3",
                "latency: 1ms",
                "sees: all",
                "sweep: { vary: { network.latency: [1ms, 100ms, 200ms] } }");
        assertThat(printed(yaml, "sweep", "--seeds", "1..1"))
                .contains("election-timeout grown to 300ms–600ms or 600ms–1200ms (varies)");
    }

    /** The output of a command that succeeds, on one line. */
    private String printed(String yaml, String... command) throws Exception {
        Path file = Files.writeString(folder.resolve("s.yaml"), yaml);
        Ran ran = Ran.of(Stream.concat(
                        Stream.of(command),
                        Stream.of(
                                file.toString(), "--out", folder.resolve("out").toString()))
                .toArray(String[]::new));
        assertThat(ran.code()).as(ran.err() + ran.out()).isZero();
        return ran.out().replaceAll("\\s+", " ");
    }

    private static String grown(Setup setup) {
        return DefaultTimeouts.changed(setup.cluster()).stream()
                .map(setting -> setting.name() + " "
                        + DefaultTimeouts.text(setting, setup.cluster().settings()))
                .collect(Collectors.joining(", "));
    }

    private static List<Operation> history(String yaml) throws InvalidScenarioException {
        return Simulation.run(setup(yaml), 1).history().operations();
    }

    private static Setup setup(String yaml) throws InvalidScenarioException {
        return ScenarioLoader.load(new Source("s.yaml", yaml), Overrides.NONE)
                .scenario()
                .variants()
                .getFirst()
                .setup();
    }
}

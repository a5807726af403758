package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.measure.Deadline;
import dev.anachron.check.requests.ClientDeadline;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Request;
import dev.anachron.spi.Timer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A request may take 150 ms longer than network and disks normally need for its answer. */
@Tag("long")
class AllowanceTest {
    private static final String RAFT = "election-timeout: 2s..3s, preferred-starts: true";

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            protocol: raft, nodes: 3, settings: { RAFT }                                                  | register    | n2, n3
            protocol: raft, nodes: 5, settings: { RAFT, reads: log, group-commit: true }                  | register    | n2, n3, n4
            protocol: raft, nodes: 3, settings: { RAFT, reads: lease, read-batch: 80ms }                  | register    | n1, n2
            protocol: raft, nodes: 3, settings: { RAFT, reads: lease, leaseholder: 2 }                    | register    | n1, n2
            system: etcd, nodes: 3, disk: { write: 200ms }, settings: { RAFT }                            | register    | n1, n2
            system: etcd, nodes: 3, disk: { write: 200ms }, settings: { RAFT, forward: relay }            | register    | n1, n2
            protocol: raft, nodes: 4, routers: [r], shards: { a: [n1, n2, n3], b: [n4] }, settings: { RAFT } | register | n2, n3, n4
            protocol: paxos, nodes: 3, settings: { timeout: 2s..3s }                                      | register    | n1, n2
            protocol: pbft, nodes: 4, settings: { timeout: 3s }                                           | register    | n1, n2, n3
            protocol: zab, nodes: 3, settings: { sync-limit: 3s, group-commit: true }                     | register    | n1, n2
            protocol: quorum, nodes: 3, settings: { order: read-first, read-repair: blocking }            | register    | n1, n2
            protocol: primary-backup, nodes: 3, settings: { replication: sync, failover: none }           | register    | n2, n3
            protocol: gossip, nodes: 3                                                                    | counter     | n1, n2, n3
            protocol: transactions, nodes: 3, settings: { lock-timeout: 5s, isolation: snapshot-isolation } | list-append | n1, n2
            system: spanner, nodes: 6, shards: { a: [n1, n2, n3], b: [n4, n5, n6] }, settings: { isolation: serializable, lock-timeout: 5s } | list-append | n2, n3, n5, n6
            """)
    void aDistantStoreMissesNothingUntilItsMajorityPauses(
            String cluster, String workload, String paused) throws Exception {
        for (String latency : List.of("5ms", "80ms", "200ms")) {
            String scenario = """
                    duration: 22s
                    cluster: { %s }
                    network: { latency: %s }
                    clients: [{ name: c, workload: %s, rate: 20/s, timeout: 9s, from: 14s, arrivals: ARRIVALS }]
                    """.formatted(
                            cluster.replace("RAFT", RAFT),
                            latency,
                            workload.equals("counter")
                                    ? workload
                                    : "{ " + workload + ": { keys: 500000 } }");
            String open = scenario.replace("ARRIVALS", "open");
            assertThat(missed(run(open))).as(latency).isEmpty();
            assertThat(missed(run(scenario.replace("ARRIVALS", "closed"))))
                    .as(latency)
                    .isEmpty();
            assertThat(missed(run(
                            open + "faults: [{ at: 17s, for: 500ms, pause: [" + paused + "] }]")))
                    .as(latency)
                    .isNotEmpty();
        }
    }

    /**
     * One write by a primary with one synchronous backup: four links of 10 ms, and two flushes of
     * 20 ms.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            'seed: 1'                                                  | 230
            'measure: { deadline: 70ms }'                              | 70
            'faults: [{ at: 0s, delay: { by: 100ms, to: c } }]'        | 330
            'faults: [{ at: 0s, for: 2s, delay: { by: 100ms, to: c } }]' | 230
            'faults: [{ at: 500ms, delay: { by: 100ms, to: c } }]'     | 230
            'faults: [{ at: 500ms, slow: { on: n2, times: 10 } }]'     | 230
            'faults: [{ at: 1s, for: 400ms, pause: n2 }]'              | 230
            'faults: [{ at: 1s, for: 50ms, partition: [[c], [others]] }]' | 230
            """)
    void faultsAddNothingUnlessTheyAreTheNetwork(String more, double millis) throws Exception {
        Dossier run = run("""
                duration: 3s
                cluster:
                  protocol: primary-backup
                  nodes: 2
                  handler-time: 0ms
                  disk: { write: 20ms }
                  settings: { replication: sync, failover: none }
                network: { latency: 10ms }
                clients: [{ name: c, sees: n1, retry: 500ms }]
                script: [{ at: 1s, client: c, write: { x: 1 } }]
                """ + more);
        assertThat(run.history().operations()).singleElement().matches(Operation::ok);
        assertThat(new Deadline().measure(run)).isEqualTo(millis);
    }

    @Test
    void aNodeThatNoAnswerNeedsAddsNothing() throws Exception {
        Dossier run = run("""
                duration: 3s
                cluster: { protocol: quorum, nodes: 3 }
                network: { latency: 1ms, links: { n1-n3: 200ms, n2-n3: 200ms } }
                clients: [{ name: c, sees: n1, workload: register, rate: 40/s, arrivals: open }]
                """);
        assertThat(new Deadline().measure(run)).isBetween(154.0, 165.0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            protocol: zab, nodes: 3, settings: { sync-limit: 3s }                          | workload: register
            protocol: cache, nodes: 3, settings: { ttl: 300ms, layers: true, fetch-timeout: 2s } | workload: { register: { keys: 20 } }, routing: spread
            """)
    void aRetryThatOvertakesAHealthyAttemptIsOnTime(String cluster, String client)
            throws Exception {
        Dossier run = run("""
                duration: 30s
                cluster: { %s }
                network: { latency: { uniform: 20ms..200ms } }
                clients: [{ name: c, %s, rate: 20/s, arrivals: open, timeout: 9s, from: 14s, until: 26s }]
                """.formatted(cluster, client));
        assertThat(missed(run)).isEmpty();
    }

    @Test
    void theUnevenLatenciesOfManyStatementsHideNoPause() throws Exception {
        String scenario = """
                duration: 10s
                cluster: { protocol: transactions, nodes: 3, settings: { lock-timeout: 5s, isolation: snapshot-isolation } }
                network: { latency: { uniform: 20ms..200ms }, clients: 1ms }
                clients: [{ name: c, workload: { list-append: { keys: 500000, statements: 12 } }, timeout: 9s, retry: 9s }]
                """;
        assertThat(missed(run(scenario))).isEmpty();
        assertThat(missed(run(scenario + "faults: [{ at: 3s, for: 500ms, pause: [n1, n2, n3] }]")))
                .isNotEmpty();
    }

    @Test
    void aRecipeWithSeveralRequestsIsAllowedEachOfThem() throws Exception {
        Dossier run = run("""
                duration: 20s
                cluster: { protocol: zab, nodes: 3, settings: { sync-limit: 3s, session-timeout: 10s } }
                network: { latency: 200ms }
                clients: [{ name: c, workload: { lock-queue: { work: 10ms, rest: 10ms } }, think: 8s, retry: 3s }]
                """);
        assertThat(missed(run)).isEmpty();
    }

    @Test
    void aStoreThatActsOnlyOnTicksIsAllowedItsRoundTrip() throws Exception {
        Dossier run =
                run(ScenarioLoader.load(new Source("test.yaml", """
                        duration: 5s
                        cluster: { protocol: ticking, nodes: 2 }
                        network: { latency: 200ms }
                        clients: [{ name: c, sees: n1, workload: { register: { reads: 0% } }, retry: 2s, timeout: 2s }]
                        """), Overrides.NONE, new Ticking())
                        .scenario()
                        .variants()
                        .get(0)
                        .setup());
        assertThat(missed(run)).isEmpty();
    }

    /** Its handlers only take notes, as in the main loop of many programs. */
    private record Ticking() implements Protocol {
        private record Copy(Request request, boolean saved) implements Message {
            @Override
            public void describe(Description to) {
                to.word("Copy");
            }
        }

        private record Tick() implements Timer {
            @Override
            public void describe(Description to) {
                to.word("Tick");
            }
        }

        @Override
        public String name() {
            return "ticking";
        }

        @Override
        public Node create(NodeContext context) {
            List<Copy> due = new ArrayList<>();
            return new Node() {
                @Override
                public void start(Outbox out) {
                    out.setTimer(new Tick(), 0);
                }

                @Override
                public void onMessage(NodeId from, Message message, Outbox out) {
                    if (message instanceof Request request) {
                        due.add(new Copy(request, false));
                    } else if (message instanceof Copy copy && copy.saved) {
                        due.add(copy);
                    } else if (message instanceof Copy copy) {
                        out.send(from, new Copy(copy.request, true));
                    }
                }

                @Override
                public void onTimer(Timer timer, Outbox out) {
                    for (Copy copy : due) {
                        if (copy.saved) {
                            out.reply(
                                    copy.request,
                                    copy.request.done(Value.NIL, Version.NONE, Version.NONE));
                        } else {
                            out.send(new NodeId("n2"), copy);
                        }
                    }
                    due.clear();
                    out.setTimer(timer, SimTime.millis(10));
                }
            };
        }
    }

    private static Dossier run(String yaml) throws Exception {
        return run(Experiment.ofText(yaml).setup());
    }

    private static Dossier run(Setup setup) {
        Run run = Simulation.of(setup, 1).withoutTrace().run();
        return new Dossier(run.history(), run.trace());
    }

    private static List<Operation> missed(Dossier run) {
        List<Operation> ended = run.history().operations().stream()
                .filter(one -> one.returnedNanos() != SimTime.NEVER)
                .toList();
        assertThat(ended).isNotEmpty();
        return ended.stream()
                .filter(one ->
                        !one.ok() || one.latencyNanos() >= ClientDeadline.nanos(one, run.load()))
                .toList();
    }
}

package dev.anachron.compat;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.base.Command;
import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Status;
import dev.anachron.client.ClientSettings;
import dev.anachron.client.ClientSettings.Levels;
import dev.anachron.client.ClientSettings.Pace;
import dev.anachron.client.ReadPolicies;
import dev.anachron.client.SessionRules;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.fault.partition.Partition;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.library.Library;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.network.Topology;
import dev.anachron.protocol.raft.RaftProtocol;
import dev.anachron.report.Judged;
import dev.anachron.run.HistoryJudgement;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Settings;
import dev.anachron.store.TraceStores;
import dev.anachron.workload.register.RegisterWorkload;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Programs that people wrote against the first public classes. They have to compile and to do the same for ever, so
 * change the program and not these tests.
 */
@Tag("slow")
class ProgramsTest {
    /** All settings, since Java code gets no defaults. */
    private static final Map<String, Object> RAFT = Map.ofEntries(
            entry("reads", "local"),
            entry("election-timeout", new Settings.Range(SimTime.millis(150), SimTime.millis(300))),
            entry("heartbeat", SimTime.millis(50)),
            entry("pre-vote", false),
            entry("check-quorum", false),
            entry("snapshot-every", 0L),
            entry("members", 0L),
            entry("max-staleness", 0L),
            entry("session-wait", 0L),
            entry("commit-wait", false),
            entry("entries-per-message", 64L),
            entry("pipelining", false),
            entry("clock-drift-bound", 0.0),
            entry("read-batch", 0L),
            entry("lease-check", "on-answer"),
            entry("lease-clock", "monotonic"),
            entry("bugs", List.of()));

    private static final Map<String, Object> REGISTER =
            Map.of("keys", 1L, "reads", 0.5, "skew", 0.0, "deletes", 0.0);

    private static final String PARTITION = """
            question: Does a pair of servers survive a broken link?
            duration: 5s
            cluster: { protocol: primary-backup, nodes: 2 }
            clients:
              - { name: c1, workload: { register: { reads: 50% } }, rate: 50/s }
              - { name: c2, workload: { register: { reads: 50% } }, rate: 50/s }
            faults:
              - { at: 2s, for: 1s, partition: [[n1, c1], [n2, c2]] }
            """;

    @Test
    void aScenarioOfTheCatalogueIsJudged() throws Exception {
        Loaded loaded = ScenarioLoader.load(
                new Library().find("dethroned-leader"),
                new Overrides(List.of(), null, List.of("local")));
        try (TraceStores stores = TraceStores.temporary()) {
            Judged local = Judgement.check(Runs.simulate(
                            loaded.scenario(), Runs.Simulator.keeping(stores), Progress.NONE))
                    .get(0);
            assertThat(local.variant().name()).isEqualTo("local");
            assertThat(local.verdict("linearizable").status()).isEqualTo(Status.INVALID);
            assertThat(local.measure("stale-reads")).isPositive();
            assertThat(local.met()).isTrue();
        }
    }

    @Test
    void raftReadsLocally() {
        List<NodeId> nodes = List.of(new NodeId("n1"), new NodeId("n2"), new NodeId("n3"));
        Setup.Cluster cluster = new Setup.Cluster(
                new RaftProtocol(),
                nodes,
                Settings.of(RAFT),
                Map.of(),
                Setup.Work.of(
                        Latency.constant(SimTime.micros(20)),
                        Latency.constant(SimTime.micros(300))));
        ClientSettings behaviour = new ClientSettings(
                new NodeId("c1"),
                nodes,
                new Pace.Rate(50),
                new Levels(ConsistencyLevel.STRONG, ConsistencyLevel.STRONG),
                ReadPolicies.LEADER,
                SessionRules.NONE,
                SimTime.millis(100),
                SimTime.seconds(1));
        Setup setup = new Setup(
                SimTime.seconds(5),
                cluster,
                new Setup.Links(
                        new Topology(
                                Latency.uniform(SimTime.millis(1), SimTime.millis(3)),
                                Map.of(),
                                false),
                        0),
                List.of(new Setup.ClientPlan(
                        behaviour, RegisterWorkload.KIND, Settings.of(REGISTER))),
                List.of(),
                List.of(new Setup.PlannedFault(
                        SimTime.seconds(2),
                        SimTime.seconds(1),
                        new Partition(List.of(List.of("leader"), List.of("others")), false))));
        Run run = Simulation.run(setup, 7);
        Dossier dossier = new Dossier(run.history(), run.trace());
        Status status = Checkers.ALL.stream()
                .filter(checker -> checker.name().equals("linearizable"))
                .findFirst()
                .orElseThrow()
                .judge(dossier)
                .status();
        assertThat(status).isEqualTo(Status.VALID);
    }

    @Test
    void aReadOfNothingAfterAWrite() {
        History history = new History(List.of(
                operation(0, "a", new Command.Write("x", 1), 1, 2, Value.NIL),
                operation(1, "b", new Command.Read("x"), 3, 4, Value.NIL)));
        var findings = HistoryJudgement.of(history, List.of("linearizable"), null);
        assertThat(findings.get(0).verdict().status()).isEqualTo(Status.INVALID);
    }

    private static Operation operation(
            int id, String client, Command command, long from, long to, Value value) {
        return new Operation(
                id,
                new NodeId(client),
                id,
                command,
                SimTime.millis(from),
                SimTime.millis(to),
                Outcome.OK,
                value,
                Version.NONE,
                Version.NONE,
                null);
    }

    @Test
    void aProtocolOfOnesOwnKeepsEveryAcknowledgedWrite() throws Exception {
        Experiment.assertHolds("durability", new Pair(), Map.of("early-ack", false), PARTITION, 3);
    }

    @Test
    void aProtocolThatAnswersTooEarlyLosesWrites() {
        assertThatThrownBy(() -> Experiment.assertHolds(
                        "durability", new Pair(), Map.of("early-ack", true), PARTITION, 10))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("durability is INVALID");
    }
}

package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.anachron.check.Dossier;
import dev.anachron.check.measure.Outage;
import dev.anachron.check.measure.Outages;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.observation.FaultReport;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What may decide an outage or a count of requests, and what may not. */
class OutageCausesTest {
    private static final String MOSTLY_READS = """
            duration: 10s
            cluster: { protocol: quorum, nodes: 3 }
            network: { latency: 2ms }
            clients: [{ name: app, workload: { register: { reads: 98%% } }, rate: 50/s, timeout: %s }]
            faults: [%s]
            """;

    @ParameterizedTest
    @ValueSource(strings = {"300ms", "1s", "3s", "5s"})
    void anOutageEndsWhenTheStoreIsBack(String timeout) throws Exception {
        Experiment.Numbers run = Experiment.ofText(
                        MOSTLY_READS.formatted(timeout, "{ at: 2s, for: 1s, crash: [n1, n2] }"))
                .run(1);

        assertThat(run.of("unavailable-for")).isCloseTo(1000, within(30.0));
        assertThat(Outages.longest(run.dossier()).orElseThrow().kind()).isEqualTo(Outage.Kind.ALL);
    }

    @Test
    void aLongTimeoutJoinsNoOutages() throws Exception {
        String faults =
                "{ at: 2s, for: 1s, crash: [n1, n2] }, { at: 5s, for: 1s, crash: [n1, n2] }";
        for (int seed = 1; seed <= 10; seed++) {
            assertThat(Experiment.ofText(MOSTLY_READS.formatted("3s", faults))
                            .run(seed)
                            .of("unavailable-for"))
                    .as("seed %d", seed)
                    .isCloseTo(1000, within(100.0));
        }
    }

    @Test
    void aFaultWithoutEffectChangesNoOutage() throws Exception {
        String yaml = """
                duration: 1500ms
                cluster:
                  protocol: primary-backup
                  nodes: 3
                  settings: { replication: semi-sync, acks: 2, heartbeat: 70ms, recovers-alone: true, ship-every: 300ms }
                network: { latency: 1ms }
                clients:
                  - { name: c, count: 3, workload: { cart: { reads: 40%, removals: 40% } }, rate: 4/s, consistency: { reads: session } }
                faults:
                  - { at: 147ms, for: 10ms, power-cut: leader }
                """;
        Experiment.Numbers plain = Experiment.ofText(yaml).run(605);
        Experiment.Numbers paused = Experiment.ofText(
                        yaml + "  - { at: 846ms, for: 3ms, pause: n1 }\n")
                .run(605);

        assertThat(paused.dossier().trace().aftermath().idleFaults()).hasSize(1);
        assertThat(paused.of("unavailable-for"))
                .isEqualTo(plain.of("unavailable-for"))
                .isGreaterThan(1000);
        assertThat(paused.of("availability")).isEqualTo(plain.of("availability"));
    }

    /** No message meets these faults, since the nodes avoid a peer that they count as down. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            { at: 1s, for: 4s, partition: [[n1, n2, a], [n3, b]] }   | true
            { at: 1s, for: 1500ms, pause: n3 }                       | true
            { at: 1s, for: 500ms, partition: [[n1, n2, a], [n3, b]] } | false
            { at: 4s, for: 1s, pause: n3 }                           | false
            """)
    void aFaultThatMakesANodeCountAsDownHasAnEffect(String fault, boolean effect) throws Exception {
        Experiment experiment = Experiment.ofText("""
                duration: 6s
                cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1, down-after: 100ms } }
                clients: [{ name: a, sees: n1 }, { name: b, sees: n3 }]
                script:
                  - { at: 2s, client: a, write: { x: 1 } }
                  - { at: 3s, client: b, read: x }
                faults: [%s]
                """.formatted(fault));
        Run run = Simulation.run(experiment.setup(), 1);

        assertThat(run.faults()).map(FaultReport::hadEffect).containsExactly(effect);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rate: 10/s", "think: 100ms"})
    void aRequestThatTimesOutInTheFirstElectionCounts(String pace) throws Exception {
        Experiment.Numbers run = Experiment.ofText("""
                duration: 6s
                cluster: { protocol: raft, nodes: 3, settings: { election-timeout: 1s..1500ms } }
                clients: [{ name: c, workload: register, %s, timeout: 300ms }]
                """.formatted(pace)).run(1);
        Dossier dossier = run.dossier();
        List<Operation> unanswered = dossier.history().operations().stream()
                .filter(request -> !request.ok() && request.returnedNanos() < dossier.endNanos())
                .toList();

        assertThat(unanswered).isNotEmpty();
        assertThat(RequestAccount.of(dossier))
                .flatMap(RequestAccount::unanswered)
                .containsExactlyInAnyOrderElementsOf(unanswered);
        assertThat(run.of("ok-fraction")).isLessThan(1);
    }
}

package dev.anachron.search.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Simulation;
import dev.anachron.load.EditableScenario;
import dev.anachron.scenario.Setup;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A hunt gives a correct cluster the time to serve over a slow link, once near nodes have failed.
 */
class SlowLinkTest {
    private static HuntedScenario hunted(String cluster, String latency) {
        String yaml = """
                duration: 60s
                cluster: { nodes: 3, %s }
                clients: [{ name: c, count: 2, workload: register, rate: 1/s }]
                network: { links: { n1-n3: %s } }
                """.formatted(cluster, latency);
        return new HuntedScenario(EditableScenario.of(yaml), Scope.of(List.of("liveness")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos", "zab", "quorum"})
    void theTwoFarNodesServeAlone(String protocol) {
        Setup setup = hunted("protocol: " + protocol, "600ms")
                .draft
                .with("faults", "[{ at: 0s, crash: n2 }]")
                .setup()
                .orElseThrow();
        assertThat(Simulation.run(setup, 1).history().operations())
                .anyMatch(operation -> operation.ok()
                        && !operation.command().readsOnly()
                        && operation.returnedNanos() > SimTime.seconds(30));
    }

    @Test
    void onlyDefaultsThatAreTooShortChange() {
        String path = "cluster.settings.election-timeout";
        HuntedScenario slow = hunted("protocol: raft", "400ms");
        assertThat(slow.draft.text(path)).isEqualTo("1200ms..2400ms");
        assertThat(slow.withoutFaults.text(path)).isEmpty();
        assertThat(hunted("protocol: raft", "4ms").draft.yaml()).doesNotContain("timeout");
        String written = "protocol: raft, settings: { election-timeout: 100ms..200ms }";
        assertThat(hunted(written, "400ms").draft.text(path)).isEqualTo("100ms..200ms");
    }
}

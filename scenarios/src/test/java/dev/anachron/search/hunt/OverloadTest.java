package dev.anachron.search.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.load.EditableScenario;
import dev.anachron.run.bounded.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A hunt tells a cluster that cannot keep up with its clients from one that has stopped. */
@Tag("long")
class OverloadTest {
    private static RunResult judge(String cluster) {
        EditableScenario scenario = EditableScenario.of("""
                name: busy
                duration: 40s
                cluster: { nodes: 3, %s }
                network: { latency: { uniform: 2ms..40ms } }
                clients: [{ name: u, count: 3, workload: register, rate: 40/s, retry: 240ms, timeout: 1200ms }]
                faults: [{ at: 1s, for: 5s, partition: [[n1], [n2], [n3]] }, { at: 20s, for: 10ms, pause: n1 }]
                """.formatted(cluster));
        return new Oracle(new HuntedScenario(scenario, Scope.OPEN))
                .judge(scenario.setup().orElseThrow(), 1, null);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"protocol: raft, handler-time: 15ms", "protocol: zab, handler-time: 15ms"})
    void anOverloadIsNoFinding(String cluster) {
        RunResult result = judge(cluster);

        assertThat(Objects.requireNonNull(result.assessment()).run().history().operations())
                .noneMatch(operation ->
                        operation.ok() && operation.invokedNanos() > SimTime.seconds(20));
        assertThat(result.symptom()).isNull();
    }

    @Test
    void aBacklogFromFaultsIsNoFinding() throws IOException {
        EditableScenario scenario = EditableScenario.of(
                Files.readString(Path.of("src/test/resources/dev/anachron/search/backlog.yaml")));

        RunResult result = new Oracle(new HuntedScenario(scenario, Scope.OPEN))
                .judge(scenario.setup().orElseThrow(), scenario.seed(), null);

        assertThat(Objects.requireNonNull(result.assessment()).run().history().operations())
                .noneMatch(operation -> operation.ok()
                        && !operation.isRead()
                        && operation.invokedNanos() > SimTime.seconds(4));
        assertThat(result.symptom()).isNull();
    }

    @Test
    void aClusterThatHasStoppedIsAFinding() {
        assertThat(judge("protocol: zab, settings: { bugs: [ignore-own-vote] }").symptom())
                .isNotNull();
    }
}

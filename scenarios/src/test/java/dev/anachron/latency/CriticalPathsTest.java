package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.scenario.Scenario;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.CriticalPaths;
import dev.anachron.trace.CriticalPaths.Kind;
import dev.anachron.trace.Trace;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two writes reach one node at once. The second waits for the first one's work and flush, and then
 * needs its own.
 */
class CriticalPathsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [] | {NETWORK=20, QUEUE=2, DISK_QUEUE=5, WORK=2, DISK=5}
            [{ at: 105ms, for: 105ms, pause: n1 }] | {NETWORK=20, QUEUE=2, DISK_QUEUE=5, WORK=2, DISK=5, PAUSE=100}
            [{ at: 90ms, for: 30ms, loss: { share: 100% } }] | {NETWORK=20, QUEUE=2, DISK_QUEUE=5, WORK=2, DISK=5, TIMER=300}
            """)
    void thePartsAreThoseOfTheSetUp(String faults, String millis) throws Exception {
        Scenario scenario = ScenarioLoader.load(new Source("two", """
                name: two
                duration: 1s
                cluster: { protocol: quorum, nodes: 1, handler-time: 2ms, disk: { write: 5ms } }
                network: { latency: 10ms }
                clients: [{ name: a, retry: 300ms }, { name: b, retry: 300ms }]
                script: [{ at: 100ms, client: a, write: { x: 1 } }, { at: 100ms, client: b, write: { y: 1 } }]
                faults:\s""" + faults), Overrides.NONE)
                .scenario();
        Run run = Simulation.run(scenario.variants().get(0).setup(), 1);
        Trace trace = run.trace();
        Operation second = Collections.max(
                run.history().operations(), Comparator.comparingLong(Operation::returnedNanos));
        Map<Kind, Long> found = new EnumMap<>(Kind.class);
        CriticalPaths.of(
                trace,
                new ClusterTimeline(trace),
                Map.of(second.id(), SimTime.millis(100)),
                (id, parts) -> parts.forEach(
                        part -> found.merge(part.kind(), part.nanos() / SimTime.MILLI, Long::sum)));
        assertThat(found).hasToString(millis);
    }
}

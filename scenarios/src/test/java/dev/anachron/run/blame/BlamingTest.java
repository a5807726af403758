package dev.anachron.run.blame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.engine.Simulation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.report.blame.BlameText;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scenarios of which everybody knows who is guilty: a Raft leader that answers reads unchecked. */
class BlamingTest {

    private static final String CUT = "partition: [[leader, c1], [others, c2]] }";
    private static final String GUILTY = "{ at: 1s, for: 1s, " + CUT;
    private static final String SECOND = "{ at: 3s, for: 1s, " + CUT;
    private static final String SLOW_CLOCK = "{ at: 500ms, clock: { on: leader, drift: -70% } }";
    private static final String IDLE = "{ at: 4500ms, for: 10ms, pause: c2 }";
    private static final String COPIES = "{ at: 4s, for: 100ms, duplicate: { share: 50% } }";

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
            local | GUILTY | IDLE       | Without the partition the violation does not happen. \
            The pause and the duplication are not needed for it.
            local | GUILTY | SECOND     | Either the partition at 1s or the partition at 3s is enough: \
            the violation disappears only without both. The duplication is not needed for it.
            lease | GUILTY | SLOW_CLOCK | It takes the partition and the clock fault together: without \
            either of them the violation does not happen. The duplication is not needed for it.
            """)
    void whoIsGuiltyIsFound(String reads, String first, String second, String told)
            throws InvalidScenarioException {
        Judged judged = run("""
            name: known-cause
            seed: 7
            duration: 5s
            cluster:
              protocol: raft
              nodes: 3
              settings: { election-timeout: 150ms..300ms, heartbeat: 50ms, reads: %s }
            clients:
              - { name: c1, workload: { register: { keys: 1, reads: 100%% } }, rate: 100/s }
              - { name: c2, workload: { register: { keys: 1, reads: 0%% } }, rate: 50/s, retry: 50ms }
            faults:
              - %s
              - %s
              - %s
            """.formatted(reads, fault(first), fault(second), COPIES));
        assertThat(BlameText.of(Objects.requireNonNull(Blaming.of(judged).blame())))
                .isEqualTo(told);
    }

    /** Two writes that the other replica gets too late, or never; only the second one is read. */
    @ParameterizedTest(name = "it {1}")
    @CsvSource(delimiter = '|', textBlock = """
            network: { links: { n1->n2: 400ms } }                                        | took 400ms
            faults: [{ at: 50ms, for: 600ms, loss: { share: 100%, from: n1, to: n2 } }]  | was lost
            faults: [{ at: 50ms, for: 600ms, jam: { from: n1, to: n2 } }]                | took 449.68ms
            """)
    void theMessageThatWasMissedIsFound(String trouble, String fate)
            throws InvalidScenarioException {
        Judged judged = Missing.of(Blaming.of(run("""
            name: late-copy
            seed: 1
            duration: 1s
            cluster: { protocol: quorum, nodes: 2, settings: { write-quorum: 1, read-quorum: 1 } }
            clients:
              - { name: c1, sees: n1 }
              - { name: c2, sees: n2 }
            script:
              - { at: 100ms, client: c1, write: { y: 1 } }
              - { at: 200ms, client: c1, write: { x: 2 } }
              - { at: 300ms, client: c2, read: x }
            %s
            """.formatted(trouble))));
        assertThat(BlameText.of(Objects.requireNonNull(judged.blame())))
                .endsWith(" It would not have happened if this message had come through in time:"
                        + " Put from n1 to n2, which left at 201.32ms and " + fate + ".");
    }

    private static String fault(String name) {
        return switch (name) {
            case "GUILTY" -> GUILTY;
            case "SECOND" -> SECOND;
            case "SLOW_CLOCK" -> SLOW_CLOCK;
            default -> IDLE;
        };
    }

    private static Judged run(String yaml) throws InvalidScenarioException {
        Scenario scenario = ScenarioLoader.load(new Source("known.yaml", yaml), Overrides.NONE)
                .scenario();
        Scenario.Variant variant = scenario.variants().get(0);
        return Judgement.check(List.of(
                        new Simulated(variant, Simulation.run(variant.setup(), scenario.seed()))))
                .get(0);
    }
}

package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a pause ends. */
class PausesTest {
    private static Run run(String cluster, String faults, long seed) throws Exception {
        String yaml =
                "{ name: paused, duration: 6s, cluster: %s, clients: [{ name: c, workload: register, rate: 20/s }], faults: %s }"
                        .formatted(cluster, faults);
        return Case.all(yaml).get(0).run(seed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"for: 100ms, crash", "for: 100ms, power-cut", "restart"})
    void aCrashEndsIt(String crash) throws Exception {
        Run run = run(
                "{ protocol: raft, nodes: 1 }",
                "[{ at: 1s, pause: n1 }, { at: 2s, " + crash + ": n1 }]",
                1);
        assertThat(run.faults().get(0).untilNanos()).isEqualTo(2 * SimTime.SECOND);
    }

    @Test
    void itGoesOnForTheNodesThatHaveNotCrashed() throws Exception {
        Run run = run(
                "{ protocol: raft, nodes: 3 }",
                "[{ at: 1s, pause: [n1, n2] }, { at: 2s, crash: n1 }, { at: 3s, crash: n2 }]",
                1);
        assertThat(run.faults().get(0).untilNanos()).isEqualTo(3 * SimTime.SECOND);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pause: followers                                     | false | false
            pause: { on: followers, timers-first: true }         | false | true
            pause: { on: followers, timers-first: true }         | true  | false
            gc: { on: followers, pause: 1s }                     | false | false
            gc: { on: followers, pause: 1s, timers-first: true } | false | true
            """)
    void anOverdueTimerUnseatsTheLeaderWithoutPreVote(
            String fault, boolean preVote, boolean unseats) throws Exception {
        for (long seed = 1; seed <= 3; seed++) {
            Run run = run(
                    "{ protocol: raft, nodes: 2, settings: { pre-vote: " + preVote + " } }",
                    "[{ at: 2s, for: 3s, " + fault + " }]",
                    seed);
            assertThat(run.trace().events().stream()
                            .anyMatch(event -> event.atNanos() > 2 * SimTime.SECOND
                                    && event instanceof TraceEvent.Noted noted
                                    && noted.fact() instanceof Fact.Role role
                                    && role.leads()))
                    .isEqualTo(unseats);
        }
    }
}

package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.load.EditableScenario;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** c1 opens a session of 3 s at 0.3 s and stops at 0.8 s, while a follower is away. */
class SessionExpiryTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at: 1s, for: 1s, crash: n1
            at: 1s, for: 1s, crash: n2
            at: 320ms, for: 2s, partition: [[n1], [n2, n3]]
            """)
    void aFollowerThatReturnsRenewsNoSessionThatItKnew(String fault) {
        assertThat(endNanos(fault)).isBetween(SimTime.millis(3300), SimTime.millis(3900));
    }

    /** As ZooKeeper's LearnerSessionTracker.commitSession does. */
    @Test
    void itRenewsOneThatWasOpenedMeanwhile() {
        assertThat(endNanos("at: 200ms, for: 2s, partition: [[n1], [n2, n3]]"))
                .isGreaterThan(SimTime.millis(5200));
    }

    private static long endNanos(String fault) {
        String scenario = """
                name: session-renewed
                duration: 6s
                cluster: { protocol: zab, nodes: 3, settings: { session-timeout: 3s } }
                clients:
                  - { name: c1, workload: { lock-queue: { work: 1s, rest: 50ms } }, think: 300ms }
                  - { name: c2, workload: { lock-queue: { work: 100ms, rest: 50ms } }, think: 500ms }
                faults: [ { at: 800ms, pause: c1 }, { %s } ]
                """.formatted(fault);
        Run run = Simulation.run(EditableScenario.of(scenario).setup().orElseThrow(), 1);
        return run.trace()
                .of(TraceEvent.Noted.class)
                .filter(noted -> noted.fact() instanceof Fact.SessionEnds)
                .findFirst()
                .orElseThrow()
                .atNanos();
    }
}

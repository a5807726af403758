package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.load.Draft;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** c1 stops at 0.8 s, so its session of 3 s ends by 3.9 s, whatever happens to a follower meanwhile. */
class SessionExpiryTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at: 1s, for: 1s, crash: n1
            at: 1s, for: 1s, crash: n2
            at: 200ms, for: 2s, partition: [[n1], [n2, n3]]
            at: 300ms, for: 2s, partition: [[n1], [n2, n3]]
            at: 305ms, for: 2s, partition: [[n1], [n2, n3]]
            at: 320ms, for: 2s, partition: [[n1], [n2, n3]]
            at: 400ms, for: 2s, partition: [[n1], [n2, n3]]
            at: 600ms, for: 2s, partition: [[n1], [n2, n3]]
            at: 700ms, for: 2s, partition: [[n1], [n2, n3]]
            """)
    void aFollowerThatReturnsRenewsNoSession(String fault) {
        String scenario = """
                name: session-renewed
                duration: 6s
                cluster: { protocol: zab, nodes: 3, settings: { session-timeout: 3s } }
                clients:
                  - { name: c1, workload: { lock-queue: { work: 1s, rest: 50ms } }, think: 300ms }
                  - { name: c2, workload: { lock-queue: { work: 100ms, rest: 50ms } }, think: 500ms }
                faults: [ { at: 800ms, pause: c1 }, { %s } ]
                """.formatted(fault);
        Run run = Simulation.run(Draft.of(scenario).setup().orElseThrow(), 1);
        assertThat(run.trace().of(TraceEvent.Noted.class).filter(noted -> noted.fact() instanceof Fact.SessionEnds))
                .singleElement()
                .satisfies(end -> assertThat(end.atNanos()).isBetween(SimTime.millis(3000), SimTime.millis(3900)));
    }
}

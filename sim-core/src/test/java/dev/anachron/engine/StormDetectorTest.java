package dev.anachron.engine;

import static dev.anachron.testing.Ticking.PING;
import static dev.anachron.testing.Ticking.TICK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.testing.Setups;
import dev.anachron.testing.Ticking;
import dev.anachron.testing.Ticking.Handler;
import dev.anachron.trace.Storm;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StormDetectorTest {
    private static final Handler NOTHING = (self, out) -> {};
    private static final Handler SENDS = (self, out) -> out.send(self, PING);

    private static Simulation simulation(Handler onTick, Handler onPing) {
        return Simulation.of(
                        Setups.of(new Ticking(onTick, onPing), 1)
                                .handler(0)
                                .latency(Latency.constant(0))
                                .build()
                                .lasting(SimTime.SECOND),
                        1)
                .withoutTrace();
    }

    private static Storm storm(Run run) {
        return Objects.requireNonNull(run.trace().aftermath().storm(), "no storm");
    }

    @ParameterizedTest(name = "{0} ns")
    @CsvSource({"0, true", "1000, true", "20000, false"})
    void aTimerThatNeverRests(long delayNanos, boolean stopped) {
        Run run = simulation((self, out) -> out.setTimer(TICK, delayNanos), NOTHING)
                .run();

        assertThat(storm(run))
                .isEqualTo(new Storm(
                        Storm.Kind.TIMERS,
                        1_000,
                        run.simulatedNanos(),
                        new NodeId("n1"),
                        "Tick",
                        run.events(),
                        stopped));
        assertThat(run.simulatedNanos() < SimTime.SECOND).isEqualTo(stopped);
    }

    @ParameterizedTest(name = "{0} answers")
    @ValueSource(ints = {1, 2, 50})
    void messagesThatCauseEachOther(int answers) {
        Run run = simulation(SENDS, (self, out) -> {
                    for (int i = 0; i < answers; i++) {
                        out.send(self, PING);
                    }
                })
                .run();

        assertThat(storm(run).kind()).isEqualTo(Storm.Kind.MESSAGES);
        assertThat(run.messages().sent()).isBetween(300_000L, 301_000L);
    }

    @Test
    void quickHeartbeatsAreNoStorm() {
        Run run = simulation(
                        (self, out) -> {
                            for (int i = 0; i < 5; i++) {
                                out.send(self, PING);
                            }
                            out.setTimer(TICK, 50_000);
                        },
                        NOTHING)
                .run();

        assertThat(run.messages().sent()).isEqualTo(100_000);
        assertThat(run.trace().aftermath().storm()).isNull();
    }

    @Test
    void aBurstThatEndsIsNoStorm() {
        int[] left = {100_000};
        Run run = simulation(
                        (self, out) -> out.setTimer(TICK, left[0]-- > 0 ? 1_000 : SimTime.MILLI),
                        NOTHING)
                .run();

        assertThat(run.trace().aftermath().storm()).isNull();
    }

    @Test
    void aBudgetDoesNotHideAStorm() {
        Run run = simulation(SENDS, SENDS)
                .overseenBy(events -> assertThat(events).isLessThan(5_000))
                .run();

        assertThat(run.trace().hash())
                .isEqualTo(simulation(SENDS, SENDS).run().trace().hash());
    }
}

package dev.anachron.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.bench.SweepTiming.Scaling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** It times a sweep; how fast that is, no test can say. */
@Tag("long")
class SweepTimingTest {
    @Test
    void oneThreadAndTwoTakeTurns() throws Exception {
        Scaling scaling = new SweepTiming(1, 1).measure(2);
        assertThat(scaling.threads()).isEqualTo(2);
        assertThat(scaling.gain()).isEqualTo(scaling.together() / scaling.alone());
        assertThat(scaling.plainGain()).isPositive();
    }
}

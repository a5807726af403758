package dev.anachron.bench;

import static dev.anachron.bench.SlowerTest.compared;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Nothing here is timed. */
class PairedTimesTest {
    @Test
    void ratiosAreTakenWithinARound() {
        PairedTimes times = new PairedTimes("the queue");
        times.add("site", 60, 1);
        times.add("site", 90, 1.5);
        times.add("site", 70, 2);
        assertThat(times.markdown()).endsWith("| site | 70.00 | 1.50 (0.0167) |\n");
    }

    @Test
    void aCommandIsSlowerIfItTakesLongerOnTheSameMachine() {
        assertThat(compared(sweep(30, 1), sweep(36, 1)).isFound()).isTrue();
        assertThat(compared(sweep(30, 1), sweep(20, 1)).isFound()).isFalse();
        assertThat(compared(sweep(30, 1), sweep(60, 2)).isFound()).isFalse();
    }

    private static String sweep(double seconds, double queueSeconds) {
        PairedTimes times = new PairedTimes("the queue");
        times.add("sweep", seconds, queueSeconds);
        return times.markdown();
    }
}

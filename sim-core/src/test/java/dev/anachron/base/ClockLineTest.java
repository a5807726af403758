package dev.anachron.base;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;

class ClockLineTest {
    private static final long YEAR = 365L * 24 * 3600 * SimTime.SECOND;

    /**
     * Whoever sets a timer by a wrong clock gets the very nanosecond at which it shows that time.
     */
    @Property
    void aTimerRingsAtTheFirstInstantAtWhichTheClockShowsIt(
            @ForAll @LongRange(min = -YEAR, max = YEAR) long shown,
            @ForAll @LongRange(min = -999_999_999, max = SimTime.SECOND) long driftPpb,
            @ForAll @LongRange(min = 0, max = YEAR) long since,
            @ForAll @LongRange(min = 0, max = YEAR) long later,
            @ForAll @LongRange(min = -SimTime.SECOND, max = 3600 * SimTime.SECOND) long wait) {
        ClockLine clock = new ClockLine(since, shown, driftPpb);
        long now = since + later;
        long due = clock.at(now) + wait;
        long rings = clock.whenShows(due, now);
        if (rings == SimTime.NEVER) {
            assertThat(clock.at(now + 99 * YEAR)).isLessThan(due);
            return;
        }
        assertThat(clock.at(rings)).isGreaterThanOrEqualTo(due);
        assertThat(rings).isGreaterThanOrEqualTo(now);
        assertThat(rings == now || clock.at(rings - 1) < due).isTrue();
    }

    @Test
    void aClockThatStandsStillNeverShowsMore() {
        ClockLine stopped = new ClockLine(0, 5, ClockLine.STOPPED);
        assertThat(stopped.whenShows(6, 100)).isEqualTo(SimTime.NEVER);
        assertThat(stopped.whenShows(5, 100)).isEqualTo(100);
    }
}

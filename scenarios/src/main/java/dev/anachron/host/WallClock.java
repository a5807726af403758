package dev.anachron.host;

import dev.anachron.spi.LocalClock;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;

/** A node's wall clock. It starts on a real day, since libraries take the time 0 for "never". */
final class WallClock extends Clock {
    private static final Instant START = Instant.parse("2024-01-01T00:00:00Z");

    private final LocalClock clock;
    private final ZoneId zone;

    WallClock(LocalClock clock, ZoneId zone) {
        this.clock = clock;
        this.zone = zone;
    }

    @Override
    public ZoneId getZone() {
        return zone;
    }

    @Override
    public Clock withZone(ZoneId other) {
        return new WallClock(clock, other);
    }

    @Override
    public Instant instant() {
        return START.plusNanos(clock.wallNanos());
    }
}

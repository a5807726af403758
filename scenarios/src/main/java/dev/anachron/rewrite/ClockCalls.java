package dev.anachron.rewrite;

import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.Locale;
import java.util.TimeZone;

/**
 * Replaces Java's clocks in a rewritten library by those of the running node. The time zone is UTC.
 */
public final class ClockCalls {
    private ClockCalls() {}

    /** A clock that asks the current node at each call, so that a static field may keep it. */
    private static final class NodeClock extends Clock {
        private final ZoneId zone;

        NodeClock(ZoneId zone) {
            this.zone = zone;
        }

        @Override
        public ZoneId getZone() {
            return zone;
        }

        @Override
        public Clock withZone(ZoneId other) {
            return new NodeClock(other);
        }

        @Override
        public Instant instant() {
            return now();
        }
    }

    @InsteadOf(Instant.class)
    public static Instant now() {
        Environment.Machine machine = Environment.machine();
        return machine == null ? Instant.now() : machine.now();
    }

    @InsteadOf(System.class)
    public static long currentTimeMillis() {
        return now().toEpochMilli();
    }

    @InsteadOf(System.class)
    public static long nanoTime() {
        Environment.Machine machine = Environment.machine();
        return machine == null ? System.nanoTime() : machine.nanoTime();
    }

    @InsteadOf(Clock.class)
    public static Clock system(ZoneId zone) {
        return new NodeClock(zone);
    }

    @InsteadOf(Clock.class)
    public static Clock systemUTC() {
        return system(ZoneOffset.UTC);
    }

    @InsteadOf(Clock.class)
    public static Clock systemDefaultZone() {
        return systemUTC();
    }

    @InsteadOf(InstantSource.class)
    public static InstantSource system() {
        return systemUTC();
    }

    @InsteadOf(Calendar.class)
    public static Calendar getInstance() {
        Calendar calendar = Calendar.getInstance(TimeZone.getTimeZone(ZoneOffset.UTC), Locale.ROOT);
        calendar.setTimeInMillis(currentTimeMillis());
        return calendar;
    }
}

package dev.anachron.histories.format;

import dev.anachron.base.SimTime;
import dev.anachron.histories.event.Recorded;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the times that a logger wrote before operations, and counts them from the first one. */
final class LogClock {
    /**
     * An optional date and a time. The time needs a fraction or a time zone, since whole seconds
     * would give most operations no latency.
     */
    private static final Pattern STAMP = Pattern.compile(
            "(?:(\\d{4}-\\d\\d-\\d\\d)[ T])?(\\d\\d:\\d\\d:\\d\\d(?:[.,]\\d{1,9}|(?=[Z+-])))");

    private @Nullable LocalDateTime first;
    private @Nullable LocalDateTime previous;

    /**
     * The last time in a logger's text, since a build server puts its own before it;
     * {@link Recorded#UNKNOWN} if there is none. The time is cut to whole microseconds, so that a
     * step back in time never equals that constant.
     */
    long nanos(String logger) {
        MatchResult stamp = STAMP.matcher(logger)
                .results()
                .reduce((earlier, later) -> later)
                .orElse(null);
        if (stamp == null) {
            return Recorded.UNKNOWN;
        }
        try {
            LocalTime time = LocalTime.parse(stamp.group(2).replace(',', '.'));
            previous = stamp.group(1) == null
                    ? nearest(time)
                    : LocalDate.parse(stamp.group(1)).atTime(time);
            first = first == null ? previous : first;
            return Duration.between(first, previous).toNanos() / SimTime.MICRO * SimTime.MICRO;
        } catch (DateTimeException | ArithmeticException notATime) {
            return Recorded.UNKNOWN;
        }
    }

    /**
     * A time without a date is on the day that brings it nearest to the line before, so it may pass
     * midnight.
     */
    private LocalDateTime nearest(LocalTime time) {
        if (previous == null) {
            return LocalDate.EPOCH.atTime(time);
        }
        long days = Math.round((previous.getHour() - time.getHour()) / 24.0);
        return previous.plusDays(days).with(time);
    }
}

package dev.anachron.check.measure;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.Violation;
import dev.anachron.subject.Family;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A percentile of the {@link ElectionTimes}, or their mean.
 *
 * @param percentile the percentile; null for the mean
 */
public record ElectionTime(@Nullable Percentile percentile) implements Measure {

    /** Five percentiles and the mean. */
    public static final List<Measure> ALL = List.of(
            new ElectionTime(Percentile.MAX),
            new ElectionTime(null),
            new ElectionTime(Percentile.P10),
            new ElectionTime(Percentile.P50),
            new ElectionTime(Percentile.P90),
            new ElectionTime(Percentile.P99));

    @Override
    public String key() {
        return "election-time." + (percentile == null ? "mean" : percentile.text());
    }

    @Override
    public Family family() {
        return Family.ELECTION_TIME;
    }

    @Override
    public MeasureWording words() {
        return MeasureWording.amount(
                (percentile == null ? "mean" : percentile.adjective()) + " election time");
    }

    @Override
    public String summary() {
        return (percentile == null ? "The mean" : percentile.words())
                + " of the time from the crash of a leader until every other node has heard the next"
                + " one, in milliseconds.";
    }

    @Override
    public String unit() {
        return "ms";
    }

    @Override
    public double measure(Dossier run) {
        List<Long> times = ElectionTimes.of(run);
        if (percentile != null) {
            return percentile.ofNanos(times.stream().mapToLong(Long::longValue));
        }
        long sum = times.stream().mapToLong(Long::longValue).sum();
        return times.isEmpty() ? Double.NaN : SimTime.toMillis(sum) / times.size();
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return Waits.longestOutage(run);
    }

    @Override
    public boolean countsFailures() {
        return true;
    }

    @Override
    public boolean isLowerBound(Dossier run, String clients) {
        return ElectionTimes.isUnfinished(run)
                && (percentile == null
                        || measure(run) >= new ElectionTime(Percentile.MAX).measure(run));
    }
}

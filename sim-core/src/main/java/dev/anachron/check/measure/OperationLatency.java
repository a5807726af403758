package dev.anachron.check.measure;

import dev.anachron.base.Digits;
import dev.anachron.check.ClientMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.FailureCount;
import dev.anachron.check.Measure;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.spi.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A percentile of the time from call to return, or the mean. Waiting for locks does not count.
 *
 * @param reads whether it measures reads; otherwise all operations that may change an object
 * @param percentile the percentile; null for the mean
 */
public record OperationLatency(
        boolean reads, Among among, @Nullable Percentile percentile) implements ClientMeasure {
    /** The requests that count. */
    public enum Among {
        ANSWERED,
        SENT,
        OFFERED
    }

    /** A latency is only a lower bound if the requests that the end of the run cut off raise it by this factor. */
    private static final double CLEARLY_MORE = 1.25;

    /** All that a scenario can name. */
    public static final List<OperationLatency> EVERY = every();

    /** Those of answered operations. */
    public static final List<Measure> ALL = List.copyOf(
            EVERY.stream().filter(one -> one.among == Among.ANSWERED).toList());

    /** The complete percentiles that every run has. */
    public static final List<Measure> COMPLETE = List.copyOf(EVERY.stream()
            .filter(one -> one.among != Among.ANSWERED && Percentile.P99.equals(one.percentile))
            .toList());

    private static List<OperationLatency> every() {
        List<OperationLatency> all = new ArrayList<>();
        for (boolean reads : List.of(true, false)) {
            for (Among among : Among.values()) {
                all.add(new OperationLatency(reads, among, Percentile.MAX));
                if (among == Among.ANSWERED) {
                    all.add(new OperationLatency(reads, among, null));
                }
                for (Percentile one :
                        List.of(Percentile.P50, Percentile.P95, Percentile.P99, Percentile.P999)) {
                    all.add(new OperationLatency(reads, among, one));
                }
            }
        }
        return List.copyOf(all);
    }

    /** The latency of this name, for whichever clients. */
    public static Optional<OperationLatency> named(String name) {
        String whole = SelectedMeasure.wholeOf(name);
        return EVERY.stream().filter(one -> one.name().equals(whole)).findFirst();
    }

    @Override
    public String name() {
        return "latency." + (reads ? "read." : "write.")
                + (among == Among.ANSWERED ? "" : Spelling.of(among) + ".")
                + (percentile == null ? "mean" : percentile.text());
    }

    @Override
    public String summary() {
        String which = percentile == null ? "The mean" : percentile.words();
        String counted = switch (among) {
            case ANSWERED -> " that succeeded";
            case SENT -> " that were sent";
            case OFFERED -> " that were due, with estimates for unsent ones";
        };
        return which + " of the latency of " + (reads ? "reads" : "writes") + counted
                + ", in milliseconds" + (percentile == null ? "." : " (nearest rank).")
                + (among == Among.ANSWERED ? "" : " It is infinite if that request got no result.");
    }

    @Override
    public String unit() {
        return "ms";
    }

    @Override
    public double measure(Dossier run, String clients) {
        RequestAccount account = RequestAccount.of(run, reads, clients);
        Quantiles counted = switch (among) {
            case ANSWERED -> account.sent().answered();
            case SENT -> account.sent();
            case OFFERED -> account.due();
        };
        if (percentile == null || counted.count() == 0) {
            return counted.meanMillis();
        }
        Quantiles.Sample sample = counted.at(percentile.perMille() / 10.0);
        return sample.over() ? Double.POSITIVE_INFINITY : sample.millis();
    }

    /** {@code mean}, {@code median}, {@code p99.9}, {@code maximum}. */
    public String statistic() {
        if (percentile == null) {
            return "mean";
        }
        return switch (percentile.perMille()) {
            case 500 -> "median";
            case 1000 -> "maximum";
            default -> "p" + Digits.plain(percentile.perMille() / 10.0, 1);
        };
    }

    @Override
    public FailureCount concerning(FailureCount ofReads, FailureCount ofWrites) {
        return reads ? ofReads : ofWrites;
    }

    @Override
    public boolean isLowerBound(Dossier run, String clients) {
        RequestAccount account = RequestAccount.of(run, reads, clients);
        Quantiles answered = account.sent().answered();
        if (among != Among.ANSWERED
                || answered.count() == 0
                || account.unfinished().isEmpty()) {
            return false;
        }
        Quantiles all = answered.with(account.unfinished().stream()
                .mapToLong(one -> RequestAccount.waitNanos(one, run.endNanos())));
        if (percentile == null) {
            return all.count() > CLEARLY_MORE * answered.count()
                    || all.meanMillis() > CLEARLY_MORE * answered.meanMillis();
        }
        Quantiles.Sample whole = all.at(percentile.perMille() / 10.0);
        return whole.over() || whole.millis() > CLEARLY_MORE * measure(run, clients);
    }
}

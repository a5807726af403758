package dev.anachron.check.measure;

import dev.anachron.check.ClientMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.FailureCount;
import dev.anachron.check.Measure;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.check.requests.RequestWaits;
import dev.anachron.spi.Spelling;
import dev.anachron.subject.Family;
import dev.anachron.subject.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The measures such as {@code latency.read.p99}: a percentile of the time from call to return, or
 * the mean. Waiting for locks does not count.
 *
 * @param reads whether it measures reads; otherwise all operations that may change an object
 * @param percentile the percentile; null for the mean
 */
public record OperationLatency(
        boolean reads, Among among, @Nullable Percentile percentile) implements ClientMeasure {
    /** The word in the measure's name that says which requests count. */
    public enum Among {
        /** No word: a percentile counts every sent request, and the mean only answers. */
        PLAIN,
        ANSWERED,
        SENT,
        OFFERED
    }

    /**
     * A latency is only a lower bound if the requests that the end of the run cut off raise it by
     * this factor.
     */
    private static final double CLEARLY_MORE = 1.25;

    /** All latencies that a scenario can name. */
    public static final List<OperationLatency> EVERY = every();

    /** The plain latencies, and the percentiles of answers. Every history has them. */
    public static final List<Measure> ALL = List.copyOf(EVERY.stream()
            .filter(latency -> latency.among == Among.PLAIN
                    || (latency.among == Among.ANSWERED && latency.percentile != null))
            .toList());

    /** The further percentiles that every simulated run has. */
    public static final List<Measure> COMPLETE = List.copyOf(EVERY.stream()
            .filter(latency -> (latency.among == Among.SENT || latency.among == Among.OFFERED)
                    && Percentile.P99.equals(latency.percentile))
            .toList());

    private static List<OperationLatency> every() {
        List<OperationLatency> all = new ArrayList<>();
        for (boolean reads : List.of(true, false)) {
            for (Among among : Among.values()) {
                all.add(new OperationLatency(reads, among, Percentile.MAX));
                if (among == Among.PLAIN || among == Among.ANSWERED) {
                    all.add(new OperationLatency(reads, among, null));
                }
                for (Percentile shown :
                        List.of(Percentile.P50, Percentile.P95, Percentile.P99, Percentile.P999)) {
                    all.add(new OperationLatency(reads, among, shown));
                }
            }
        }
        return List.copyOf(all);
    }

    /** The percentile of all sent requests. */
    public static OperationLatency plain(boolean reads, Percentile percentile) {
        return new OperationLatency(reads, Among.PLAIN, percentile);
    }

    /** The latency that a subject measures, for whichever clients. */
    public static Optional<OperationLatency> of(Subject subject) {
        return subject.whole() instanceof OperationLatency latency
                ? Optional.of(latency)
                : Optional.empty();
    }

    @Override
    public String key() {
        return "latency." + (reads ? "read." : "write.")
                + (among == Among.PLAIN ? "" : Spelling.of(among) + ".")
                + (percentile == null ? "mean" : percentile.text());
    }

    @Override
    public Family family() {
        return Family.LATENCY;
    }

    @Override
    public MeasureWording words() {
        String request = reads ? "read" : "write";
        String statistic = percentile == null ? "mean" : percentile.adjective();
        if (among != Among.PLAIN) {
            String which = among == Among.OFFERED ? "sent and unsent" : Spelling.of(among);
            return MeasureWording.amount(statistic + " latency of " + which + " " + request + "s");
        }
        String noun = statistic + " " + request + " latency";
        if (percentile == null) {
            return MeasureWording.amount(noun, request + "s took # on average");
        } else if (percentile.equals(Percentile.P50)) {
            return MeasureWording.amount(noun, "the median " + request + " took #");
        } else if (percentile.equals(Percentile.MAX)) {
            return MeasureWording.amount(noun, "the slowest " + request + " took #");
        }
        return MeasureWording.amount(noun);
    }

    @Override
    public String summary() {
        if (among == Among.SENT) {
            return "The same as " + new OperationLatency(reads, Among.PLAIN, percentile).key()
                    + ".";
        }
        String which = percentile == null ? "The mean" : percentile.words();
        String counted = countsOnlyAnswers()
                ? " that succeeded"
                : among == Among.OFFERED
                        ? " that were due, with estimates for unsent ones"
                        : " that were sent";
        return which + " of the latency of " + (reads ? "reads" : "writes") + counted
                + ", in milliseconds" + (percentile == null ? "." : " (nearest rank).")
                + (countsOnlyAnswers() ? "" : " It is infinite if that request got no result.");
    }

    @Override
    public String unit() {
        return "ms";
    }

    @Override
    public double measure(Dossier run, String clients) {
        Quantiles counted = counted(RequestAccount.of(run, reads, clients));
        if (percentile == null || counted.count() == 0) {
            return counted.meanMillis();
        }
        Quantiles.Sample sample = counted.at(percentile.perMille() / 10.0);
        return sample.over() ? Double.POSITIVE_INFINITY : sample.millis();
    }

    /** A request without a result has no latency that a mean could include. */
    boolean countsOnlyAnswers() {
        return among == Among.ANSWERED || percentile == null;
    }

    /**
     * Whether the measure is a percentile of all requests that were sent, as in the table of
     * requests.
     */
    public boolean countsAllSent() {
        return !countsOnlyAnswers() && among != Among.OFFERED;
    }

    /** The latencies from which the percentile or the mean is taken. */
    Quantiles counted(RequestAccount account) {
        if (countsOnlyAnswers()) {
            return account.sent().answered();
        }
        return among == Among.OFFERED ? account.due() : account.sent();
    }

    /** {@code mean}, {@code median}, {@code p99.9}, {@code maximum}. */
    public String statistic() {
        if (percentile == null) {
            return "mean";
        }
        return percentile.equals(Percentile.MAX) ? "maximum" : percentile.adjective();
    }

    @Override
    public FailureCount concerning(FailureCount ofReads, FailureCount ofWrites) {
        return reads ? ofReads : ofWrites;
    }

    @Override
    public boolean isLowerBound(Dossier run, String clients) {
        RequestAccount account = RequestAccount.of(run, reads, clients);
        if (!countsOnlyAnswers()
                || account.answered().isEmpty()
                || account.unfinished().isEmpty()) {
            return false;
        }
        Quantiles answered = counted(account);
        Quantiles all = answered.with(account.unfinished().stream()
                .mapToLong(operation -> RequestWaits.waitNanos(operation, run.endNanos())));
        if (percentile == null) {
            return all.count() > CLEARLY_MORE * answered.count()
                    || all.meanMillis() > CLEARLY_MORE * answered.meanMillis();
        }
        Quantiles.Sample whole = all.at(percentile.perMille() / 10.0);
        return whole.over() || whole.millis() > CLEARLY_MORE * measure(run, clients);
    }
}

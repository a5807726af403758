package dev.anachron.check.measure;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.requests.Quantiles;
import dev.anachron.check.requests.Quantiles.Sample;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.subject.Subject;

import java.util.Optional;

/**
 * A latency as readers get it. If a percentile falls on a request without a result, readers get the
 * time that it waited.
 */
public record ShownLatency(OperationLatency measure, RequestAccount account, boolean atLeast) {
    /** Empty if the subject is no latency, or has nothing to measure. */
    public static Optional<ShownLatency> of(Subject subject, Dossier run) {
        return OperationLatency.of(subject)
                .map(latency -> new ShownLatency(
                        latency,
                        RequestAccount.of(run, latency.reads(), subject.clients()),
                        latency.isLowerBound(run, subject.clients())))
                .filter(latency -> latency.counted().count() > 0);
    }

    /** The latencies of the requests that the measure counts. */
    public Quantiles counted() {
        return measure.counted(account);
    }

    public Sample value() {
        Percentile percentile = measure.percentile();
        Sample sample = percentile == null
                ? Sample.of(Math.round(counted().meanMillis() * SimTime.MILLI))
                : counted().at(percentile.perMille() / 10.0);
        return new Sample(sample.nanos(), sample.over() || atLeast);
    }

    /**
     * Whether the percentile falls on a refusal, whose time is no latency. Refusals rank behind the
     * answers.
     */
    public boolean isRefused() {
        Percentile percentile = measure.percentile();
        long ended = (long) account.answered().size() + account.refused().size();
        return percentile != null
                && !measure.countsOnlyAnswers()
                && value().over()
                && counted().count() * percentile.perMille() <= 1000 * ended;
    }

    /** Whether readers get this latency. A p99 of too few requests is not shown. */
    public boolean exists() {
        return !Percentile.P99.equals(measure.percentile()) || counted().hasP99();
    }

    public String statistic() {
        return measure.statistic();
    }
}

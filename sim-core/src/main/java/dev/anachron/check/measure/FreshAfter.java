package dev.anachron.check.measure;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.MeasureWording;
import dev.anachron.subject.Family;
import dev.anachron.trace.Visibility;

import java.util.List;

/**
 * t-visibility as a time: how long after the acknowledgement of a write a read must begin to see it
 * with a given probability. Measured by the trials of workload {@code probe}.
 *
 * @param percentile the probability
 * @param swept whether it is estimated as by Bailis and others, who stop at the first step of a
 *     sweep that looks good enough; otherwise it is the quantile of the measured times
 */
public record FreshAfter(Percentile percentile, boolean swept) implements AboutStaleReads {

    public static final FreshAfter P999 = new FreshAfter(Percentile.P999, false);
    public static final FreshAfter P999_SWEPT = new FreshAfter(Percentile.P999, true);

    public static final List<Measure> ALL =
            List.of(new FreshAfter(Percentile.P99, false), P999, P999_SWEPT);

    @Override
    public String key() {
        return "fresh-after." + percentile.text() + (swept ? ".swept" : "");
    }

    @Override
    public Family family() {
        return Family.NONE;
    }

    @Override
    public MeasureWording words() {
        return MeasureWording.amount(percentile.text() + " of the time until "
                + (swept ? "probing " : "") + "reads are fresh");
    }

    @Override
    public String summary() {
        double percent = percentile.perMille() / 10.0;
        return "How long after a write was acknowledged "
                + (percent == 99 ? "99" : "99.9") + " % of the reads that begin then see it, by the"
                + " trials of the workload probe, in milliseconds"
                + (swept
                        ? "; estimated as Bailis and others (2012) did, by the first step of a sweep at"
                                + " which enough of 50,000 trials are fresh, which comes too early."
                        : ".");
    }

    @Override
    public String unit() {
        return "ms";
    }

    @Override
    public double measure(Dossier run) {
        Visibility visibility = run.trace().visibility();
        if (visibility.isEmpty()) {
            return Double.NaN;
        }
        double share = percentile.perMille() / 1000.0;
        long nanos = swept ? visibility.sweptNanos(share) : visibility.freshAfterNanos(share);
        return nanos == SimTime.NEVER ? Double.POSITIVE_INFINITY : SimTime.toMillis(nanos);
    }
}

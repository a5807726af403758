package dev.anachron.check.measure;

import dev.anachron.base.SimTime;
import dev.anachron.check.ClientMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Violation;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.subject.Family;

import java.util.List;

/**
 * A percentile of the time between the overwriting of a value and a stale read that returned it.
 * The measure is 0 if reads were made and none was stale, so that such a run meets every bound.
 *
 * @param percentile the percentile
 */
public record StalenessTime(Percentile percentile) implements ClientMeasure {
    public static final List<Measure> ALL = List.of(
            new StalenessTime(Percentile.MAX),
            new StalenessTime(Percentile.P50),
            new StalenessTime(Percentile.P99));

    @Override
    public String key() {
        return "staleness." + percentile.text();
    }

    @Override
    public Family family() {
        return Family.STALENESS;
    }

    @Override
    public MeasureWording words() {
        return (percentile.equals(Percentile.MAX)
                        ? MeasureWording.amount("max staleness", "reads were stale by up to #")
                        : MeasureWording.amount(percentile.adjective() + " staleness"))
                .atZero(StaleReads.NONE_STALE);
    }

    @Override
    public String summary() {
        return percentile.words() + " of the staleness of stale reads: how long before the read its"
                + " value had been overwritten, in milliseconds (nearest rank); 0 if reads were"
                + " made and none was stale.";
    }

    @Override
    public String unit() {
        return "ms";
    }

    @Override
    public double measure(Dossier run, String clients) {
        List<ReadStaleness> reads = Staleness.measured(run, clients);
        double millis = percentile.ofNanos(
                reads.stream().filter(ReadStaleness::stale).mapToLong(ReadStaleness::staleNanos));
        return Double.isNaN(millis) && !reads.isEmpty() ? 0 : millis;
    }

    /** The stale read that has this staleness; none if no read was stale. */
    public List<Evidence> example(Dossier run, String clients) {
        double millis = measure(run, clients);
        return Staleness.measured(run, clients).stream()
                .filter(read -> read.stale() && SimTime.toMillis(read.staleNanos()) == millis)
                .limit(1)
                .map(read -> Evidence.of(read.read()))
                .toList();
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return ProofRoles.ofRead(
                ProofRoles.operations(example(run, clients), run).stream().findFirst(), run);
    }
}

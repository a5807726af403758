package dev.anachron.check.measure;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.MeasureWording;
import dev.anachron.subject.Family;
import dev.anachron.trace.Visibility;

import java.util.List;

/**
 * The time that coordinators needed for the trials of workload {@code probe}, without the way to
 * the client.
 *
 * @param reads whether it measures reads; otherwise writes
 * @param percentile the percentile
 */
public record ProbeLatency(boolean reads, Percentile percentile) implements Measure {
    public static final List<Measure> ALL = List.of(
            new ProbeLatency(true, Percentile.P50),
            new ProbeLatency(true, Percentile.P999),
            new ProbeLatency(false, Percentile.P50),
            new ProbeLatency(false, Percentile.P999));

    @Override
    public String key() {
        return "probe." + (reads ? "read." : "write.") + percentile.text();
    }

    @Override
    public Family family() {
        return Family.NONE;
    }

    @Override
    public MeasureWording words() {
        return MeasureWording.amount(
                percentile.text() + " of the probe's " + (reads ? "read" : "write") + " latency");
    }

    @Override
    public String summary() {
        return percentile.words() + " of the time that coordinators took for the "
                + (reads ? "reads" : "writes") + " of the workload probe, in milliseconds.";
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
        return SimTime.toMillis(reads ? visibility.readNanos(share) : visibility.writeNanos(share));
    }
}

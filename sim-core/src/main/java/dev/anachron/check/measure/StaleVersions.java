package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.ClientMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.subject.Family;

import java.util.List;

/** How far behind the worst read was, in writes. */
public final class StaleVersions extends AbstractMeasure implements ClientMeasure, AboutStaleReads {
    public StaleVersions() {
        super(
                "staleness.versions.max",
                Family.STALENESS,
                MeasureWording.count("missed version(s)", "reads missed at most # version(s)")
                        .atZero(StaleReads.NONE_STALE),
                "The most newer writes that a stale read missed; 0 if reads were made and none was stale.");
    }

    @Override
    public double measure(Dossier run, String clients) {
        List<ReadStaleness> reads = Staleness.measured(run, clients);
        int most = 0;
        for (ReadStaleness read : reads) {
            most = Math.max(most, read.missedWrites());
        }
        return reads.isEmpty() ? Double.NaN : most;
    }
}

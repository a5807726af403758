package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.ClientMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.subject.Family;

import java.util.List;

/** The share of {@linkplain StaleReads stale reads}. */
public final class StalePercentage extends AbstractMeasure
        implements ClientMeasure, AboutStaleReads {
    public StalePercentage() {
        super(
                "stale-share",
                "%",
                Family.STALENESS,
                MeasureWording.amount("share of stale reads", "# of reads were stale")
                        .atZero(StaleReads.NONE_STALE),
                "How many in a hundred answered reads were stale.");
    }

    @Override
    public double measure(Dossier run, String clients) {
        List<ReadStaleness> reads = Staleness.measured(run, clients);
        return 100.0 * reads.stream().filter(ReadStaleness::stale).count() / reads.size();
    }
}

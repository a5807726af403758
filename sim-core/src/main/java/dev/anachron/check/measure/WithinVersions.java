package dev.anachron.check.measure;

import dev.anachron.check.ClientMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.subject.Family;

import java.util.List;

/**
 * k-staleness: how many reads return one of the latest k versions (Bailis and others,
 * "Probabilistically bounded staleness for practical partial quorums", 2012, section 3.1).
 *
 * @param versions the number k, including the newest version
 */
public record WithinVersions(int versions) implements ClientMeasure, AboutStaleReads {
    public static final List<Measure> ALL = List.of(
            new WithinVersions(1),
            new WithinVersions(2),
            new WithinVersions(3),
            new WithinVersions(5),
            new WithinVersions(10));

    @Override
    public String key() {
        return "within-versions." + versions;
    }

    @Override
    public Family family() {
        return Family.NONE;
    }

    @Override
    public MeasureWording words() {
        return MeasureWording.amount(
                versions == 1
                        ? "share of fresh reads"
                        : "share of reads of the latest " + versions + " versions");
    }

    @Override
    public String summary() {
        return "How many in a hundred reads return "
                + (versions == 1
                        ? "the version committed last before they began, or a newer one."
                        : "one of the " + versions
                                + " versions committed last before they began, or a"
                                + " newer one.");
    }

    @Override
    public String unit() {
        return "%";
    }

    @Override
    public boolean moreIsBetter() {
        return true;
    }

    @Override
    public double measure(Dossier run, String clients) {
        List<ReadStaleness> reads = Staleness.measured(run, clients);
        int within = 0;
        for (ReadStaleness read : reads) {
            within += read.missedWrites() < versions ? 1 : 0;
        }
        return reads.isEmpty() ? Double.NaN : 100.0 * within / reads.size();
    }
}

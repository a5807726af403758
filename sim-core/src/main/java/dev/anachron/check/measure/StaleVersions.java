package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.ClientMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.Violation;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;

/** How far behind the worst read was, in writes. */
public final class StaleVersions extends AbstractMeasure implements ClientMeasure {
    public StaleVersions() {
        super(
                "staleness.versions.max",
                "The most newer writes that a stale read missed; 0 if reads were made and none was stale.");
    }

    @Override
    public double measure(Dossier run, String clients) {
        int most = 0;
        for (ReadStaleness read : Staleness.measured(run, clients)) {
            most = Math.max(most, read.missedWrites());
        }
        return Staleness.measured(run, clients).isEmpty() ? Double.NaN : most;
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return ProofRoles.ofStalest(run, clients);
    }
}

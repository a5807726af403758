package dev.anachron.check.measure;

import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.Violation;

/** A measure whose example is the stale read that missed most. */
interface AboutStaleReads extends Measure {
    @Override
    default Violation violation(Dossier run, String clients) {
        return ProofRoles.ofStalest(run, clients);
    }
}

package dev.anachron.check.measure;

import dev.anachron.base.SimTime;
import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.Violation;
import dev.anachron.check.linearizability.Linearizable;
import dev.anachron.check.staleness.Atomicity;
import dev.anachron.subject.Family;

/** The least Δ for which all registers are Δ-atomic (Golab, Li and Shah, PODC 2011). */
public final class Delta extends AbstractMeasure {
    public Delta() {
        super(
                "delta",
                "ms",
                Family.NONE,
                MeasureWording.amount("delta"),
                "How much earlier reads would have to begin for every register to be linearizable, in"
                        + " milliseconds: 0 if they are, infinite if a read returned a value that no client had"
                        + " asked to write. Only registers with unique values count.");
    }

    @Override
    public double measure(Dossier run) {
        long most = Atomicity.of(run).stream()
                .mapToLong(Atomicity::deltaNanos)
                .max()
                .orElse(-1);
        if (most < 0) {
            return Double.NaN;
        }
        return most == SimTime.NEVER ? Double.POSITIVE_INFINITY : SimTime.toMillis(most);
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return ProofRoles.of(new Linearizable(), run);
    }
}

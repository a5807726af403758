package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.ProgramOrder;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.Violation;
import dev.anachron.check.linearizability.Linearizable;
import dev.anachron.check.staleness.Atomicity;
import dev.anachron.history.Operation;
import dev.anachron.subject.Family;

import java.util.List;

/**
 * A number k for which all registers are k-atomic (Golab, Li and Shah, PODC 2011), by the answers
 * to clients alone.
 */
public final class Versions extends AbstractMeasure {
    public Versions() {
        super(
                "k",
                Family.NONE,
                MeasureWording.amount("k"),
                "How many of the latest versions suffice for every read of a register to return one of"
                        + " them, in an order that respects real time: exact for 1, which is linearizable, and"
                        + " for 2; above that fewer may suffice. Registers count whose written values are"
                        + " unique.");
    }

    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    @Override
    public double measure(Dossier run) {
        List<Operation> operations = run.history().operations();
        List<Operation> moved = ProgramOrder.moved(operations);
        Dossier ordered = moved == operations ? run : Dossier.of(run.history().with(moved));
        int most = Atomicity.of(ordered).stream()
                .mapToInt(Atomicity::versions)
                .max()
                .orElse(0);
        if (most == 0) {
            return Double.NaN;
        }
        return most == Integer.MAX_VALUE ? Double.POSITIVE_INFINITY : most;
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return ProofRoles.of(new Linearizable(), run);
    }
}

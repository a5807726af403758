package dev.anachron.run.real;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.invariant.BindingWrites;
import dev.anachron.check.observed.ObservedLosses;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The lost writes of a run on real servers: those that the last leader lacks, and those that reads
 * prove to be gone.
 */
record RealDurability(Verdict verdict, double lostWrites) {

    /**
     * @param lacking the acknowledged changes that the last leader lacks; empty if it could not be
     *     asked
     */
    static RealDurability of(Run run, Optional<List<Operation>> lacking) {
        List<Operation> lost = new ArrayList<>(lacking.orElse(List.of()));
        String witness = lost.isEmpty()
                ? "reads lack it and never show it again."
                : "the last leader does not have it.";
        new ObservedLosses(new Dossier(run.history(), run.trace()), lost)
                .lost()
                .forEach(missing -> lost.add(missing.write()));
        long acknowledged = run.history().operations().stream()
                .filter(BindingWrites::isBinding)
                .count();
        if (!lost.isEmpty()) {
            Operation first = lost.getFirst();
            return new RealDurability(
                    Verdict.invalid(
                            first.text() + " was acknowledged at "
                                    + SimTime.moment(first.returnedNanos()) + ", but " + witness,
                            List.of(Evidence.of(first))),
                    lost.size());
        } else if (acknowledged == 0) {
            return new RealDurability(
                    Verdict.untested("Nothing to judge: no write was acknowledged."), Double.NaN);
        }
        return lacking.isEmpty()
                ? new RealDurability(
                        Verdict.unknown("In the end, no leader could be asked what it has."),
                        Double.NaN)
                : new RealDurability(
                        Verdict.validFor(
                                acknowledged, "acknowledged write", "is on the last leader."),
                        0);
    }
}

package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.Violation;
import dev.anachron.check.coordination.Wakings;

/** The size of the largest herd. */
public final class WokenAtOnce extends AbstractMeasure {
    public WokenAtOnce() {
        super(
                "woken-at-once",
                "The most clients that were told of one and the same change of a coordination service.");
    }

    @Override
    public double measure(Dossier run) {
        if (!Wakings.possible(run)) {
            return Double.NaN;
        }
        return run.answer(Wakings.OF).stream()
                .mapToInt(waking -> waking.clients().size())
                .max()
                .orElse(0);
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return Violation.Plain.WAKE_UPS;
    }
}

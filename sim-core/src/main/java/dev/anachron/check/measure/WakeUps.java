package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.Violation;
import dev.anachron.check.coordination.Wakings;

/** How often a watch woke a client. */
public final class WakeUps extends AbstractMeasure {
    public WakeUps() {
        super(
                "wake-ups",
                "How often clients of a coordination service were told of a change that they watched for.");
    }

    @Override
    public double measure(Dossier run) {
        if (!Wakings.possible(run)) {
            return Double.NaN;
        }
        return run.answer(Wakings.OF).stream()
                .mapToInt(waking -> waking.clients().size())
                .sum();
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return Violation.Plain.WAKE_UPS;
    }
}

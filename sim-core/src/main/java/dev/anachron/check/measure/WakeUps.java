package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.Violation;
import dev.anachron.check.coordination.Wakings;
import dev.anachron.subject.Family;

import java.util.function.IntBinaryOperator;

/** Counts the clients that watches woke. */
public final class WakeUps extends AbstractMeasure {
    public static final WakeUps IN_ALL = new WakeUps(
            "wake-ups",
            MeasureWording.count("notification(s)", "watching clients got # notification(s)"),
            "How often clients of a coordination service were told of a change that they watched for.",
            Integer::sum);
    public static final WakeUps AT_ONCE = new WakeUps(
            "woken-at-once",
            MeasureWording.count("client(s) woken at once", "the busiest change woke # client(s)"),
            "The most clients that were told of one and the same change of a coordination service.",
            Math::max);

    private final IntBinaryOperator overChanges;

    private WakeUps(
            String key, MeasureWording words, String meaning, IntBinaryOperator overChanges) {
        super(key, Family.NONE, words, meaning);
        this.overChanges = overChanges;
    }

    @Override
    public double measure(Dossier run) {
        if (!Wakings.possible(run)) {
            return Double.NaN;
        }
        return run.answer(Wakings.OF).stream()
                .mapToInt(waking -> waking.clients().size())
                .reduce(0, overChanges);
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return Violation.Plain.WAKE_UPS;
    }
}

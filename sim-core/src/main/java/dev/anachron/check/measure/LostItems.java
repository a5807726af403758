package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.ErrorCount;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.Violation;
import dev.anachron.check.lost.LastRead;
import dev.anachron.check.lost.LossExample;
import dev.anachron.check.lost.Losses;
import dev.anachron.subject.Family;
import dev.anachron.subject.Gravity;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;

/** The acknowledged items that are missing in carts at the end. */
public final class LostItems extends AbstractMeasure implements ErrorCount {
    public LostItems() {
        super(
                "lost-items",
                Family.LOSSES,
                MeasureWording.count(
                        "lost item(s)", "# acknowledged item(s) (were) missing in the end"),
                "How many items are missing from the last read of their set, list or text, or lost later, although their addition had been"
                        + " acknowledged before, and no client asked to remove them. Siblings count together, and an item"
                        + " counts once, however often it was added.");
    }

    @Override
    public Gravity gravity() {
        return Gravity.WRONG_LAST_READ;
    }

    @Override
    public Subject toldBy() {
        return Promise.DURABILITY;
    }

    @Override
    public double measure(Dossier run) {
        return LastRead.of(run).isEmpty()
                ? Double.NaN
                : Losses.ofItems(run)
                        .map(loss -> loss.write().command())
                        .distinct()
                        .count();
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return LossExample.of(Losses.ofItems(run), run);
    }
}

package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.Violation;
import dev.anachron.check.lost.LastRead;
import dev.anachron.check.lost.LossExample;
import dev.anachron.check.lost.Losses;

/** The acknowledged additions that are missing in counters at the end. */
public final class LostAdditions extends AbstractMeasure {
    public LostAdditions() {
        super(
                "lost-additions",
                "By how much the last reads of counters fall short of the additions that had been acknowledged before"
                        + " them.");
    }

    @Override
    public double measure(Dossier run) {
        return LastRead.sumOfCounters(run, LastRead::shortfall);
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return LossExample.of(Losses.ofAdditions(run), run);
    }
}

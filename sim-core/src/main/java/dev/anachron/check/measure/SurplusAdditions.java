package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;

/** The amount by which counters exceed the sum of all additions at the end. */
public final class SurplusAdditions extends AbstractMeasure {
    public SurplusAdditions() {
        super(
                "surplus-additions",
                "By how much the last reads of counters exceed all additions that had been asked for before they came"
                        + " back: something was added twice.");
    }

    @Override
    public double measure(Dossier run) {
        return Counted.of(run, count -> Math.max(0, count.shown() - count.asked()));
    }
}

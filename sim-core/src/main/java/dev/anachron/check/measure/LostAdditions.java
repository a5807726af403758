package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;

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
        return Counted.of(run, count -> Math.max(0, count.acknowledged() - count.shown()));
    }
}

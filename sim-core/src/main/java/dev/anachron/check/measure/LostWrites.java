package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.Violation;
import dev.anachron.check.invariant.Durability;
import dev.anachron.check.lost.Losses;

/** The number of acknowledged writes that were lost, as {@link Durability} defines it. */
public final class LostWrites extends AbstractMeasure {
    public LostWrites() {
        super(
                "lost-writes",
                "How many acknowledged writes no correct replica has in the end, nor anything that overwrote"
                        + " them, and none will get back; or that reads prove to be gone.");
    }

    @Override
    public double measure(Dossier run) {

        return Losses.areKnown(run) ? Losses.writes(run).size() : Double.NaN;
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return Losses.first(Losses.forGood(run));
    }
}

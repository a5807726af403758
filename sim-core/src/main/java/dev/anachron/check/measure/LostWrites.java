package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.ErrorCount;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.Violation;
import dev.anachron.check.invariant.Durability;
import dev.anachron.check.lost.Losses;
import dev.anachron.subject.Family;
import dev.anachron.subject.Gravity;
import dev.anachron.subject.Promise;

import java.util.Optional;

/** The number of acknowledged writes that were lost, as {@link Durability} defines it. */
public final class LostWrites extends AbstractMeasure implements ErrorCount {
    public LostWrites() {
        super(
                "lost-writes",
                Family.LOSSES,
                MeasureWording.count("lost write(s)", "# acknowledged write(s) (were) lost"),
                "How many acknowledged writes no correct replica has in the end, nor anything that overwrote"
                        + " them, and none will get back; or that reads prove to be gone.");
    }

    @Override
    public Gravity gravity() {
        return Gravity.LOST_WRITE;
    }

    @Override
    public Optional<Promise> brokenByEach() {
        return Optional.of(Promise.DURABILITY);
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

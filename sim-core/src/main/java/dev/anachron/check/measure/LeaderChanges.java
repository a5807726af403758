package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;

/** The elections after each shard's first one. */
public final class LeaderChanges extends AbstractMeasure {
    public static final String NAME = "leader-changes";

    public LeaderChanges() {
        super(NAME, "How many epochs had a leader, without the first of each shard.");
    }

    @Override
    public double measure(Dossier run) {
        return new Elections().measure(run)
                - run.parts().stream()
                        .filter(part -> !part.timeline().elections().isEmpty())
                        .count();
    }
}

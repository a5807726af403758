package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.Silence;
import dev.anachron.subject.Family;

/** The number of elections of a leader. */
public final class Elections extends AbstractMeasure {
    public Elections() {
        super(
                "elections",
                Family.ELECTION_COUNT,
                MeasureWording.count("election(s)", "# election(s) (were) won"),
                "How many epochs (terms, views) had a leader; the shards' together.");
    }

    @Override
    public double measure(Dossier run) {
        return Silence.of(run)
                ? Double.NaN
                : run.parts().stream()
                        .mapToLong(part -> part.timeline().elections().size())
                        .sum();
    }
}

package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.Violation;
import dev.anachron.check.lost.LastRead;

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
        return LastRead.sumOfCounters(run, LastRead::surplus);
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return ProofRoles.ofRead(
                LastRead.of(run).stream()
                        .filter(last -> last.surplus() > 0)
                        .map(LastRead::read)
                        .findFirst(),
                run);
    }
}

package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.ErrorCount;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.Violation;
import dev.anachron.check.lost.LastRead;
import dev.anachron.subject.Family;
import dev.anachron.subject.Gravity;

/** The amount by which counters exceed the sum of all additions at the end. */
public final class SurplusAdditions extends AbstractMeasure implements ErrorCount {
    public SurplusAdditions() {
        super(
                "surplus-additions",
                Family.NONE,
                MeasureWording.count("surplus addition(s)", "the last read was too high by #")
                        .atZero("the last read had no addition too many"),
                "By how much the last reads of counters exceed all additions that had been asked for before they came"
                        + " back: something was added twice.");
    }

    @Override
    public Gravity gravity() {
        return Gravity.DOUBLE_EFFECT;
    }

    @Override
    public boolean isOfSums() {
        return true;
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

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

/** The acknowledged additions that are missing in counters at the end. */
public final class LostAdditions extends AbstractMeasure implements ErrorCount {
    public LostAdditions() {
        super(
                "lost-additions",
                Family.LOSSES,
                MeasureWording.count("lost addition(s)", "the last read was too low by #")
                        .atZero("the last read lacked no acknowledged addition"),
                "By how much the last reads of counters fall short of the additions that had been acknowledged before"
                        + " them.");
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
    public boolean isOfSums() {
        return true;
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

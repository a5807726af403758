package dev.anachron.check.measure;

import dev.anachron.base.Value;
import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.Violation;
import dev.anachron.history.Operation;
import dev.anachron.subject.Family;

import java.util.Comparator;

/** The greatest number of concurrent values that a store returned, for the client to merge. */
public final class MostSiblings extends AbstractMeasure {
    public MostSiblings() {
        super(
                "siblings.max",
                Family.NONE,
                MeasureWording.count(
                        "value(s) in one answer", "a read returned at most # value(s)"),
                "The most values that a read returned at once, since the store could not say which was the newest.");
    }

    @Override
    public double measure(Dossier run) {
        int most = 0;
        for (Operation operation : run.history().operations()) {
            if (operation.ok() && operation.isRead()) {
                most = Math.max(most, Value.siblings(operation.value()).size());
            }
        }
        return most;
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return ProofRoles.ofRead(
                run.history()
                        .reads()
                        .filter(read -> read.value() instanceof Value.Siblings)
                        .max(Comparator.comparingInt(
                                read -> Value.siblings(read.value()).size())),
                run);
    }
}

package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.ClientMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.Violation;
import dev.anachron.check.Violations;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;

/**
 * How many reads were stale: a newer write had been committed or acknowledged when they began. While a
 * committed write is not yet acknowledged, linearizability allows the older value.
 */
public final class StaleReads extends AbstractMeasure implements ClientMeasure {
    public StaleReads() {
        super(
                "stale-reads",
                "How many reads returned a value that had been overwritten before they began; overwritten"
                        + " means that a newer write was committed, or its client was told that it had been"
                        + " done. A write may be committed before that, so a stale read need not break"
                        + " linearizability.");
    }

    @Override
    public double measure(Dossier run, String clients) {
        int stale = 0;
        for (ReadStaleness read : Staleness.measured(run, clients)) {
            stale += read.stale() ? 1 : 0;
        }
        boolean noneSelected =
                Staleness.measured(run, clients).isEmpty() && !Staleness.of(run).isEmpty();
        return Staleness.isKnown(run) && !noneSelected ? stale : Double.NaN;
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return Violations.ofStalest(run, clients);
    }
}

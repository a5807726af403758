package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.Violation;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Progress.Stage;
import dev.anachron.subject.Family;
import dev.anachron.trace.TraceEvent.Noted;

/** The number of aborted transactions, which is the cost of isolation beside time. */
public final class Aborts extends AbstractMeasure {
    public Aborts() {
        super(
                "aborts",
                Family.NONE,
                MeasureWording.count(
                        "aborted attempt(s)", "# attempt(s) at a transaction (were) aborted"),
                "How many attempts at transactions were aborted; their clients try again.");
    }

    @Override
    public double measure(Dossier run) {
        if (run.clientsOnly() && IsolationChecker.judges(run.history())) {
            return (double) run.history().count(Outcome.FAIL);
        }
        return IsolationChecker.judges(run.history())
                ? run.trace()
                        .of(Noted.class)
                        .filter(noted -> noted.fact() instanceof Fact.Progress progress
                                && progress.stage() == Stage.ABORTED
                                && run.load().measuring().window().contains(noted.atNanos()))
                        .count()
                : Double.NaN;
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return Violation.Plain.ABORTS;
    }

    @Override
    public boolean followsWindow() {
        return true;
    }
}

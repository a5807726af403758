package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.ErrorCount;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.Violation;
import dev.anachron.check.lock.LostUpdate;
import dev.anachron.check.lock.MutualExclusion;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.check.txn.OverwrittenUpdates;
import dev.anachron.subject.Family;
import dev.anachron.subject.Gravity;
import dev.anachron.subject.Promise;

import java.util.List;
import java.util.Optional;

/** The number of lost updates of transactions, or of clients that relied on a lock. */
public final class LostUpdates extends AbstractMeasure implements ErrorCount {
    public LostUpdates() {
        super(
                "lost-updates",
                Family.LOST_UPDATES,
                MeasureWording.count("lost update(s)", "# update(s) (were) lost"),
                "How many acknowledged transactions, or writes under a lock, were overwritten by a client that had read"
                        + " before them and written after them, even if that client got no answer. A blind write loses no update.");
    }

    @Override
    public Gravity gravity() {
        return Gravity.LOST_UPDATE;
    }

    @Override
    public Optional<Promise> brokenByEach() {
        return Optional.of(Promise.MUTUAL_EXCLUSION);
    }

    public static List<LostUpdate> of(Dossier run) {
        return IsolationChecker.judges(run.history())
                ? OverwrittenUpdates.of(run)
                : LostUpdate.underLock(run);
    }

    @Override
    public double measure(Dossier run) {
        return of(run).size();
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return OverwrittenUpdates.of(run).stream()
                .findFirst()
                .map(first -> ProofRoles.among(List.of(first.lost(), first.by()), run))
                .orElseGet(() -> ProofRoles.of(new MutualExclusion(), run));
    }
}

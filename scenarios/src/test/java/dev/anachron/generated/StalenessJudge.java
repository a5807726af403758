package dev.anachron.generated;

import dev.anachron.base.SimTime;
import dev.anachron.check.ClientView;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.generated.Findings.Count;
import dev.anachron.history.Operation;

import java.util.List;
import java.util.Optional;

/** Stale reads and their staleness are at least those of a {@link Recount}, with and without the trace, and none is invented. */
final class StalenessJudge implements Judge {

    @Override
    public void judge(Result result, Findings findings) {
        long stale = 0;
        long longestNanos = 0;
        for (Recount object : result.recounted(findings)) {
            long before = stale;
            for (Operation read : object.reads()) {
                List<Operation> missed = object.missed(read);
                if (!missed.isEmpty()) {
                    stale++;
                    longestNanos = Math.max(
                            longestNanos, read.invokedNanos() - missed.get(0).returnedNanos());
                }
            }
            // A client may show its own writes even if its protocol stores nothing.
            if (stale > before
                    || object.reads().stream()
                            .anyMatch(read -> !read.client().equals(read.servedBy()))) {
                findings.compared(Count.STALE_READ, object.type(), stale > before);
            }
        }
        if (!result.transactions() && !findings.exempts(Exemption.LIES, result.hasLies())) {
            result.recounted(findings).forEach(object -> atMost(object, result, findings));
        }
        Dossier alone = Dossier.ofClients(ClientView.of(result.run().history()));
        atLeast((double) stale, "stale-reads", result, alone, findings);
        atLeast(SimTime.toMillis(longestNanos), "staleness.max", result, alone, findings);
        boolean oneCopy = result.is("linearizable", Status.VALID)
                || result.is("strict-serializable", Status.VALID);
        if (oneCopy && Result.measure("stale-reads", alone) > 0) {
            findings.defect("clients saw a stale read in a linearizable run", "");
        }
    }

    /** No read can miss a change that began after it. Nor can it miss one that had ended before its own value was written. */
    private static void atMost(Recount object, Result result, Findings findings) {
        for (ReadStaleness said : Staleness.of(result.judged().dossier())) {
            Operation read = said.read();
            if (said.stale() && read.command().key().equals(object.key())) {
                List<Operation> sources = object.changes().stream()
                        .filter(one -> object.type() == Recount.Type.REGISTER
                                && Changes.argument(one.command())
                                        .equals(Optional.of(read.value())))
                        .toList();
                if (object.changes().stream()
                        .noneMatch(one -> one.invokedNanos()
                                        <= read.invokedNanos() - said.staleNanos()
                                && (sources.isEmpty()
                                        || sources.stream()
                                                .anyMatch(source -> !Changes.before(one, source)
                                                        || source.invokedNanos()
                                                                <= read.invokedNanos()
                                                                        - said.staleNanos())))) {
                    findings.defect(
                            "staleness is invented",
                            read.text() + " at " + read.invokedNanos() + " by "
                                    + said.staleNanos());
                }
            }
        }
    }

    private static void atLeast(
            double counted, String measure, Result result, Dossier alone, Findings findings) {
        double said = result.judged().measure(measure);
        if (counted > 0 && !(said >= counted)) {
            findings.defect(
                    measure + (said == 0 ? " is 0 against the history" : " is too small"),
                    said + ", counted " + counted);
        }
        if (counted > 0 && !(Result.measure(measure, alone) >= counted)) {
            findings.defect(measure + " is too small without the trace", "counted " + counted);
        }
    }
}

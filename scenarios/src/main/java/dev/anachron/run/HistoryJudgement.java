package dev.anachron.run;

import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lost.NothingLost;
import dev.anachron.histories.KnownOrder;
import dev.anachron.histories.ObjectType;
import dev.anachron.histories.ReadHistory;
import dev.anachron.history.History;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.OverallVerdict;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the promises by which a recorded history of single operations is judged, and the findings
 * that decide the exit code. {@link ModelJudgement} judges the consistency models among them.
 */
public final class HistoryJudgement {
    /** The promises that decide instead of linearizability if a history has their objects. */
    private static final List<Promise> OF_WORKLOADS =
            List.of(Promise.NOTHING_LOST, Promise.UNIQUE_IDS);

    /** The promises that can be judged without a run, in the order of the catalogue. */
    public static final List<Promise> PROMISES = Stream.concat(
                    ModelJudgement.CHECKERS.stream().map(Checker::promise), OF_WORKLOADS.stream())
            .toList();

    private static final Verdict NO_COLLECTIONS = Verdict.unknown(
            "This is a promise about sets that only grow, queues that were emptied in the end, and"
                    + " counters that were read once more in the end; here is none.");

    private HistoryJudgement() {}

    /**
     * Judges a history from a file.
     *
     * @param budget the budget of each search; null for the default
     */
    public static List<Finding> of(ReadHistory read, AskedPromises asked, @Nullable Long budget) {
        List<Finding> findings = new ArrayList<>();
        if (asked.includes(Promise.NOTHING_LOST, read.kept() != null)) {
            findings.add(
                    read.order().realTime()
                            ? kept(read.history(), read.kept())
                            : nothingLost(Verdict.unknown(KnownOrder.NO_REAL_TIME)));
        }
        boolean hasIds = read.type() == ObjectType.UNIQUE_IDS;
        if (asked.includes(Promise.UNIQUE_IDS, hasIds)) {
            findings.add(RecordedIds.unique(read));
        }
        findings.addAll(new ModelJudgement(read.history(), budget).findings(asked, read.order()));
        return hasIds ? RecordedIds.withTests(findings, read.history()) : findings;
    }

    /**
     * The verdict on the promise of a store that only converges.
     *
     * @param kept the checker of that promise; null if there is no such promise for these objects
     */
    public static Finding kept(History history, @Nullable NothingLost kept) {
        return kept == null
                ? nothingLost(NO_COLLECTIONS)
                : new Finding(kept.promise(), kept.definition(), kept.check(Dossier.of(history)));
    }

    private static Finding nothingLost(Verdict verdict) {
        return new Finding(Promise.NOTHING_LOST, NothingLost.DEFINITION, verdict);
    }

    /**
     * The findings that decide the exit code: those that the user named, or else that of the
     * workload, or else that of linearizability.
     */
    public static List<Finding> deciding(List<Finding> findings, AskedPromises asked) {
        List<? extends Subject> deciding = switch (asked) {
            case AskedPromises.Only(List<Promise> named) -> named;
            case AskedPromises.All _ ->
                List.of(findings.stream()
                        .map(Finding::subject)
                        .filter(OF_WORKLOADS::contains)
                        .findFirst()
                        .orElse(Promise.LINEARIZABLE));
        };
        return findings.stream()
                .filter(finding -> deciding.contains(finding.subject()))
                .sorted(Comparator.comparingInt(finding -> deciding.indexOf(finding.subject())))
                .toList();
    }

    public static Status worst(List<Finding> findings) {
        return OverallVerdict.of(findings).status();
    }
}

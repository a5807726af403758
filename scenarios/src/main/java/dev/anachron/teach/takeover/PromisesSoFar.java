package dev.anachron.teach.takeover;

import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Limits;
import dev.anachron.report.story.Stories;
import dev.anachron.run.blame.StoryCauses;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Selects and orders the verdicts that the page shows while a reader steps through a run that may
 * not have ended yet.
 */
public final class PromisesSoFar {
    /** The promises about the end of a run, which a part of a run can neither keep nor break. */
    private static final List<Subject> EVENTUAL =
            List.of(Promise.CONVERGENCE, Promise.TERMINATION, Promise.NOTHING_LOST);

    /** Readers know these best. */
    private static final List<Subject> BEST_KNOWN = List.of(
            Promise.DURABILITY,
            Promise.MUTUAL_EXCLUSION,
            Promise.LINEARIZABLE,
            Promise.SERIALIZABLE,
            Promise.MONOTONIC_READS,
            Promise.READ_YOUR_WRITES,
            Promise.ELECTION_SAFETY);

    private PromisesSoFar() {}

    /**
     * The promises that were put to the test, the best known first. An exercise's goal precedes
     * them all.
     */
    public static List<Finding> of(Judged judged, boolean ended) {
        return Stream.concat(Limits.brokenIn(judged).stream(), judged.findings().stream())
                .filter(finding -> finding.verdict().tested()
                        && (ended || !EVENTUAL.contains(finding.subject())))
                .filter(finding -> finding.status() != Status.UNKNOWN
                        || !judged.operations().isEmpty())
                .sorted(Comparator.comparing(
                                (Finding finding) -> !judged.variant().expects(finding.subject()))
                        .thenComparingInt(finding -> BEST_KNOWN.contains(finding.subject())
                                ? BEST_KNOWN.indexOf(finding.subject())
                                : BEST_KNOWN.size()))
                .toList();
    }

    /** The story of a broken promise, or else its proof. */
    public static List<Evidence> story(Judged judged, Finding broken) {
        List<Evidence> story = new Stories(StoryCauses.of(judged)).steps(broken);
        return story.isEmpty() ? broken.verdict().evidence() : story;
    }
}

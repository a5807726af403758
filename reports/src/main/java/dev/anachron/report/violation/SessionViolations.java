package dev.anachron.report.violation;

import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;

import java.util.List;
import java.util.stream.Stream;

/** Finds the session guarantees that a run broke in a way that counts as harm. */
public final class SessionViolations {
    /** The promises whose violation a single client can see. */
    public static final List<Subject> PROMISES =
            List.of(Promise.READ_YOUR_WRITES, Promise.MONOTONIC_READS);

    private SessionViolations() {}

    /**
     * The broken session guarantees, such as read-your-writes. Each counts only if the variant has
     * an expectation about it or an old answer broke it; a value that no order of the changes
     * explains is another kind of error.
     */
    public static Stream<Subject> of(Judged judged) {
        return PROMISES.stream()
                .filter(promise -> Findings.named(judged, promise)
                        .filter(finding -> finding.status() == Status.INVALID)
                        .filter(finding ->
                                judged.variant().expects(promise) || isOldAnswer(finding, judged))
                        .isPresent());
    }

    private static boolean isOldAnswer(Finding finding, Judged judged) {
        if (finding.verdict().evidence().isEmpty()
                || (finding.subject().is(Promise.MONOTONIC_READS)
                        && !SimilarViolations.backwards(judged).isEmpty())) {
            return true;
        }
        Focus focus = Focus.of(finding, judged);
        return focus.inverted()
                || SimilarViolations.staleReads(judged.dossier())
                        .anyMatch(read -> read.equals(focus.wrong()));
    }
}

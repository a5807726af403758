package dev.anachron.report.harm;

import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Limits;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Trait;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Orders the broken promises and exceeded limits of a run. The table lists the first one first, and
 * {@code blame} examines it.
 */
public final class ViolationRanking {
    /** The reasons to put a violation first, the strongest first. */
    private enum Reason {
        UNMET,
        STORM,
        ASKED,
        EXPECTED,
        GRAVE,
        ASKED_LIMIT,
        WAIT,
        PROMISE,
        LIMIT
    }

    private ViolationRanking() {}

    /** The main violation: the first that the table of the run lists. */
    public static Optional<Finding> mostTelling(Judged judged) {
        return of(judged).stream().findFirst();
    }

    /** The broken promises and exceeded limits, ranked for the finding that is shown. */
    public static List<Finding> of(Judged judged) {
        Finding selected = judged.selected();
        boolean asks = !judged.asked().is(Subject.NONE);
        return of(judged, selected == null || asks ? judged.asked() : selected.subject());
    }

    public static List<Finding> of(Judged judged, Subject subject) {
        return ranked(judged, subject, Limits.brokenIn(judged));
    }

    /** Leaves out the limits, whose examples take time to find. */
    public static List<Finding> ofPromises(Judged judged, Subject subject) {
        return ranked(judged, subject, List.of());
    }

    private static List<Finding> ranked(Judged judged, Subject subject, List<Finding> limits) {
        List<Harm> harm = Harm.of(judged);
        List<Subject> gravestFirst = harm.stream().map(Harm::promise).toList();
        return Stream.concat(judged.findings().stream().filter(Findings::isProven), limits.stream())
                .sorted(Comparator.comparing(
                                (Finding finding) -> reason(finding, judged, subject, harm))
                        .thenComparing(finding -> !finding.subject().equals(subject.toldBy()))
                        .thenComparing(finding -> !gravestFirst.contains(finding.subject()))
                        .thenComparingInt(finding -> gravestFirst.indexOf(finding.subject())))
                .toList();
    }

    private static Reason reason(Finding finding, Judged judged, Subject subject, List<Harm> harm) {
        Subject name = finding.subject();
        boolean promise = Findings.named(judged, name).isPresent();
        if (judged.isUnmet(finding)) {
            return Reason.UNMET;
        } else if (name.is(Promise.NO_STORMS)) {
            return Reason.STORM;
        } else if (promise && name.equals(subject.toldBy())) {
            return Reason.ASKED;
        } else if (judged.expectsBroken(name)) {
            return Reason.EXPECTED;
        } else if (harm.stream()
                .anyMatch(done -> done.isGrave() && done.promise().equals(name))) {
            return Reason.GRAVE;
        } else if (name.equals(subject)) {
            return Reason.ASKED_LIMIT;
        } else if (name.has(Trait.OF_WAITS)) {
            return Reason.WAIT;
        }
        return promise ? Reason.PROMISE : Reason.LIMIT;
    }
}

package dev.anachron.report.harm;

import dev.anachron.base.Command;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.violation.SessionViolations;
import dev.anachron.subject.Gravity;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Trait;
import dev.anachron.workload.username.UsernameWorkload;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Something that went wrong in a run: a broken promise, or errors that are counted. The static
 * methods find a run's harms and rank them, so that answers name the gravest: lasting harm, then
 * broken rules of the nodes, then wrong answers.
 *
 * @param subject the promise or measure
 */
public record Harm(Subject subject) {

    /**
     * The promises and counts of errors that have a rank. A count precedes an equally grave
     * promise.
     */
    static final List<Subject> ORDER = Stream.<Subject>concat(
                    Measures.ALL.stream(), Arrays.stream(Promise.values()))
            .filter(subject -> subject.gravity() != Gravity.UNRANKED)
            .sorted(Comparator.comparing(Subject::gravity))
            .toList();

    /** Lists all harm of a run, the gravest first. Promises without a rank come last. */
    public static List<Harm> of(Judged judged) {
        return Stream.concat(ORDER.stream(), judged.findings().stream().map(Finding::subject))
                .distinct()
                .filter(subject -> happened(judged, subject))
                .map(Harm::new)
                .toList();
    }

    /** The place of a promise among all kinds of harm. */
    static int rank(Subject promise) {
        return IntStream.range(0, ORDER.size())
                .filter(i -> ORDER.get(i).toldBy().equals(promise))
                .findFirst()
                .orElse(ORDER.size());
    }

    private static boolean happened(Judged judged, Subject subject) {
        if (subject.is(Promise.CURSOR_STABILITY)
                && Findings.number(judged, Measures.LOST_UPDATES) == 0) {
            return false; // a transaction decided by an old value, but the store did the sums
        }
        if (SessionViolations.PROMISES.contains(subject)) {
            return SessionViolations.of(judged).anyMatch(subject::equals);
        }
        if (!subject.countsErrors()) {
            return Findings.is(judged, subject, Status.INVALID);
        }
        double count = Findings.number(judged, subject);
        if (Double.isNaN(count) || count == 0) {
            return false;
        }
        if (subject.is(Measures.DOUBLE_CLAIMS)) {
            return claimsNames(judged);
        }
        if (subject.gravity() == Gravity.WRONG_LAST_READ) {
            // The last read may only be out of date.
            return !(Findings.number(judged, Measures.STALE_READS) > 0)
                    || judged.variant().expects(subject)
                    || isKept(judged, Promise.CONVERGENCE);
        }
        return subject.brokenByEach().filter(promise -> isKept(judged, promise)).isEmpty();
    }

    /**
     * Whether clients claim names. Otherwise it is no error that two of them wrote an object which
     * they found empty.
     */
    private static boolean claimsNames(Judged judged) {
        return judged.setup().clients().stream()
                        .anyMatch(client -> UsernameWorkload.KIND.equals(client.workload()))
                || judged.operations().stream()
                        .anyMatch(operation -> operation.command() instanceof Command.PutIfAbsent);
    }

    /**
     * Whether a reader may be told that no write was lost. A lost update is no lost write, but
     * would sound like one.
     */
    public static boolean lostNothing(Judged judged) {
        return Findings.number(judged, Measures.LOST_WRITES) == 0
                && !(Findings.number(judged, Measures.LOST_UPDATES) > 0)
                && isKept(judged, Promise.DURABILITY);
    }

    /** Whether the promise was put to the test and held. */
    public static boolean isKept(Judged judged, Subject promise) {
        return Findings.named(judged, promise)
                .filter(finding -> finding.verdict().status() == Status.VALID
                        && finding.verdict().tested())
                .isPresent();
    }

    /** Whether this harm is more than a wrong answer. */
    public boolean isGrave() {
        return subject.gravity().extent() != Gravity.Extent.TRANSIENT;
    }

    public boolean isLasting() {
        return subject.gravity().extent() == Gravity.Extent.LASTING;
    }

    /** The promise whose violation explains this harm. */
    public Subject promise() {
        return subject.toldBy();
    }

    /** Whether a measure or promise names the same harm. */
    public boolean isAbout(Subject other) {
        return promise().equals(other.toldBy())
                || (subject.has(Trait.OF_LOST_UPDATES) && other.has(Trait.OF_LOST_UPDATES));
    }
}

package dev.anachron.report.harm;

import dev.anachron.base.Command;
import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Known;
import dev.anachron.report.Subject;
import dev.anachron.report.violation.SessionViolations;
import dev.anachron.workload.username.UsernameWorkload;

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

    /** Harm that lasts and that clients see, the gravest first. */
    static final List<Subject> LASTING = List.of(
            Known.AGREEMENT,
            Known.INTEGRITY,
            Known.VALIDITY,
            Known.LOST_WRITES,
            Known.DURABILITY,
            Known.MISSING_MONEY,
            Known.NO_OVERDRAFT,
            Known.LOST_UPDATES,
            Known.MUTUAL_EXCLUSION,
            Known.DOUBLE_CLAIMS,
            Known.SURPLUS_ADDITIONS,
            Known.LOST_ADDITIONS,
            Known.LOST_ITEMS,
            Known.RETURNED_ITEMS,
            Known.CONVERGENCE,
            Known.READ_UNCOMMITTED,
            Known.CURSOR_STABILITY);

    /** Broken rules of the nodes, which lead to such harm sooner or later. */
    static final List<Subject> NODE_RULES = List.of(
            Known.ELECTION_SAFETY,
            Known.STATE_MACHINE_SAFETY,
            Known.LEADER_COMPLETENESS,
            Known.LOG_MATCHING,
            Known.LEADER_APPEND_ONLY,
            Known.TOKEN_ORDER,
            Known.SESSION_LIFETIME,
            Known.NO_EXCEPTIONS,
            Known.NO_STORMS);

    /** Wrong or missing answers. A weak model comes before those that imply it. */
    private static final List<Subject> TRANSIENT = List.of(
            Known.TERMINATION,
            Known.READ_COMMITTED,
            Known.CONSTANT_TOTAL,
            Known.MONOTONIC_ATOMIC_VIEW,
            Known.READ_ATOMIC,
            Known.TRANSACTIONAL_CAUSAL,
            Known.SNAPSHOT_ISOLATION,
            Known.SERIALIZABLE,
            Known.STRICT_SERIALIZABLE,
            Known.MONOTONIC_READS,
            Known.STALE_READS,
            Known.SINGLE_SYSTEM_IMAGE,
            Known.READ_YOUR_WRITES,
            Known.LINEARIZABLE);

    static final List<Subject> ORDER =
            Stream.of(LASTING, NODE_RULES, TRANSIENT).flatMap(List::stream).toList();

    /** The errors that are counted in the last read, which may only be out of date. */
    private static final List<Subject> IN_LAST_READ =
            List.of(Known.LOST_ADDITIONS, Known.LOST_ITEMS, Known.RETURNED_ITEMS);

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
        if (subject.is(Known.CURSOR_STABILITY)
                && Findings.number(judged, Known.LOST_UPDATES) == 0) {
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
        if (subject.is(Known.DOUBLE_CLAIMS)) {
            return claimsNames(judged);
        }
        if (IN_LAST_READ.contains(subject)) {
            return !(Findings.number(judged, Known.STALE_READS) > 0)
                    || judged.variant().expects(subject.key())
                    || isKept(judged, Known.CONVERGENCE);
        }
        return subject.brokenByEach().filter(promise -> isKept(judged, promise)).isEmpty();
    }

    /** Whether clients claim names. Otherwise it is no error that two of them wrote an object which they found empty. */
    private static boolean claimsNames(Judged judged) {
        return judged.setup().clients().stream()
                        .anyMatch(client -> UsernameWorkload.KIND.equals(client.workload()))
                || judged.operations().stream()
                        .anyMatch(operation -> operation.command() instanceof Command.PutIfAbsent);
    }

    /** Whether a reader may be told that no write was lost. A lost update is no lost write, but would sound like one. */
    public static boolean lostNothing(Judged judged) {
        return Findings.number(judged, Known.LOST_WRITES) == 0
                && !(Findings.number(judged, Known.LOST_UPDATES) > 0)
                && isKept(judged, Known.DURABILITY);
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
        return isLasting() || NODE_RULES.contains(subject);
    }

    public boolean isLasting() {
        return LASTING.contains(subject);
    }

    /** The promise whose violation explains this harm. */
    public Subject promise() {
        return subject.toldBy();
    }

    /** Whether a measure or promise names the same harm. */
    public boolean isAbout(Subject other) {
        return promise().equals(other.toldBy())
                || (subject.isOfLostUpdates() && other.isOfLostUpdates());
    }
}

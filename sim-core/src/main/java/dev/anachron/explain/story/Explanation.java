package dev.anachron.explain.story;

import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.coordination.Wakings;
import dev.anachron.check.measure.Waits;
import dev.anachron.explain.Causes;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.Step;
import dev.anachron.explain.builder.NeededFaults;
import dev.anachron.explain.coordination.SessionSteps;
import dev.anachron.explain.outage.WaitStories;
import dev.anachron.explain.transaction.TransactionStories;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Finds the story of a broken promise. The evidence of its verdict is the subject. What happened is followed back along its
 * causes; what did not happen is followed forward, a request by {@code RequestPaths} and a change by {@code ChangePaths}.
 * The last claim is the cause that runs without some faults have confirmed.
 */
public final class Explanation {

    private Explanation() {}

    /**
     * The claims of the story in the order of time, with the conclusions at the end; empty if there is nothing to tell.
     *
     * @param subject the name of the checker, or of the measure whose limit is broken
     */
    public static List<Claim> of(String subject, Verdict verdict, Dossier run, Causes found) {
        if (verdict.status() != Status.INVALID) {
            return List.of();
        }
        Causes causes =
                Waits.isAbout(subject) ? WaitStories.ofToldWaits(subject, run, found) : found;
        List<Claim> claims = new ArrayList<>(TransactionStories.of(subject, verdict, run, causes));
        if (claims.isEmpty() && Waits.isAbout(subject)) {
            claims.addAll(WaitStories.ofWaits(subject, run, causes));
        }
        if (claims.isEmpty()) {
            claims.addAll(EvidenceStories.of(subject, verdict, run, causes));
        }
        if (claims.isEmpty() && !run.trace().events().isEmpty()) {
            claims.addAll(LimitStories.of(subject, run, causes));
        }
        if (!claims.isEmpty()) {
            NeededFaults.cause(
                            claims.stream().mapToLong(Claim::atNanos).max().orElseThrow(),
                            run,
                            causes)
                    .ifPresent(claims::add);
            boolean isTold = claims.stream()
                    .anyMatch(claim -> claim instanceof OutageClaim.Outage
                            || claim instanceof Conclusion.Returned);
            LargestBreach.of(verdict, run)
                    .filter(remark ->
                            !isTold && !LargestBreach.isAboutNeedlessFault(remark, claims, causes))
                    .ifPresent(claims::add);
        }
        new Claims(claims)
                .first(OutageClaim.Outage.class)
                .filter(told -> Waits.isAbout(subject))
                .ifPresent(
                        told -> claims.addAll(WaitStories.afterFault(subject, told, run, causes)));
        return List.copyOf(claims);
    }

    /** The first steps of the clients of a coordination service, whether or not a promise broke. */
    public static List<Claim> ofSessions(Dossier run) {
        List<Claim> steps = SessionSteps.of(run);
        if (!steps.isEmpty()) {
            run.trace()
                    .of(ProcessChanged.class)
                    .forEach(change -> steps.add(new Step.Processes(
                            change.atNanos(),
                            change.change(),
                            List.of(change.node()),
                            change.fault())));
        }
        return steps.stream()
                .sorted(Comparator.comparingLong(Claim::atNanos))
                .limit(SessionSteps.AT_MOST)
                .toList();
    }

    /** Whether the story of a promise consists of such steps. */
    public static boolean isAboutSessions(String subject, Dossier run) {
        return (subject.equals("mutual-exclusion")
                        || Checkers.COORDINATION.stream()
                                .anyMatch(checker -> checker.name().equals(subject)))
                && Wakings.possible(run);
    }
}

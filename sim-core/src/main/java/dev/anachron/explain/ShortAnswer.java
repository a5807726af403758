package dev.anachron.explain;

import dev.anachron.base.Interval;
import dev.anachron.base.Version;
import dev.anachron.explain.OutageClaim.Stretch;
import dev.anachron.spi.Fact;
import dev.anachron.spi.internal.TransactionStep;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shortens a story to the few claims that a reader sees first: its faults, up to three claims that
 * show the mechanism, and the outcome.
 */
public final class ShortAnswer {
    private static final int REASONS_AT_MOST = 3;

    private static final List<Class<?>> CONCLUSIONS = List.of(
            Conclusion.class,
            ConsensusClaim.Disagreed.class,
            ConsensusClaim.RuleBroken.class,
            OutageClaim.Outage.class,
            OutageClaim.Elections.class,
            NodeClaim.Misordered.class,
            NodeClaim.SameId.class,
            NodeClaim.Lagging.class,
            CoordinationClaim.Forgotten.class,
            CoordinationClaim.EndedEarly.class,
            CoordinationClaim.OldCopy.class,
            CoordinationClaim.Herd.class,
            TransactionClaim.NoSerialOrder.class,
            TransactionClaim.DirtyRead.class,
            TransactionClaim.Forgotten.class,
            TransactionClaim.CommittedTwice.class,
            TransactionClaim.Unvoted.class,
            TransactionClaim.Deadlock.class,
            TransactionClaim.Blocked.class,
            TransactionClaim.OwnWait.class);

    /**
     * Each row is a mechanism: the kind of claim that shows it, then the kinds that add detail. The
     * first row whose first kind occurs in the story is used, so causes come before their effects.
     * A kind that is listed twice selects two claims.
     */
    private static final List<List<Class<?>>> MECHANISMS = List.of(
            List.of(
                    GeneralsClaim.Decided.class,
                    GeneralsClaim.Traitors.class,
                    GeneralsClaim.Passed.class,
                    GeneralsClaim.Decided.class),
            List.of(CoordinationClaim.WrongRelease.class, EventClaim.TakenLate.class),
            List.of(
                    EventClaim.SentUnderLock.class,
                    ReplicationClaim.ClockError.class,
                    EventClaim.Stated.class,
                    ReplicationClaim.Rule.class,
                    EventClaim.TakenLate.class),
            List.of(CoordinationClaim.SecondNode.class),
            List.of(CoordinationClaim.NotDeleted.class),
            List.of(CoordinationClaim.SilentOwner.class),
            List.of(CoordinationClaim.Unlisted.class, EventClaim.Holder.class),
            List.of(EventClaim.Informed.class, EventClaim.Informed.class),
            List.of(NodeClaim.Loop.class),
            List.of(ReplicationClaim.Survived.class),
            List.of(NodeClaim.Unread.class),
            List.of(TransactionClaim.SkewedSnapshot.class),
            List.of(TransactionClaim.SplitSnapshot.class),
            List.of(TransactionClaim.Missed.class, TransactionClaim.Unchecked.class),
            List.of(TransactionClaim.Blocked.class, TransactionClaim.Undelivered.class),
            List.of(TransactionClaim.Undelivered.class),
            List.of(ConsensusClaim.Forgot.class),
            List.of(ConsensusClaim.VotedTwice.class),
            List.of(ConsensusClaim.VotedForOlderLog.class),
            List.of(ConsensusClaim.Miscounted.class),
            List.of(ConsensusClaim.Removed.class),
            List.of(ConsensusClaim.KeptConflictingEntry.class),
            List.of(ConsensusClaim.BrokePromise.class),
            List.of(ConsensusClaim.Restored.class),
            List.of(ConsensusClaim.OutOfOrder.class),
            List.of(ConsensusClaim.Misplaced.class),
            List.of(ConsensusClaim.PassedOver.class),
            List.of(ConsensusClaim.Unready.class),
            List.of(ConsensusClaim.SameBallot.class),
            List.of(
                    ConsensusClaim.Reported.class,
                    ConsensusClaim.Proposed.class,
                    ReplicationClaim.Rule.class),
            List.of(
                    ConsensusClaim.Members.class,
                    ConsensusClaim.Members.class,
                    ReplicationClaim.Rule.class),
            List.of(
                    ConsensusClaim.Quorum.class,
                    ReplicationClaim.Rule.class,
                    ConsensusClaim.Quorum.class,
                    ConsensusClaim.Proposed.class),
            List.of(
                    ConsensusClaim.Committed.class,
                    ReplicationClaim.Rule.class,
                    ConsensusClaim.Elected.class),
            List.of(
                    ConsensusClaim.Elected.class,
                    ConsensusClaim.Elected.class,
                    ReplicationClaim.Rule.class),
            List.of(
                    ReplicationClaim.Executed.class,
                    ReplicationClaim.Retried.class,
                    Path.Messages.class,
                    EventClaim.Disturbed.class),
            List.of(ReplicationClaim.Believed.class, ReplicationClaim.Contradicted.class),
            List.of(ReplicationClaim.KeptLast.class, ReplicationClaim.KeptLast.class),
            List.of(
                    ReplicationClaim.Outnumbered.class,
                    ReplicationClaim.Stamped.class,
                    ReplicationClaim.Stamped.class),
            List.of(ReplicationClaim.Unflushed.class, ReplicationClaim.Confirmed.class),
            List.of(
                    ReplicationClaim.Replaced.class,
                    ReplicationClaim.Gone.class,
                    ReplicationClaim.Stamped.class,
                    ReplicationClaim.Stamped.class),
            List.of(ReplicationClaim.Decided.class, ReplicationClaim.Merged.class),
            List.of(ReplicationClaim.Merged.class),
            List.of(ReplicationClaim.HintDiscarded.class, ReplicationClaim.Confirmed.class),
            List.of(
                    EventClaim.Unaware.class,
                    ReplicationClaim.ClockError.class,
                    EventClaim.Answered.class,
                    Path.Messages.class),
            List.of(ReplicationClaim.LedOn.class, Path.Refused.class),
            List.of(ReplicationClaim.Unsaved.class),
            List.of(
                    ReplicationClaim.ElectedWithout.class,
                    ReplicationClaim.Rule.class,
                    ReplicationClaim.Rule.class,
                    Path.Refused.class,
                    ReplicationClaim.Holders.class),
            List.of(
                    ReplicationClaim.Gone.class,
                    ReplicationClaim.Older.class,
                    EventClaim.Outdated.class,
                    ReplicationClaim.Rule.class),
            List.of(ReplicationClaim.InPlace.class),
            List.of(
                    ReplicationClaim.Overlap.class,
                    ReplicationClaim.Unrepaired.class,
                    Path.Refused.class,
                    EventClaim.Stated.class,
                    ReplicationClaim.Confirmed.class,
                    Path.Messages.class),
            List.of(
                    ReplicationClaim.Heard.class,
                    ReplicationClaim.Unrepaired.class,
                    ReplicationClaim.Confirmed.class,
                    Path.Refused.class,
                    EventClaim.Stated.class,
                    ReplicationClaim.Holders.class,
                    Path.Messages.class),
            List.of(EventClaim.ForeignMarker.class),
            List.of(
                    ReplicationClaim.Behind.class,
                    ReplicationClaim.Rule.class,
                    ReplicationClaim.ClockError.class,
                    Path.Messages.class),
            List.of(
                    ReplicationClaim.Lacked.class,
                    ReplicationClaim.Lacked.class,
                    ReplicationClaim.Rule.class,
                    ReplicationClaim.Older.class,
                    Path.Messages.class),
            List.of(EventClaim.Belated.class),
            List.of(NodeClaim.Unreached.class, Path.Messages.class),
            List.of(NodeClaim.Refusal.class),
            List.of(
                    Path.Messages.class,
                    ReplicationClaim.Holders.class,
                    ReplicationClaim.Rule.class),
            List.of(EventClaim.Disturbed.class, ReplicationClaim.Stamped.class),
            List.of(ReplicationClaim.Rule.class),
            List.of(EventClaim.Woken.class),
            List.of(EventClaim.Seen.class, EventClaim.Seen.class, EventClaim.Answered.class));

    private ShortAnswer() {}

    /** Whether a claim is a conclusion of its story, rather than a step or an extra remark. */
    public static boolean concludes(Claim claim) {
        return !claim.isBesideStory()
                && !(claim instanceof Conclusion.Stormed)
                && CONCLUSIONS.stream().anyMatch(kind -> kind.isInstance(claim));
    }

    /**
     * The last conclusion of a story; without one, its first storm, exception, traffic count,
     * refusal or abort.
     */
    public static Optional<Claim> outcome(List<Claim> story) {
        return story.stream()
                .filter(ShortAnswer::concludes)
                .reduce((_, later) -> later)
                .or(() -> story.stream()
                        .filter(claim -> claim instanceof Conclusion.Stormed
                                || claim instanceof NodeClaim.Threw
                                || claim instanceof NodeClaim.Traffic
                                || claim instanceof NodeClaim.Refusal
                                || (claim instanceof TransactionClaim.TransactionStepClaim step
                                        && step.entry().is(TransactionStep.Aborted.class)))
                        .findFirst());
    }

    /** The decisive claims in the order of the story. */
    public static List<Claim> reasons(List<Claim> story) {
        return story.stream().filter(ranked(story)::contains).toList();
    }

    /** The faults, the decisive claims and the outcome, in the order of the story. */
    public static List<Claim> brief(List<Claim> story) {
        List<Claim> steps =
                story.stream().filter(claim -> !claim.isBesideStory()).toList();
        Claim outcome = outcome(story).orElse(null);
        List<Claim> shown = new ArrayList<>(decisive(new Claims(steps), outcome));
        // The length of an outage says when its fault ended.
        steps.stream()
                .filter(claim -> beginsFault(claim)
                        || (claim instanceof EventClaim.Fault && !(outcome instanceof OutageClaim)))
                .forEach(shown::add);
        return story.stream()
                .filter(claim -> shown.contains(claim)
                        || claim.equals(outcome)
                        || claim instanceof OutageClaim.Outlasted)
                .map(ShortAnswer::withoutEntry)
                .toList();
    }

    private static List<Claim> decisive(Claims steps, @Nullable Claim outcome) {
        List<Claim> reasons = new ArrayList<>(ranked(steps.list()));
        if (outcome instanceof OutageClaim.Outage
                && steps.has(Path.Leaderless.class)
                && steps.has(OutageClaim.TimedOut.class)
                && !steps.has(OutageClaim.Candidacies.class)) {
            // An ordinary failover is told by its election, and by the rest of the client's wait.
            return Stream.of(
                            Path.Leaderless.class,
                            OutageClaim.TimedOut.class,
                            EventClaim.Stated.class,
                            OutageClaim.TimeSpent.class)
                    .<Claim>flatMap(kind -> steps.last(kind).stream())
                    .toList();
        } else if (outcome instanceof TransactionClaim) {
            // The commits show the client of each transaction, and the order in which they ended.
            steps.all(TransactionClaim.TransactionStepClaim.class)
                    .filter(claim -> outcome instanceof TransactionClaim.NoSerialOrder
                            && claim.entry().is(TransactionStep.Committed.class))
                    .forEach(reasons::add);
        } else if (reasons.isEmpty()) {
            int end = outcome == null ? steps.list().size() : steps.list().indexOf(outcome);
            reasons.addAll(steps.list().subList(Math.max(0, end - REASONS_AT_MOST), end));
        }
        // The order in which a woken node handled its waiting messages is always a reason.
        steps.all(EventClaim.Disturbed.class)
                .filter(woken -> woken.next() != null)
                .forEach(reasons::add);
        // The fault implies the messages that it lost or delayed.
        reasons.subList(Math.min(1, reasons.size()), reasons.size())
                .removeIf(claim ->
                        claim instanceof Path.Messages messages && messages.fault() != null);
        return Collections.unmodifiableList(reasons);
    }

    /**
     * Takes the log entry out of an answer, since no sentence of a brief story explains entries.
     */
    private static Claim withoutEntry(Claim claim) {
        return claim instanceof EventClaim.Answered answer
                ? new EventClaim.Answered(
                        answer.atNanos(),
                        answer.operation(),
                        answer.server(),
                        answer.served(),
                        Version.NONE,
                        answer.item())
                : claim;
    }

    private static boolean beginsFault(Claim claim) {
        return claim instanceof EventClaim.Clock
                || (claim instanceof EventClaim.Fault fault && fault.event().began())
                || (claim instanceof EventClaim.Processes stop
                        && stop.change() != Change.RESTARTED
                        && stop.change() != Change.RESUMED);
    }

    /**
     * The decisive claims, the most important first: the claim that shows the mechanism, and then
     * those that add detail.
     */
    public static List<Claim> ranked(List<Claim> story) {
        List<Claim> candidates = new ArrayList<>(story);
        Claim outcome = outcome(story).orElse(null);
        candidates.remove(outcome);
        // Of the plain facts, only the end of a lease and a change of the ring show a mechanism.
        candidates.removeIf(claim -> claim instanceof EventClaim.Stated stated
                && !(stated.noted().fact() instanceof Fact.Ring)
                && !(stated.noted().fact() instanceof Fact.Lease lease
                        && lease.change() == Fact.Lease.Change.EXPIRED));
        if (outcome instanceof TransactionClaim.Deadlock) {
            candidates.removeIf(EventClaim.Disturbed.class::isInstance);
        }
        Claims steps = new Claims(candidates);
        List<Class<?>> mechanism = MECHANISMS.stream()
                .filter(kinds -> steps.has(kinds.getFirst()))
                .findFirst()
                .orElse(List.of());
        List<Claim> selected = new ArrayList<>();
        for (Class<?> kind : mechanism) {
            steps.last(kind)
                    .map(Claim.class::cast)
                    .filter(candidates::remove)
                    .ifPresent(selected::add);
        }
        boolean isWait = outcome instanceof OutageClaim
                && selected.stream().limit(1).noneMatch(CoordinationClaim.class::isInstance);
        List<Claim> reasons = outcome != null && (selected.isEmpty() || isWait)
                ? reasonsForWait(outcome, steps)
                : selected;
        return reasons.stream().limit(REASONS_AT_MOST).toList();
    }

    /**
     * The most telling claims about the longest stretch of an outage, or about the first change of
     * leader.
     */
    private static List<Claim> reasonsForWait(Claim end, Claims steps) {
        List<Stretch> stretches = switch (end) {
            case OutageClaim.Elections elections -> elections.stretches();
            case OutageClaim.Outage outage -> outage.stretches();
            default -> List.of();
        };
        List<Claim> longest =
                stretches.isEmpty() ? List.of() : stretches.getFirst().claims();
        if (end instanceof OutageClaim.Elections) {
            return longest;
        } else if (longest.isEmpty()) {
            return steps.all(OutageClaim.TimeSpent.class).map(Claim.class::cast).toList();
        } else if (longest.getFirst() instanceof RollCall call && call.tooFew()) {
            return List.of(call);
        }
        if (steps.has(OutageClaim.Candidacies.class) && steps.has(Path.Refused.class)) {
            Stream<Path.Refused> votes = steps.all(Path.Refused.class);
            return Stream.<Claim>concat(steps.all(OutageClaim.Candidacies.class), votes)
                    .toList();
        }
        Interval time = stretches.getFirst().time();
        Stream<OutageClaim.TimedOut> timeouts = steps.all(OutageClaim.TimedOut.class)
                .filter(timedOut ->
                        time.overlapNanos(timedOut.atNanos() - timedOut.nanos(), timedOut.atNanos())
                                > 0);
        return Stream.concat(longest.stream().limit(2), timeouts).toList();
    }
}

package dev.anachron.explain.story;

import dev.anachron.base.Command;
import dev.anachron.check.Change;
import dev.anachron.check.Dossier;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.Verdict;
import dev.anachron.check.Violation;
import dev.anachron.check.Violations;
import dev.anachron.check.coordination.Wakings;
import dev.anachron.check.lock.MutualExclusion;
import dev.anachron.explain.Claim;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.builder.FactStory;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.explain.coordination.LockStory;
import dev.anachron.explain.coordination.SessionSteps;
import dev.anachron.explain.coordination.SessionStory;
import dev.anachron.explain.coordination.WatchStory;
import dev.anachron.explain.copy.ChangesStory;
import dev.anachron.explain.copy.DivergenceStory;
import dev.anachron.explain.copy.DoubleClaimStory;
import dev.anachron.explain.copy.EmptyReadStory;
import dev.anachron.explain.copy.ForeignMarkers;
import dev.anachron.explain.copy.LateWriteStory;
import dev.anachron.explain.copy.LossStory;
import dev.anachron.explain.copy.ReadStory;
import dev.anachron.explain.copy.ReturnedItemStory;
import dev.anachron.explain.copy.WorkloadStory;
import dev.anachron.explain.outage.ElectionStory;
import dev.anachron.explain.outage.OutageStory;
import dev.anachron.explain.transaction.TransactionStories;
import dev.anachron.explain.transaction.TransactionStory;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The entry to stories: picks the story class that fits a verdict's {@link Violation}, and returns
 * its claims. A story uses only the trace of one run. It follows events back to their causes, and
 * follows missing answers or copies forward to where they ended.
 */
public final class Explanation {

    private Explanation() {}

    /**
     * The claims of the story in the order of time, with the conclusions at the end; empty if there
     * is nothing to tell.
     */
    public static List<Claim> of(Verdict verdict, Dossier run) {
        Violation violation = Violations.of(verdict, run);
        List<Claim> claims = new ArrayList<>(TransactionStories.of(violation, run));
        Dossier part = claims.isEmpty() ? Violations.part(violation, verdict, run) : run;
        if (claims.isEmpty()) {
            claims.addAll(of(violation, run, new StoryBuilder(part)));
        }
        LeaderAtFault.insertInto(claims, part);
        LargestBreach.of(verdict, violation, run)
                .filter(remark -> !claims.isEmpty())
                .ifPresent(claims::add);
        return List.copyOf(claims);
    }

    private static List<Claim> of(Violation violation, Dossier run, StoryBuilder story) {
        return switch (violation) {
            case Violation.WrongAnswer wrong -> {
                ForeignMarkers.of(wrong.answer(), run).ifPresent(story::add);
                yield ReadStory.of(wrong, story);
            }
            case Violation.LostWrite lost ->
                lost.write().command() instanceof Command.Transaction
                        ? TransactionStory.of(List.of(lost.write()), story)
                        : LossStory.of(Change.of(lost.write()), story);
            case Violation.LostEntry lost ->
                LossStory.of(new Change(lost.entry(), null, null), story);
            case Violation.Divergence reads ->
                DivergenceStory.of(reads.first(), reads.other(), story);
            case Violation.ReturnedItem back ->
                ReturnedItemStory.of(back.removal(), back.read(), story);
            case Violation.LateWrite late ->
                LateWriteStory.of(late.write(), late.missed(), late.found(), story);
            case Violation.Conflict conflict -> ofConflict(conflict, run, story);
            case Violation.BrokenInvariant broken ->
                isAboutSessions(broken, run)
                        ? SessionStory.of(broken.facts(), story)
                        : ofFacts(broken.facts(), story);
            case Violation.BrokenStep broken -> FactStory.of(broken, story);
            case Violation.Outage _, Violation.Elections _, Violation.Plain _, Violation.Exceeded _
            when run.trace().events().isEmpty() -> List.of();
            case Violation.Outage outage ->
                new OutageStory(
                                story,
                                outage.client(),
                                outage.time(),
                                outage.kind(),
                                outage.replicas())
                        .tell();
            case Violation.Elections elections -> new ElectionStory(story, elections.time()).tell();
            case Violation.Plain plain -> ofPlain(plain, run, story);
            case Violation.Exceeded exceeded ->
                throw new IllegalArgumentException(
                        "A story needs an example of " + exceeded.subject().key());
        };
    }

    private static List<Claim> ofPlain(Violation.Plain violation, Dossier run, StoryBuilder story) {
        return switch (violation) {
            case STORM -> StormStory.of(story);
            case EXCEPTION ->
                ExceptionStory.of(run.trace().aftermath().exceptions().getFirst(), story);
            case WAKE_UPS -> WatchStory.ofHerd(story);
            case MESSAGES -> ofTraffic(run.trace());
            case LAG -> LagStory.of(story);
            case NONE, CONTRADICTION, ABORTS, MISSING_MONEY -> List.of();
        };
    }

    private static List<Claim> ofConflict(
            Violation.Conflict conflict, Dossier run, StoryBuilder story) {
        List<Operation> operations = conflict.operations();
        Operation last = operations.getLast();
        return switch (conflict.kind()) {
            case CYCLE, WRONG_TOTAL, OVERDRAFT -> TransactionStory.of(operations, story);
            case CHANGES ->
                orElse(
                        operations.stream()
                                        .allMatch(
                                                operation -> operation.command().locks())
                                ? of(new MutualExclusion().judge(run), run)
                                : List.of(),
                        () -> ChangesStory.of(operations, story));
            case DOUBLE_CLAIM ->
                orElse(
                        DoubleClaimStory.of(operations, story),
                        () -> of(ProofRoles.among(operations, run), run, story));
            case EMPTY_READS -> EmptyReadStory.of(operations, story);
            case UNLOCKED_WRITE -> LockStory.of(last, story);
            case REFUSED_WRITE -> LockStory.ofRefused(last, story);
            case OLD_COPY -> WatchStory.ofCopy(last, story);
            case WORKLOAD -> WorkloadStory.of(operations, story);
        };
    }

    private static List<Claim> ofFacts(List<Noted> facts, StoryBuilder story) {
        Noted first = facts.getFirst();
        Noted last = facts.getLast();
        return first.fact() instanceof Fact.Event
                ? ClockStory.of(first, last, story)
                : orElse(
                        first.fact() instanceof Fact.Lease
                                ? LockStory.ofTwoHolds(first, last, story)
                                : GeneralsStory.of(facts, story),
                        () -> FactStory.of(facts, story));
    }

    private static List<Claim> orElse(List<Claim> special, Supplier<List<Claim>> general) {
        return special.isEmpty() ? general.get() : special;
    }

    private static List<Claim> ofTraffic(Trace trace) {
        Map<String, Long> byType = new TreeMap<>();
        trace.of(Sent.class).forEach(sent -> byType.merge(sent.message().type(), 1L, Long::sum));
        return byType.entrySet().stream()
                .max(Comparator.comparingLong(Map.Entry::getValue))
                .<Claim>map(most -> new NodeClaim.Traffic(
                        trace.endNanos(), trace.events().sent(), most.getKey(), most.getValue()))
                .stream()
                .toList();
    }

    /** The first steps of the clients of a coordination service, whether or not a promise broke. */
    public static List<Claim> ofSessions(Dossier run) {
        List<Claim> steps = SessionSteps.of(run);
        if (!steps.isEmpty()) {
            run.trace()
                    .of(FaultChanged.class)
                    .filter(fault -> fault.description().type() == FaultType.PARTITION)
                    .forEach(fault -> steps.add(new EventClaim.Fault(fault.atNanos(), fault)));
            run.trace()
                    .of(ProcessChanged.class)
                    .forEach(change -> steps.add(new EventClaim.Processes(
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

    /** Whether a violation concerns the sessions, locks or watches of a coordination service. */
    public static boolean isAboutSessions(Violation violation, Dossier run) {
        return violation instanceof Violation.BrokenInvariant broken
                && broken.facts().stream()
                        .map(Noted::fact)
                        .anyMatch(fact -> fact instanceof Fact.Lease
                                || fact instanceof Fact.Informed
                                || fact instanceof Fact.SessionEnds)
                && Wakings.possible(run);
    }
}

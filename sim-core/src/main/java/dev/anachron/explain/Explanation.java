package dev.anachron.explain;

import dev.anachron.base.Shards;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.coordination.Wakings;
import dev.anachron.check.invariant.Durability;
import dev.anachron.check.invariant.NoExceptions;
import dev.anachron.check.lock.FencedWrites;
import dev.anachron.check.measure.EmptyReads;
import dev.anachron.check.measure.ReturnedItems;
import dev.anachron.check.measure.Waits;
import dev.anachron.check.observed.ObservedStaleness;
import dev.anachron.check.order.WriteOrder;
import dev.anachron.check.staleness.CommitTimes;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.spi.Request;
import dev.anachron.trace.Reason;
import dev.anachron.trace.Span;
import dev.anachron.trace.Storm;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Input;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the story of a broken promise. The evidence of its verdict is the subject. What happened is followed back along its
 * causes; what did not happen is followed forward, a request by {@link RequestPaths} and a change by {@link ChangePaths}.
 * The last claim is the cause that runs without some faults have confirmed.
 */
public final class Explanation {
    private static final String DURABILITY = "durability";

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
        Causes causes = Waits.isAbout(subject) ? WaitStories.ofToldWaits(subject, run, found) : found;
        List<Claim> claims =
                new ArrayList<>(Waits.isAbout(subject) ? WaitStories.ofWaits(subject, run, causes) : List.of());
        if (claims.isEmpty()) {
            claims.addAll(ofEvidence(subject, verdict, run, causes));
        }
        if (!claims.isEmpty()) {
            NeededFaults.cause(claims.stream().mapToLong(Claim::atNanos).max().orElseThrow(), run, causes)
                    .ifPresent(claims::add);
            boolean isTold = claims.stream()
                    .anyMatch(claim -> claim instanceof Conclusion.Outage
                            || claim instanceof Conclusion.Returned);
            largest(verdict, run)
                    .filter(remark -> !isTold && !isAboutNeedlessFault(remark, claims, causes))
                    .ifPresent(claims::add);
        }
        return List.copyOf(claims);
    }


    /** The first reason that no node gives in another run, if its node handled the same input at the same moment there. */
    public static Optional<Path> firstDifference(Trace run, Trace other) {
        Set<String> theirs = other.reasons().stream()
                .map(Reason::why)
                .collect(Collectors.toCollection(TreeSet::new));
        return run.reasons().stream()
                .filter(reason -> !theirs.contains(reason.why()))
                .findFirst()
                .flatMap(reason -> input(reason, run)
                        .filter(own -> input(reason, other)
                                .filter(same -> same.atNanos() == own.atNanos())
                                .isPresent())
                        .map(own -> Reasons.claim(
                                reason,
                                own instanceof Delivered message
                                                && message.from().equals(reason.party())
                                        ? message.message().type()
                                        : "")));
    }

    /** The refusal that nodes gave most often. */
    public static Optional<Path.Refused> commonestRefusal(Trace trace) {
        Reasons reasons = new Reasons();
        trace.reasons().forEach(reason -> reasons.add(reason, ""));
        return reasons.refusals().stream().findFirst();
    }

    private static Optional<Input> input(Reason reason, Trace trace) {
        return trace.of(Input.class)
                .filter(input -> input.number() == reason.cause())
                .findFirst()
                .filter(input -> input.process().equals(reason.node()));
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



    private static List<Claim> ofEvidence(
            String subject, Verdict verdict, Dossier run, Causes causes) {
        if (subject.equals(Storm.PROMISE)) {
            return StormStory.of(new StoryBuilder(run, causes));
        }
        if (subject.equals(NoExceptions.NAME)) {
            return ExceptionStory.of(
                    run.trace().aftermath().exceptions().get(0), new StoryBuilder(run, causes));
        }
        List<Operation> blamed = blamed(verdict, run.history());
        List<Noted> facts = verdict.evidence().stream()
                .flatMap(piece -> Stream.ofNullable(piece.noted()))
                .toList();
        if (Checkers.isOfSteps(subject)) {
            long atNanos = verdict.evidence().get(verdict.evidence().size() - 1).atNanos();
            return FactStory.of(
                    facts,
                    new Conclusion.WrongStep(atNanos, subject, verdict.reason()),
                    new StoryBuilder(run.part(verdict), causes));
        }
        if (IsolationChecker.judges(run.history())) {
            return blamed.isEmpty()
                    ? List.of()
                    : TransactionStory.of(
                            subject.equals(DURABILITY) ? blamed.subList(0, 1) : blamed,
                            new StoryBuilder(run, causes));
        }
        StoryBuilder story = new StoryBuilder(run.part(verdict), causes);
        if (Checkers.OF_WORKLOADS.stream().anyMatch(checker -> checker.name().equals(subject))) {
            return WorkloadStory.of(blamed, story);
        } else if (isAboutSessions(subject, run)) {
            return SessionSteps.story(verdict, facts, story);
        } else if (subject.equals(EmptyReads.NAME) && !blamed.isEmpty()) {
            return EmptyReadStory.of(new EmptyReads().errors(story.part), story);
        } else if (subject.equals(ReturnedItems.NAME) && blamed.size() == 2) {
            return ReturnedItemStory.of(blamed.get(0), blamed.get(1), story);
        }
        List<Claim> ofLock = blamed.stream()
                .filter(FencedWrites::is)
                .reduce((one, later) -> later)
                .map(write -> LockStory.of(write, story))
                .orElse(List.of());
        if (!ofLock.isEmpty()) {
            return ofLock;
        }
        Optional<Operation> read = wrongRead(blamed, story.part);
        if (read.isPresent()) {
            foreignMarker(read.get(), run).ifPresent(story::add);
            return ReadStory.of(read.get(), blamed, story);
        }
        if (blamed.stream().anyMatch(one -> one.ok() && one.isRead() && one.servedBy() == null)) {
            return List.of(); // without its node, nothing is known about a read
        }
        List<Operation> changes = blamed.stream()
                .filter(one -> one.ok() && !one.isRead() && one.servedBy() != null)
                .toList();
        Optional<Change> lost = Stream.concat(
                        changes.stream()
                                .filter(Durability.lost(story.part)::contains)
                                .map(Change::of),
                        verdict.evidence().stream()
                                .map(Evidence::entry)
                                .filter(entry -> !entry.equals(Version.NONE))
                                .map(entry -> new Change(entry, null, null)))
                .findFirst();
        boolean answerIsWrong = changes.size() > 1
                && !subject.equals(DURABILITY)
                && changes.stream().anyMatch(one -> one.command().answers());
        if (lost.isPresent() && !answerIsWrong) {
            return LossStory.of(lost.get(), story);
        }
        return !changes.isEmpty()
                ? ChangesStory.of(changes, story)
                : facts.isEmpty() ? List.of() : FactStory.of(facts, story);
    }

    private static List<Operation> blamed(Verdict verdict, History history) {
        return verdict.evidence().stream()
                .filter(piece -> piece.operation() >= 0)
                .flatMap(piece -> history.find(piece.operation()).stream())
                .distinct()
                .toList();
    }

    /**
     * The latest read that missed something by the store's own order, or else the latest one. Without a leader, a read that
     * missed nothing is right if its client's next change is blamed, too: the store put that change in the wrong place.
     */
    private static Optional<Operation> wrongRead(List<Operation> blamed, Dossier part) {
        Predicate<Operation> missed = read -> (!read.version().equals(Version.NONE)
                        || read.value().equals(Value.NIL))
                && blamed.stream()
                        .anyMatch(one -> one.ok()
                                && one.precedes(read)
                                && one.command().key().equals(read.command().key())
                                && read.version().precedes(one.version()));
        return blamed.stream()
                .filter(one -> one.ok() && one.isRead() && one.servedBy() != null)
                .max(Comparator.comparing(missed::test)
                        .thenComparingLong(Operation::invokedNanos)
                        .thenComparingInt(Operation::id))
                .filter(read -> !WriteOrder.of(part).leaderless()
                        || !CommitTimes.of(part).missed(read).isEmpty()
                        || ObservedStaleness.firstMissed(read, part).isPresent()
                        || blamed.stream()
                                .noneMatch(one -> one.ok()
                                        && !one.isRead()
                                        && one.client().equals(read.client())
                                        && read.precedes(one)));
    }

    /** A client that keeps one marker for all shards demands a place in the log of another shard. */
    private static Optional<Claim> foreignMarker(Operation read, Dossier run) {
        Shards shards = run.trace().shards();
        Version demanded = !shards.divided()
                ? Version.NONE
                : run.trace()
                        .of(Sent.class)
                        .filter(sent -> sent.atNanos() >= read.invokedNanos()
                                && sent.from().equals(read.client()))
                        .findFirst()
                        .map(sent -> sent.message() instanceof Request request
                                ? request.atLeast()
                                : Version.NONE)
                        .orElse(Version.NONE);
        List<Operation> sources = run.history().operations().stream()
                .filter(one -> one.ok() && one.client().equals(read.client()) && one.precedes(read))
                .filter(one -> !demanded.equals(Version.NONE)
                        && demanded.equals(one.isRead() ? one.position() : one.version()))
                .toList();
        return sources.stream()
                        .anyMatch(one -> shards.of(one.command().key())
                                .equals(shards.of(read.command().key())))
                ? Optional.empty()
                : sources.stream()
                        .reduce((one, later) -> later)
                        .map(source -> new Step.ForeignMarker(
                                read.invokedNanos(), read, demanded, source, shards));
    }


    /** Whether a remark is about a fault that the story has told already, or that had no effect. */
    private static boolean isAboutNeedlessFault(Claim remark, List<Claim> story, Causes causes) {
        return remark instanceof Conclusion.LostDuring most
                && (!causes.effective().test(most.strike())
                        || story.contains(new Step.Fault(most.atNanos(), most.strike())));
    }

    /** The largest breach of a promise, when the story is about another one. */
    public static Optional<Claim> largest(Verdict verdict, Dossier run) {
        if (IsolationChecker.judges(run.history())) {
            return Optional.empty();
        } else if (verdict.largest().size() == 2) {
            Operation read = run.history().operation(verdict.largest().get(1).operation());
            return Optional.of(new Conclusion.Furthest(
                    read.invokedNanos(),
                    read,
                    run.history().operation(verdict.largest().get(0).operation())));
        }
        List<Operation> blamed = blamed(verdict, run.history());
        Optional<Operation> told = wrongRead(blamed, run.part(verdict));
        if (told.isEmpty()) {
            return blamed.stream().anyMatch(Durability.lost(run)::contains)
                    ? mostLost(run)
                    : Optional.empty();
        }
        List<ReadStaleness> stale =
                Staleness.of(run).stream().filter(ReadStaleness::stale).toList();
        return stale.stream()
                .max(Comparator.comparingLong(ReadStaleness::staleNanos))
                .filter(oldest -> stale.size() > 1 && !oldest.read().equals(told.get()))
                .map(oldest -> new Conclusion.Stalest(
                        oldest.read().invokedNanos(),
                        oldest.read(),
                        oldest.staleNanos(),
                        stale.size()));
    }

    /** The fault during which most writes were lost, if they were lost at least twice as often then as at other times. */
    private static Optional<Claim> mostLost(Dossier run) {
        List<Operation> lost = Durability.lost(run);
        List<Operation> all = run.history().operations().stream()
                .filter(one -> one.ok() && !one.isRead())
                .toList();
        Conclusion.LostDuring most = null;
        for (Span<FaultChanged> strike : run.timeline().faults()) {
            Predicate<Operation> within = one -> one.returnedNanos() >= strike.fromNanos()
                    && one.returnedNanos() <= strike.toNanos();
            long count = lost.stream().filter(within).count();
            long others = all.stream().filter(within).count();
            if (strike.ended() != null
                    && !strike.began().description().sentence().isEmpty()
                    && count > 1
                    && 2 * count > lost.size()
                    && count * (all.size() - others) >= 2 * (lost.size() - count) * others
                    && (most == null || count > most.count())) {
                most = new Conclusion.LostDuring(
                        strike.fromNanos(), strike.began(), strike.toNanos(), count, lost.size());
            }
        }
        return Optional.ofNullable(most);
    }
}

package dev.anachron.explain.builder;

import dev.anachron.check.Violation;
import dev.anachron.check.invariant.Roles;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.ConsensusClaim.Disagreed;
import dev.anachron.explain.ConsensusClaim.KeptConflictingEntry;
import dev.anachron.explain.ConsensusClaim.Proposed;
import dev.anachron.explain.ConsensusClaim.Quorum;
import dev.anachron.explain.ConsensusClaim.RuleBroken;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.consensus.BallotSteps;
import dev.anachron.explain.consensus.DiskSteps;
import dev.anachron.explain.consensus.EarlyReads;
import dev.anachron.explain.consensus.EntryLosses;
import dev.anachron.explain.consensus.LogSteps;
import dev.anachron.explain.consensus.LostEntrySteps;
import dev.anachron.explain.consensus.ProposalSteps;
import dev.anachron.explain.consensus.VoteSteps;
import dev.anachron.explain.evidence.Contents;
import dev.anachron.explain.evidence.NodeFacts;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.spi.StepRule;
import dev.anachron.trace.BrokenRule;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the story of a broken invariant or protocol rule, such as two leaders in one term. It
 * starts from the facts that contradict each other, and asks the finder for that rule which wrong
 * decision led to them.
 */
public final class FactStory {
    private static final int LEADERS_AT_MOST = 2;

    private final StoryBuilder story;
    private final NodeFacts facts;
    private final LogSteps logs;
    private final LostEntrySteps lostEntries;

    private FactStory(StoryBuilder story) {
        this.story = story;
        this.facts = story.facts;
        this.logs = new LogSteps(facts);
        this.lostEntries = new LostEntrySteps(facts);
    }

    /** Returns the story of facts that together break an invariant; the last fact broke it. */
    public static List<Claim> of(List<Noted> evidence, StoryBuilder story) {
        Noted last = evidence.getLast();
        FactStory teller = new FactStory(story);
        return teller.end(
                evidence,
                evidence.size() == 1
                        ? teller.stepsForOneFact(last)
                        : teller.stepsForTwoFacts(evidence.getFirst(), last),
                conclusion(evidence));
    }

    /** The last claim about facts that contradict an invariant. */
    public static Claim conclusion(List<Noted> evidence) {
        long endNanos = evidence.stream().mapToLong(Noted::atNanos).max().orElseThrow();
        boolean disagree = evidence.size() == 2
                && evidence.stream()
                        .allMatch(noted -> noted.fact() instanceof Fact.Chosen
                                || noted.fact() instanceof Fact.Apply);
        return disagree
                ? new Disagreed(endNanos, evidence.get(0), evidence.get(1))
                : new Conclusion.Broken(endNanos, evidence);
    }

    /** Tells of the step that broke a rule. */
    public static List<Claim> of(Violation.BrokenStep broken, StoryBuilder story) {
        return new FactStory(story).tellRule(broken.rule(), broken.step());
    }

    private List<Claim> tellRule(StepRule rule, BrokenRule broken) {
        // A slow disk may delay a fact, so the trace can hold it later than the rule's check saw
        // it.
        List<Noted> evidence = broken.facts().stream()
                .flatMap(seen -> story.trace()
                        .of(Noted.class)
                        .filter(noted -> noted.atNanos() >= seen.atNanos()
                                && noted.node().equals(seen.node())
                                && noted.fact().equals(seen.fact()))
                        .limit(1))
                .toList();
        boolean inTrace = !evidence.isEmpty()
                && evidence.size() == broken.facts().size()
                && !story.trace().shards().divided();
        List<? extends Claim> steps =
                inTrace ? stepsForRule(rule, evidence.getFirst(), evidence.getLast()) : List.of();
        return end(
                evidence,
                steps,
                new RuleBroken(broken.atNanos(), rule, steps.isEmpty() ? broken.step() : ""));
    }

    private List<? extends Claim> stepsForRule(StepRule rule, Noted first, Noted last) {
        VoteSteps votes = new VoteSteps(facts);
        ProposalSteps proposals = new ProposalSteps(facts);
        return switch (rule) {
            case ONE_VOTE_PER_TERM -> votes.twice(first, last);
            case ELECTION_RESTRICTION -> asList(votes.forOlderLog(last));
            case ELECTED_BY_QUORUM -> votes.ofRivals(List.of(last));
            case COMMITTED_ON_QUORUM, COMMITTED_IN_OWN_TERM -> stepsForCommit(first, last);
            case ACKNOWLEDGED_ENTRIES_STAY ->
                last.fact() instanceof Fact.Recover
                        ? asList(new DiskSteps(facts).forgot(first, last))
                        : asList(new EntryLosses(facts).ofRemoval(last));
            case PROMISES_NEVER_FALL ->
                !first.equals(last)
                                && first.fact() instanceof Fact.Accepted
                                && last.fact() instanceof Fact.Accepted
                        ? List.of(proposals.brokePromise(
                                last, BallotSteps.ballot(first), first.atNanos()))
                        : List.of();
            case SAFE_PROPOSALS ->
                last.fact() instanceof Fact.Role
                        ? List.of(proposals.sameBallot(first, last))
                        : stepsForTwoFacts(first, last);
            case CHOSEN_BY_QUORUM -> List.of(ballots(last).quorum(last));
            case ONE_STATE_PER_POSITION, EXECUTED_ONCE ->
                asList(logs.repeatedAfterSnapshot(last)
                        .or(() -> logs.repeatedAfterSnapshot(first)));
            case READS_SEE_COMMITS, READS_CONFIRMED_BY_QUORUM ->
                asList(new EarlyReads(facts).of(last, askedNanos(last)));
            case TERMS_NEVER_FALL, TRUE_MATCH_INDEX, SAFE_RECONFIGURATION -> List.of();
        };
    }

    private static List<Claim> asList(Optional<? extends Claim> step) {
        return step.isEmpty() ? List.of() : List.of(step.get());
    }

    private long askedNanos(Noted answer) {
        Fact.Served served = (Fact.Served) answer.fact();
        return story.trace()
                .of(Sent.class)
                .filter(sent -> sent.message() instanceof Request request
                        && request.client().equals(served.client())
                        && request.serial() == served.serial())
                .findFirst()
                .map(Sent::atNanos)
                .orElse(0L);
    }

    private List<Claim> stepsForCommit(Noted commit, Noted last) {
        Fact.Append entry = commit.fact() instanceof Fact.Commit committed
                ? facts.before(commit, commit.node()).entry(committed.index())
                : Contents.entry(commit.fact());
        return entry == null ? List.of() : lostEntries.of(entry, last.atNanos(), false);
    }

    private List<Claim> stepsForOneFact(Noted noted) {
        return noted.fact() instanceof Fact.Truncate
                ? asList(new EntryLosses(facts).ofRemoval(noted))
                : asList(logs.outOfOrder(noted));
    }

    private List<Claim> stepsForTwoFacts(Noted first, Noted last) {
        Fact.Append firstEntry = Contents.entry(first.fact());
        Fact.Append lastEntry = Contents.entry(last.fact());
        if (Roles.leads(first.fact()) && Roles.leads(last.fact())) {
            return new VoteSteps(facts).ofRivals(List.of(first, last));
        } else if (firstEntry != null
                && lastEntry == null
                && last.fact() instanceof Fact.Snapshot) {
            return lostEntries.of(firstEntry, last.atNanos(), false);
        } else if (firstEntry == null || lastEntry == null) {
            return List.of();
        } else if (story.facts.hasNoted(Fact.Accepted.class)) {
            return firstEntry.content().equals(lastEntry.content())
                    ? List.of()
                    : ballots(last).of(firstEntry.content(), lastEntry.content());
        } else if (firstEntry.equals(lastEntry)) {
            return stepsForKept(last, 1).or(() -> stepsForKept(first, 1)).orElse(List.of());
        }
        List<Noted> rivals = leaders(last.atNanos())
                .filter(noted -> NodeFacts.epoch(noted) == firstEntry.entry().epoch())
                .toList();
        if (firstEntry.entry().equals(lastEntry.entry())
                && rivals.stream().map(Noted::node).distinct().count() > 1) {
            return new VoteSteps(facts).ofRivals(rivals);
        }
        Noted older = lastEntry.entry().epoch() < firstEntry.entry().epoch() ? last : first;
        return stepsForKept(last, 0)
                .or(() -> stepsForKept(first, 0))
                .or(() -> Stream.of(last, first)
                        .flatMap(noted ->
                                logs.misplaced(noted, firstEntry.entry().position()).stream())
                        .findFirst()
                        .map(wrong -> List.<Claim>of(wrong)))
                .orElseGet(() -> lostEntries.of(Contents.entry(older), last.atNanos(), false));
    }

    /**
     * The steps by which a node stored and then kept a conflicting entry. {@code before} is 0 for
     * the fact's own entry, 1 for the previous one.
     */
    private Optional<List<Claim>> stepsForKept(Noted noted, int before) {
        return Optional.ofNullable(facts.before(noted, noted.node())
                        .entry(Contents.entry(noted).entry().position() - before))
                .flatMap(entry -> logs.keptConflicting(noted, entry))
                .map(kept -> Stream.<Claim>concat(storing(kept).stream(), Stream.of(kept))
                        .toList());
    }

    /** The step in which a node had stored the entry that it wrongly kept. */
    private Optional<EventClaim.Stated> storing(KeptConflictingEntry kept) {
        return facts.upTo(kept.noted())
                .filter(noted -> noted.node().equals(kept.noted().node())
                        && noted.fact().equals(kept.entry()))
                .findFirst()
                .map(EventClaim.Stated::of);
    }

    private BallotSteps ballots(Noted last) {
        return new BallotSteps(facts, Contents.entry(last).entry().position(), last.atNanos());
    }

    private Stream<Noted> leaders(long untilNanos) {
        return story.timeline().leaderships().stream()
                .map(Span::began)
                .filter(noted -> noted.atNanos() <= untilNanos);
    }

    private List<Claim> end(List<Noted> evidence, List<? extends Claim> steps, Claim conclusion) {
        if (steps.stream().noneMatch(Proposed.class::isInstance)) {
            StoryBuilder.last(leaders(conclusion.atNanos()).toList(), LEADERS_AT_MOST)
                    .forEach(story::state);
        }
        steps.forEach(story::add);
        if (steps.stream().noneMatch(Quorum.class::isInstance)) {
            evidence.forEach(story::state);
        }
        if (steps.isEmpty()) {
            evidence.forEach(story::goBackFrom);
        }
        long sinceNanos = Stream.concat(
                        evidence.stream().map(Noted::atNanos), steps.stream().map(Claim::atNanos))
                .reduce(conclusion.atNanos(), Math::min);
        return story.end(sinceNanos, conclusion.atNanos(), conclusion);
    }

    /** Tells how several nodes came to lead one epoch. */
    public static void tellRivals(List<Noted> elections, StoryBuilder story) {
        new VoteSteps(story.facts).ofRivals(elections).forEach(story::add);
    }
}

package dev.anachron.explain.consensus;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.MemberList;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.ConsensusClaim.Committed;
import dev.anachron.explain.ConsensusClaim.Decision;
import dev.anachron.explain.ConsensusClaim.Elected;
import dev.anachron.explain.ConsensusClaim.Miscounted;
import dev.anachron.explain.ConsensusClaim.Proposed;
import dev.anachron.explain.ConsensusClaim.Quorum;
import dev.anachron.explain.ConsensusClaim.Removed;
import dev.anachron.explain.ConsensusClaim.Unready;
import dev.anachron.explain.ConsensusClaim.VotedTwice;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.evidence.Contents;
import dev.anachron.explain.evidence.NodeFacts;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.CausalGraph;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.Reason;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Completes a story that so far tells only the damage, such as a lost write, with the wrong
 * consensus decision behind it. It also says which earlier steps that decision makes redundant
 * ({@link #covers}).
 */
public record WrongDecisions(NodeFacts facts, Claims story) {
    private static final int CHANGES_AT_MOST = 2;

    /**
     * The steps to add to the story; empty if no wrong decision is found.
     *
     * @param lost whether the story is about a change that is missing at the end of the run
     */
    public List<Claim> steps(long untilNanos, boolean lost) {
        if (story.has(ConsensusClaim.class)
                || !(facts.hasNoted(Fact.Append.class) || facts.hasNoted(Fact.Accepted.class))) {
            return List.of();
        }
        for (ReplicationClaim.Made made :
                story.all(ReplicationClaim.Made.class).limit(CHANGES_AT_MOST).toList()) {
            Fact.Append entry = Contents.entry(made.noted().fact());
            List<Claim> steps = entry == null ? List.of() : ofEntry(entry, untilNanos, lost);
            if (!steps.isEmpty()) {
                return steps;
            }
        }
        return story
                .last(Claim.OfOperation.class)
                .filter(answer -> !lost && facts.hasNoted(Fact.Snapshot.class))
                .flatMap(answer -> firstRepetition(answer.operation()))
                .flatMap(new LogSteps(facts)::repeatedAfterSnapshot)
                .map(Claim.class::cast)
                .or(() -> story.first(EventClaim.Answered.class)
                        .filter(answer -> story.has(ReplicationClaim.Made.class))
                        .flatMap(this::ofAnswer))
                .or(() -> story.first(NodeClaim.Lagging.class)
                        .flatMap(lag -> new EntryLosses(facts)
                                .ofLaggingNode(lag.node(), lag.entry(), untilNanos)))
                .stream()
                .toList();
    }

    /**
     * The claim with a node's own explanation of an election or quorum in the story, or else of a
     * change of members before the election.
     */
    public Optional<Claim> rule() {
        List<Reason> rules = facts.part().trace().reasons().stream()
                .filter(reason -> reason.kind() == Reason.Kind.ACTS)
                .toList();
        if (rules.isEmpty() || story.has(ReplicationClaim.Rule.class)) {
            return Optional.empty();
        }
        List<Noted> decisions = story.all(Decision.class)
                .filter(decision -> decision instanceof Elected || decision instanceof Quorum)
                .map(Decision::noted)
                .toList();
        List<Noted> changes = story.last(Elected.class).stream()
                .flatMap(elected -> facts.upTo(elected.noted()))
                .filter(noted -> noted.fact() instanceof Fact.Append append
                        && append.content() instanceof MemberList)
                .toList();
        // With two leaders, the later election was the wrong one. With two chosen values, the
        // earlier choice was.
        return givenFor(decisions, rules)
                .reduce((earlier, later) -> story.has(Elected.class) ? later : earlier)
                .or(() -> givenFor(changes, rules).reduce((_, later) -> later))
                .map(rule -> new ReplicationClaim.Rule(rule.atNanos(), rule));
    }

    /** The explanations that nodes gave while they handled the inputs that caused these facts. */
    private static Stream<Reason> givenFor(List<Noted> causes, List<Reason> rules) {
        return rules.stream()
                .filter(rule -> causes.stream()
                        .anyMatch(noted ->
                                noted.cause() == rule.cause() && noted.node().equals(rule.node())));
    }

    private List<Claim> ofEntry(Fact.Append entry, long untilNanos, boolean lost) {
        if (facts.hasNoted(Fact.Accepted.class)) {
            return new BallotSteps(facts, entry.entry().position(), untilNanos)
                    .ofValue(entry.content());
        } else if (lost
                || story.has(ReplicationClaim.Gone.class)
                || story.has(ReplicationClaim.ElectedWithout.class)) {
            boolean toTheEnd =
                    lost && untilNanos >= facts.part().trace().events().endNanos();
            return new LostEntrySteps(facts)
                    .of(
                            entry,
                            toTheEnd ? SimTime.NEVER : untilNanos,
                            story.has(EventClaim.Acknowledged.class));
        }
        return List.of();
    }

    private Optional<Claim> ofAnswer(EventClaim.Answered answer) {
        return facts.upTo(answer.atNanos())
                .filter(noted -> noted.atNanos() == answer.atNanos()
                        && noted.node().equals(answer.server())
                        && noted.fact() instanceof Fact.Served served
                        && served.client().equals(answer.operation().client()))
                .findFirst()
                .flatMap(served ->
                        new EarlyReads(facts).of(served, answer.operation().invokedNanos()))
                .map(Claim.class::cast)
                .filter(step -> !(step instanceof Unready)
                        || story.all(ReplicationClaim.Behind.class)
                                .anyMatch(ReplicationClaim.Behind::logged));
    }

    /** The first change of the answer's object that its node executed at a second position. */
    private Optional<Noted> firstRepetition(Operation answer) {
        // The story may already name an execution after the answer, so search up to that one.
        long untilNanos = story.all(ReplicationClaim.Executed.class)
                .map(Claim::atNanos)
                .reduce(answer.returnedNanos(), Math::max);
        Map<Described, Version> firstPositions = CausalGraph.recent();
        for (Noted noted : facts.part().trace().events().noted(Fact.Apply.class)) {
            Fact.Apply apply = (Fact.Apply) noted.fact();
            Command command = apply.command();
            if (noted.atNanos() <= untilNanos
                    && apply.effective()
                    && command != null
                    && !command.readsOnly()
                    && command.key().equals(answer.command().key())) {
                Version first = firstPositions.putIfAbsent(apply.content(), apply.entry());
                if (first != null
                        && first.precedes(apply.entry())
                        && noted.node().equals(answer.servedBy())) {
                    return Optional.of(noted);
                }
            }
        }
        return Optional.empty();
    }

    /** Whether a claim about a decision tells the same as this step. */
    public boolean covers(Claim step) {
        return switch (step) {
            case EventClaim.Stated stated -> coversFact(stated.noted());
            case ReplicationClaim.Gone gone -> coversLoss(gone);
            case ReplicationClaim.Made _, ReplicationClaim.Holders _ ->
                story.has(Committed.class) || story.has(Quorum.class);
            case EventClaim.Disturbed late -> {
                Disturbance disturbance = late.message().disturbance();
                yield (disturbance == null || disturbance.effect() != Disturbance.Effect.ALTERED)
                        && (story.has(Proposed.class)
                                || story.all(Miscounted.class)
                                        .anyMatch(miscounted ->
                                                miscounted.reply().equals(late.message())));
            }
            case ReplicationClaim.ElectedWithout _ ->
                story.all(Elected.class).anyMatch(elected -> elected.lacked() != null);
            case EventClaim.Outdated _ -> story.has(Miscounted.class) || story.has(Quorum.class);
            case ReplicationClaim.InPlace _ -> story.has(Quorum.class);
            default -> false;
        };
    }

    /** Whether a fact is itself a decision of the story, or a vote that its election lists. */
    private boolean coversFact(Noted noted) {
        boolean isDecision = story.all(Decision.class)
                .anyMatch(decision ->
                        decision.noted().equals(noted) && !(decision instanceof Miscounted));
        return isDecision
                || (noted.fact() instanceof Fact.Voted
                        && !story.has(VotedTwice.class)
                        && story.all(Elected.class)
                                .anyMatch(elected -> elected.voters().contains(noted.node())
                                        && NodeFacts.epoch(elected.noted())
                                                == NodeFacts.epoch(noted)));
    }

    /** Whether a proposal, an election or a wrong removal in the story implies a loss. */
    private boolean coversLoss(ReplicationClaim.Gone gone) {
        boolean isFirst = story.first(ReplicationClaim.Gone.class).equals(Optional.of(gone));
        boolean implied = story.has(Proposed.class) || (story.has(Elected.class) && !isFirst);
        return (gone.event() instanceof Noted && implied)
                || (gone.nodes().size() == 1
                        && story.all(Removed.class)
                                .anyMatch(removed -> removed.noted().equals(gone.event())));
    }
}

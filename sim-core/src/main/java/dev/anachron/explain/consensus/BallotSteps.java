package dev.anachron.explain.consensus;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.explain.Claim;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.ConsensusClaim.Quorum;
import dev.anachron.explain.evidence.Contents;
import dev.anachron.explain.evidence.NodeFacts;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the story steps by which one instance of Paxos or PBFT got two different values: the wrong
 * proposal, and the quorum behind each value.
 */
public final class BallotSteps {
    private final NodeFacts facts;

    /** The acceptances and decisions of the instance, in order. */
    private final List<Noted> events;

    public BallotSteps(NodeFacts facts, long instance, long untilNanos) {
        this.facts = facts;
        this.events = facts.upTo(untilNanos)
                .filter(noted -> (noted.fact() instanceof Fact.Accepted
                                || noted.fact() instanceof Fact.Chosen)
                        && Contents.entry(noted).entry().position() == instance)
                .toList();
    }

    public static long ballot(Noted noted) {
        return Contents.entry(noted).entry().epoch();
    }

    private static Described value(Noted noted) {
        return Contents.entry(noted).content();
    }

    private static Stream<Noted> acceptances(List<Noted> notes) {
        return notes.stream().filter(noted -> noted.fact() instanceof Fact.Accepted);
    }

    /**
     * The steps that explain a decided value and its first rival, which was decided too, or
     * accepted later; empty if there is no rival.
     */
    List<Claim> ofValue(Described decided) {
        long ballot = outcome(decided).map(this::quorum).map(Quorum::ballot).orElse(0L);
        return events.stream()
                .filter(noted -> !value(noted).equals(decided)
                        && (noted.fact() instanceof Fact.Chosen || ballot(noted) >= ballot))
                .findFirst()
                .map(other -> of(decided, value(other)))
                .orElse(List.of());
    }

    /** The steps by which two values came to be accepted, and the quorum of each. */
    public List<Claim> of(Described firstValue, Described secondValue) {
        List<Quorum> quorums = Stream.of(firstValue, secondValue)
                .flatMap(value -> outcome(value).stream())
                .map(this::quorum)
                .sorted(Comparator.comparingLong(Quorum::ballot).thenComparingLong(Quorum::atNanos))
                .toList();
        List<Claim> steps = new ArrayList<>();
        if (quorums.size() < 2 || acceptances(events).findAny().isEmpty()) {
            return steps;
        }
        Quorum earlier = quorums.getFirst();
        List<Noted> ofFirstValue = acceptances(events)
                .filter(noted -> value(noted).equals(value(earlier.noted()))
                        && ballot(noted) >= earlier.ballot())
                .toList();
        // Later ballots rightly repeat the second value, so the mistake is in the lowest one.
        Optional<Noted> rival = acceptances(events)
                .filter(noted -> !value(noted).equals(value(earlier.noted()))
                        && ballot(noted) >= earlier.ballot())
                .sorted(Comparator.comparingLong(BallotSteps::ballot))
                .findFirst();
        if (rival.isPresent() && !ofFirstValue.isEmpty()) {
            ProposalSteps proposals = new ProposalSteps(facts);
            steps.addAll(
                    ballot(rival.get()) == earlier.ballot()
                            ? proposals.ofOneBallot(ofFirstValue.getFirst(), rival.get())
                            : proposals.ofHigherBallot(ofFirstValue, rival.get()));
        }
        quorums.forEach(quorum -> miscounted(quorum).ifPresent(steps::add));
        steps.addAll(quorums);
        return steps;
    }

    /**
     * Finds an old reply, to a request from before the ballot, that the deciding node counted in
     * place of a missing acceptor.
     */
    private Optional<ConsensusClaim.Miscounted> miscounted(Quorum quorum) {
        Noted decision = quorum.noted();
        return acceptances(events)
                .filter(noted -> quorum.byMinority()
                        && decision.fact() instanceof Fact.Chosen
                        && noted.node().equals(decision.node())
                        && ballot(noted) == quorum.ballot())
                .findFirst()
                .flatMap(acceptance -> new Replies(acceptance.node(), decision, facts.part())
                        .askedBefore(
                                acceptance.atNanos(),
                                decision,
                                node -> !quorum.acceptors().contains(node)));
    }

    /** The first decision for a value, or else its last acceptance. */
    private Optional<Noted> outcome(Described value) {
        List<Noted> ofValue =
                events.stream().filter(noted -> value(noted).equals(value)).toList();
        return ofValue.stream()
                .filter(noted -> noted.fact() instanceof Fact.Chosen)
                .findFirst()
                .or(() -> ofValue.stream().reduce((_, later) -> later));
    }

    /**
     * The nodes that had accepted the decided value, in its first ballot with a majority, or else
     * in the ballot with most acceptors.
     */
    public Quorum quorum(Noted decision) {
        SortedMap<Long, SortedSet<NodeId>> byBallot = new TreeMap<>();
        acceptances(events.subList(0, events.indexOf(decision) + 1))
                .filter(noted -> value(noted).equals(value(decision)))
                .forEach(noted -> byBallot.computeIfAbsent(ballot(noted), _ -> new TreeSet<>())
                        .add(noted.node()));
        long best = byBallot.entrySet().stream()
                .reduce((earlier, later) -> 2 * earlier.getValue().size() > facts.nodes()
                                || earlier.getValue().size() > later.getValue().size()
                        ? earlier
                        : later)
                .map(Map.Entry::getKey)
                .orElse(ballot(decision));
        List<NodeId> acceptors = List.copyOf(byBallot.getOrDefault(best, new TreeSet<>()));
        List<NodeId> liars = facts.byzantineAt(decision.atNanos())
                .filter(node -> !acceptors.contains(node))
                .toList();
        return new Quorum(decision.atNanos(), decision, best, acceptors, liars, facts.nodes());
    }
}

package dev.anachron.program.facts;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.spi.Fact;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Catches a Raft program that notes a majority without having exchanged the messages: vector clocks
 * must link each vote or copy to the leader. If the facts themselves show no majority, Raft's step
 * rules report that instead.
 */
public final class MessageEvidence {
    private final Map<NodeId, Map<NodeId, Long>> clocks = new HashMap<>();
    /** For each candidacy or entry, the step that began it. */
    private final Map<Object, Step> origins = new HashMap<>();
    /** For a candidacy or an entry, the first step of each node that voted for it or stored it. */
    private final Map<Object, Map<NodeId, Step>> supporters = new HashMap<>();

    private final Map<NodeId, Map<Long, Version>> logs = new HashMap<>();
    private long committed;
    /**
     * Whether the facts of some step lacked a quorum. That broken rule tells more than its
     * consequences.
     */
    private boolean lackedQuorum;

    private record Candidacy(NodeId node, long term) {}

    private record Step(NodeId node, Map<NodeId, Long> clock) {
        boolean precedes(Map<NodeId, Long> other) {
            return clock.getOrDefault(node, 0L) <= other.getOrDefault(node, 0L);
        }
    }

    /** A node begins a step, with the clock of its message. */
    public void begins(NodeId node, Map<NodeId, Long> received) {
        Map<NodeId, Long> clock = new HashMap<>(clock(node));
        received.forEach((other, count) -> clock.merge(other, count, Math::max));
        clock.merge(node, 1L, Long::sum);
        clocks.put(node, clock);
    }

    public Map<NodeId, Long> clock(NodeId node) {
        return clocks.getOrDefault(node, Map.of());
    }

    public void take(NodeId node, Fact fact, int size) {
        switch (fact) {
            case Fact.Voted vote -> support(new Candidacy(vote.candidate(), vote.epoch()), node);
            case Fact.Role role
            when role.leads() || role.stands() -> {
                support(new Candidacy(node, role.epoch()), node);
                if (role.leads() && lacksMessages(new Candidacy(node, role.epoch()), node, size)) {
                    throw new MisbehavedProgramException(
                            "the program leads in term " + role.epoch()
                                    + " before a majority was asked for votes and has answered, by messages");
                }
            }
            case Fact.Append append -> {
                logs.computeIfAbsent(node, _ -> new HashMap<>())
                        .put(append.entry().position(), append.entry());
                support(append.entry(), node);
            }
            case Fact.Commit commit
            when commit.index() > committed -> {
                committed = commit.index();
                Version entry =
                        logs.getOrDefault(node, Map.of()).getOrDefault(committed, Version.NONE);
                if (lacksMessages(entry, node, size)) {
                    throw new MisbehavedProgramException(
                            "the program commits index " + committed
                                    + " before a majority has got that entry and confirmed it, by messages");
                }
            }
            default -> {}
        }
    }

    private void support(Object subject, NodeId node) {
        Step step = new Step(node, clock(node));
        origins.putIfAbsent(subject, step);
        supporters.computeIfAbsent(subject, _ -> new HashMap<>()).putIfAbsent(node, step);
    }

    private boolean lacksMessages(Object subject, NodeId leader, int size) {
        Step origin = origins.get(subject);
        Collection<Step> steps = supporters.getOrDefault(subject, Map.of()).values();
        // A program need not note its candidacy, and then a vote comes first.
        boolean voteFirst =
                origin != null && subject instanceof Candidacy && !origin.node.equals(leader);
        lackedQuorum |= steps.size() <= size / 2;
        if (origin == null || lackedQuorum) {
            return false;
        }
        long byMessages = steps.stream()
                .filter(step ->
                        (voteFirst || origin.precedes(step.clock)) && step.precedes(clock(leader)))
                .count();
        return byMessages <= size / 2;
    }
}

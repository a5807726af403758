package dev.anachron.protocol.quorum;

import dev.anachron.base.NodeId;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lets a coordinator finish a request without the replicas that count as down. With {@code sloppy},
 * the next nodes of the ring that are up take their places (riak_core_apl). If too few nodes are
 * left, they are the quorum: Riak then runs several fallbacks on one node, and CouchDB accepts what
 * it got. A replica that is only slow is waited for.
 */
final class Fallbacks {
    /** The limit of checks per round, so that a round ends even if its messages were lost. */
    private static final int MOST_CHECKS = 50;

    private final NodeContext context;
    private final Rules rules;
    private final ReplicaPlacement placement;
    private final SloppyQuorum sloppyQuorum;
    private final Coordinator coordinator;

    Fallbacks(
            NodeContext context,
            Rules rules,
            ReplicaPlacement placement,
            SloppyQuorum sloppyQuorum,
            Coordinator coordinator) {
        this.context = context;
        this.rules = rules;
        this.placement = placement;
        this.sloppyQuorum = sloppyQuorum;
        this.coordinator = coordinator;
    }

    /** Whether the round still waits, and so has to look again. */
    boolean checksAgain(Round round, Outbox out) {
        replaceThoseDown(round, out);
        return rules.fallsBack() && !round.isAnswered() && ++round.checks < MOST_CHECKS;
    }

    /**
     * The checks together outlast {@code down-after}, so a round learns that its silent replica is
     * down.
     */
    long nextCheckNanos() {
        return Math.max(rules.replicaTimeoutNanos(), rules.downAfterNanos() / (MOST_CHECKS - 2));
    }

    void replaceThoseDown(Round round, Outbox out) {
        if (!rules.fallsBack()
                || round.paxosResult != null
                || (round.isAnswered() && round.written() == null)) {
            return;
        }
        FailureDetector.Down down = coordinator.detector.down(out);
        List<NodeId> downReplicas = down.among(round.missing());
        if (downReplicas.isEmpty()) {
            return;
        }
        SortedMap<NodeId, NodeId> homes = chooseStandIns(round, downReplicas, down);
        Cell cell = round.written();
        if (cell != null) {
            sloppyQuorum.keepHintsFor(
                    downReplicas.stream()
                            .filter(home -> !round.homes.containsValue(home))
                            .toList(),
                    round,
                    cell,
                    out);
        }
        if (!round.isAnswered()) {
            settleForThoseUp(round, down);
            out.refuses(
                    context.self(),
                    to -> to.value("it knew " + NodeId.list(downReplicas) + " to be down, and "
                            + (homes.isEmpty()
                                    ? "went on with the other nodes"
                                    : "asked " + NodeId.list(List.copyOf(homes.keySet()))
                                            + " to stand in")));
        }
        homes.forEach((standIn, home) -> {
            if (cell == null) {
                coordinator.sendGet(round, standIn, out);
            } else {
                sloppyQuorum.putHint(round, home, standIn, cell, out);
            }
        });
        coordinator.proceed(round, out);
    }

    /**
     * Adds stand-ins to the round, and returns each with the replica that it replaces (its home).
     */
    private SortedMap<NodeId, NodeId> chooseStandIns(
            Round round, List<NodeId> downReplicas, FailureDetector.Down down) {
        round.homes.keySet().removeIf(down::has);
        List<NodeId> freeStandIns = down.others(placement.standInsOf(round.key())).stream()
                .filter(node -> rules.sloppy() && !round.contacted.contains(node))
                .toList();
        SortedMap<NodeId, NodeId> homes = new TreeMap<>();
        for (NodeId home : downReplicas) {
            if (homes.size() < freeStandIns.size() && !round.homes.containsValue(home)) {
                homes.put(freeStandIns.get(homes.size()), home);
            }
        }
        round.homes.putAll(homes);
        round.contact(List.copyOf(homes.keySet()));
        return homes;
    }

    /**
     * Lowers the quorum to the nodes that are up. A node that answered before it went down still
     * counts.
     */
    private void settleForThoseUp(Round round, FailureDetector.Down down) {
        List<NodeId> usableNodes = context.nodes().stream()
                .filter(node -> (round.written() == null
                                ? round.replies.containsKey(node)
                                : round.acknowledged.contains(node))
                        || (round.contacted.contains(node) && !down.has(node)))
                .toList();
        round.settleFor(round.quorum().atMost(usableNodes));
    }
}

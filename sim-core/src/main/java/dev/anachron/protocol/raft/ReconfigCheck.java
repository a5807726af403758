package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Administer;
import dev.anachron.spi.Administer.AddServer;

import java.util.List;

/**
 * Checks that a change of members does not endanger the majority (etcd's strict-reconfig-check). A
 * member counts if it answers heartbeats now.
 */
final class ReconfigCheck {
    private final Administer change;
    private final long round;
    private final long untilNanos;

    ReconfigCheck(Server server, Leader leader, Administer change) {
        this.change = change;
        this.round = leader.rounds.latest() + 1;
        this.untilNanos = server.nowNanos() + server.settings.minElectionNanos();
    }

    boolean isFor(Administer other) {
        return change.equals(other);
    }

    /** An addition needs all members, and a removal a majority of those that stay. */
    boolean allows(Server server, Leader leader) {
        List<NodeId> staying = server.members().stream()
                .filter(member -> !member.equals(change.node()))
                .toList();
        long answering = staying.stream()
                .filter(node -> node.equals(server.self()) || leader.of(node).hasAnswered(round))
                .count();
        return change instanceof AddServer
                ? answering == staying.size()
                : 2 * answering > staying.size();
    }

    boolean hasExpired(long nowNanos) {
        return nowNanos > untilNanos;
    }
}

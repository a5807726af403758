package dev.anachron.search.hunt;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;

import java.util.Arrays;
import java.util.List;

/**
 * Hashes a cluster's state for a hunt's coverage. It omits names, times and absolute numbers, so
 * that many runs reach the same state (Gulcan and others, OOPSLA 2025). It follows the nodes'
 * facts, or the types of their messages if they note none.
 */
final class ClusterState {

    /** Greater differences between epochs count as this one. */
    private static final int FAR = 2;

    private final List<NodeId> ids;
    private final Replica[] replicas;

    private static final class Replica {
        /** 0 follows, 1 is a candidate, 2 leads for the first time, 3 leads again. */
        int role;

        boolean hasLed;
        long epoch;
        long votedIn = -1;
        long length;
        long lastEpoch;
        long committed;

        /** A hash of the node's latest facts or messages that say nothing about a log. */
        int recent;
    }

    ClusterState(List<NodeId> nodes) {
        this.ids = nodes;
        this.replicas = new Replica[nodes.size()];
        Arrays.setAll(replicas, _ -> new Replica());
    }

    /** Takes a fact; returns whether the state may have changed. */
    boolean noted(NodeId party, Fact fact) {
        int index =
                fact instanceof Fact.Apply || fact instanceof Fact.Served ? -1 : ids.indexOf(party);
        if (index < 0) {
            return false;
        }
        Replica replica = replicas[index];
        switch (fact) {
            case Fact.Append append -> setLastEntry(replica, append.entry());
            case Fact.Commit commit -> replica.committed = commit.index();
            case Fact.Role role -> {
                replica.role = role.leads() ? (replica.hasLed ? 3 : 2) : role.stands() ? 1 : 0;
                replica.hasLed |= role.leads();
                replica.epoch = role.epoch();
            }
            case Fact.Voted vote -> replica.votedIn = vote.epoch();
            case Fact.Truncate truncate -> replica.length = truncate.fromIndex() - 1;
            case Fact.Accepted accepted -> setLastEntry(replica, accepted.proposal());
            case Fact.Chosen chosen -> replica.committed = chosen.proposal().position();
            case Fact.Stored stored -> setLastEntry(replica, stored.version());
            case Fact.Snapshot snapshot ->
                replica.length = Math.max(replica.length, snapshot.last().position());
            case Fact.Recover _ -> {}
            default ->
                replica.recent = fact.getClass().getName().hashCode()
                        + (fact instanceof Fact.Progress step
                                ? step.stage().name().hashCode()
                                : 0);
        }
        return true;
    }

    private static void setLastEntry(Replica replica, Version entry) {
        replica.length = entry.position();
        replica.lastEpoch = entry.epoch();
    }

    /**
     * Takes a message for a node that notes nothing; returns whether the state may have changed.
     */
    boolean received(NodeId party, Message message) {
        int index = ids.indexOf(party);
        if (index >= 0) {
            replicas[index].recent =
                    replicas[index].recent << 16 | (message.type().hashCode() & 0xffff);
        }
        return index >= 0;
    }

    /** States that differ only in the names of their nodes have equal hashes. */
    long hash() {
        long epoch = 0;
        long length = 0;
        long lastEpoch = 0;
        long committed = 0;
        for (Replica replica : replicas) {
            epoch = Math.max(epoch, replica.epoch);
            length = Math.max(length, replica.length);
            lastEpoch = Math.max(lastEpoch, replica.lastEpoch);
            committed = Math.max(committed, replica.committed);
        }
        long hash = 0;
        for (Replica replica : replicas) {
            long code = replica.role;
            code = 2 * code + (replica.votedIn == epoch ? 1 : 0);
            code = 2 * code + (replica.epoch < epoch ? 1 : 0);
            code = 3 * code + Math.min(FAR, lastEpoch - replica.lastEpoch);
            code = 3 * code + 1 + Long.signum(replica.length - committed);
            code = 2 * code + (replica.length < length ? 1 : 0);
            hash += RandomStream.splitMix((code << 32) ^ replica.recent);
        }
        return hash;
    }
}

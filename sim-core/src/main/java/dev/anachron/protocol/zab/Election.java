package dev.anachron.protocol.zab;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.zab.Role.Following;
import dev.anachron.protocol.zab.Role.Looking;
import dev.anachron.protocol.zab.ZabMessage.Notification;
import dev.anachron.spi.Outbox;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Chooses the node that will try to lead (the ZAB paper's "leader oracle"), by ZooKeeper's fast
 * leader election: a node that looks for a leader votes for itself, tells the others, and changes
 * to any vote for a node with a later history. The oracle may be wrong; phases 1 and 2 keep the
 * order of transactions safe.
 */
final class Election {
    private final Peer peer;
    private final Discovery discovery;
    private final Comparator<Vote> order;
    /**
     * The numbers of the nodes: of equal histories, that of the node with the greatest one is the
     * better vote.
     */
    private final transient Map<NodeId, Integer> numbers = new LinkedHashMap<>();

    Election(Peer peer, Discovery discovery) {
        this.peer = peer;
        this.discovery = discovery;
        peer.context.nodes().forEach(node -> numbers.put(node, numbers.size()));
        this.order = Comparator.comparingLong(Vote::epoch)
                .thenComparing(Vote::last)
                .thenComparing(vote -> numbers.getOrDefault(vote.leader(), -1));
    }

    void onNotification(NodeId from, Notification message, Outbox out) {
        if (peer.role() instanceof Looking looking && message.looking()) {
            onVote(looking, from, message, out);
        } else if (peer.role() instanceof Looking looking) {
            onFollowed(looking, from, message, out);
        } else if (message.looking() && isLeft(from, message.vote())) {
            peer.look(out);
        } else if (message.looking()) {
            out.send(from, peer.notification());
        }
    }

    /**
     * A follower that loses the connection to its leader starts an election. A leader only drops
     * the follower, and counts its quorum later.
     */
    void onConnectionClosed(NodeId from, Outbox out) {
        if (peer.role() instanceof Following following && following.leader().equals(from)) {
            peer.look(out);
        } else if (peer.role() instanceof Leading leading) {
            leading.followers.remove(from);
        }
    }

    /** Whether this node's leader no longer leads, or never did. */
    private boolean isLeft(NodeId from, Vote vote) {
        return peer.role() instanceof Following following
                && following.leader().equals(from)
                && (following.phase() != Phase.DISCOVERY || !vote.leader().equals(from));
    }

    private void onVote(Looking looking, NodeId from, Notification message, Outbox out) {
        if (message.round() < peer.round()) {

            out.send(from, peer.notification());
            return;
        }
        boolean newRound = message.round() > peer.round();
        if (newRound) {
            peer.joinRound(message.round());
        }
        Looking next = newRound ? new Looking(peer.ownVote()) : looking;
        boolean better = order.compare(message.vote(), next.vote()) > 0;
        if (better) {
            next = new Looking(message.vote(), next.votes(), next.followed());
        }
        next.votes().put(from, message.vote());
        if (newRound || better) {
            peer.vote(next, out);
        }
        if (next.votes().size() == peer.context.nodes().size() - 1) {
            count(next, out); // all nodes have voted, so no better vote can come
        }
    }

    /**
     * Joins a leader without an election if a quorum, including this node, follows it and it says
     * that it leads.
     */
    private void onFollowed(Looking looking, NodeId from, Notification message, Outbox out) {
        NodeId leader = message.vote().leader();
        looking.followed().put(from, leader);
        int followers = looking.followed().count(leader);
        boolean agrees = leader.equals(looking.followed().of(leader));
        if (agrees && 1 + followers >= peer.context.majority()) {
            peer.joinRound(Math.max(peer.round(), message.round()));
            discovery.begin(leader, out);
        }
    }

    void onCountVotes(Outbox out) {
        if (peer.role() instanceof Looking looking) {
            count(looking, out);
        }
        if (peer.role() instanceof Looking looking) {
            peer.reasons.waitsForVotes(looking, out);
            peer.askForVotes(out);
        }
    }

    /** Ends the election if a quorum, including this node, has the same vote. */
    private void count(Looking looking, Outbox out) {
        int others = looking.votes().count(looking.vote());
        NodeId leader = peer.rules.elected(looking.vote().leader(), 1 + others, peer.context);
        if (leader != null) {
            discovery.begin(leader, out);
        }
    }
}

package dev.anachron.protocol.zab;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.zab.Role.Following;
import dev.anachron.protocol.zab.ZabMessage.Ack;
import dev.anachron.protocol.zab.ZabMessage.NewLeader;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.internal.RuleLog;

/**
 * Phase 2 of ZAB: a quorum accepts the leader's history, and thereby commits it. Steps such as
 * l.2.1 are those of the ZAB paper.
 */
record Synchronization(Peer peer, Broadcast broadcast) {

    // The leader

    /** Step l.2.1, once a quorum, the leader included, has promised the epoch. */
    void beginIfPromised(Leading leading, Outbox out) {
        if (1 + leading.promised.size() >= peer.context.majority()) {
            leading.phase = Phase.SYNCHRONIZATION;
            peer.setGiveUpTimer(out);
            peer.enterEpoch(leading.epoch, out);
            leading.lasts.keySet().forEach(follower -> send(leading, follower, out));
            broadcast.beginIfAcknowledged(leading, out);
            peer.reasons.waitsForFollowers(leading, out);
        }
    }

    /** Begins the next epoch without phases 1 and 2: the mistake {@link Bug#NO_DISCOVERY}. */
    void skip(Leading leading, Outbox out) {
        leading.epoch = peer.currentEpoch() + 1;
        RuleLog.note(
                out,
                peer.self(),
                "took the epoch after its own last one, without asking a majority for theirs");
        peer.enterEpoch(leading.epoch, out);
        broadcast.begin(leading, out);
    }

    /**
     * Tells a follower which of its transactions to keep, and sends those that it lacks (TRUNC and
     * DIFF in ZooKeeper).
     */
    void send(Leading leading, NodeId follower, Outbox out) {
        Zxid last = leading.lasts.getOrDefault(follower, Zxid.NONE);
        long common = peer.history.upTo(last);
        Zxid keep = peer.rules.kept(peer.history.zxidAt(common), last);
        leading.followers.put(follower, new Leading.Follower(peer.nowNanos()));
        out.send(follower, new NewLeader(leading.epoch, keep, peer.history.after(common)));
    }

    // Followers

    /**
     * Step f.2.1. A follower that has lost only its connection already has this epoch's history,
     * and keeps the transactions that it has acknowledged.
     */
    void onNewLeader(NodeId from, NewLeader message, Outbox out) {
        boolean current = peer.role() instanceof Following following
                && following.leader().equals(from)
                && message.epoch() >= peer.acceptedEpoch();
        if (!current) {
            peer.reasons.refusesToFollow(from, message.epoch(), out);
            return;
        }
        if (message.epoch() > peer.currentEpoch()) {
            peer.truncate(peer.history.upTo(message.common()), out);
        }
        for (Transaction transaction : message.diff()) {
            if (transaction.zxid().isAfter(peer.history.last())) {
                peer.accept(transaction, !peer.rules.savesBeforeItAcknowledges(), out);
            }
        }
        peer.enterEpoch(message.epoch(), out);
        peer.become(new Following(from, Phase.SYNCHRONIZATION), out);
        peer.setGiveUpTimer(out);
        out.send(from, new Ack(message.epoch(), peer.history.last()));
    }
}

package dev.anachron.protocol.zab;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.zab.Leading.Follower;
import dev.anachron.protocol.zab.Role.Following;
import dev.anachron.protocol.zab.ZabMessage.Ack;
import dev.anachron.protocol.zab.ZabMessage.Commit;
import dev.anachron.protocol.zab.ZabMessage.Ping;
import dev.anachron.protocol.zab.ZabMessage.Propose;
import dev.anachron.protocol.zab.ZabTimer.GiveUp;
import dev.anachron.protocol.zab.ZabTimer.Heartbeat;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;

/**
 * Phase 3 of ZAB, for leader and followers: the leader proposes, a quorum acknowledges, the leader
 * commits, all in one order. This relies on connections that keep the order of messages. A follower
 * that finds a gap connects again. Steps such as l.3.1 (leader) and f.3.2 (follower) are those of
 * the ZAB paper.
 */
record Broadcast(Peer peer) {

    // The leader

    /**
     * Step l.2.2: a quorum has accepted its history, which is thereby committed. Phase 3 begins.
     */
    void beginIfAcknowledged(Leading leading, Outbox out) {
        if (acknowledged(leading) >= 0) {
            begin(leading, out);
        }
    }

    void begin(Leading leading, Outbox out) {
        leading.phase = Phase.BROADCAST;
        long phaseNanos = drawPhaseNanos();
        leading.countedNanos = peer.nowNanos() - phaseNanos;
        peer.become(leading, out);
        out.cancelTimer(GiveUp.ONLY);
        long heartbeatNanos = peer.settings.heartbeatNanos();
        out.setTimer(
                new Heartbeat(leading.epoch),
                heartbeatNanos - phaseNanos % Math.max(1, heartbeatNanos));
        peer.commit(acknowledged(leading), out);
        tellCommitted(leading, out);
    }

    /**
     * A random offset for the leader's ticks. A real fault may strike at any point of a tick, so
     * ticks must not be in step with the times of a scenario.
     */
    private long drawPhaseNanos() {
        long tickNanos = peer.settings.tickNanos();
        return tickNanos == 0 ? 0 : peer.context.random().nextLong(tickNanos);
    }

    /** Step l.3.1. With {@code deduplicate}, a retry does not become a second transaction. */
    void propose(Leading leading, Request request, Outbox out) {
        if (peer.history.hasAfter(peer.committed(), request.client(), request.serial())
                && !peer.countsAsNew(request)) {
            return;
        }
        if (next().counter() > peer.settings.epochSize()) {
            peer.look(out); // only a new epoch has numbers left (ZOOKEEPER-1277)
            return;
        }
        Transaction transaction = new Transaction(
                next(), request.client(), request.serial(), request.attempt(), request.command());
        peer.accept(transaction, out);
        leading.followers.keySet().forEach(to -> out.send(to, new Propose(transaction)));
        commitAcknowledged(leading, out);
    }

    private Zxid next() {
        return peer.rules.next(peer.history.last(), peer.currentEpoch());
    }

    void onAck(NodeId from, Ack message, Outbox out) {
        if (!(peer.role() instanceof Leading leading) || message.epoch() != leading.epoch) {
            return;
        }
        Follower follower = leading.followers.get(from);
        if (follower == null) {
            return;
        }
        boolean first = follower.acknowledged < 0;
        follower.acknowledged = Math.max(follower.acknowledged, peer.history.upTo(message.upTo()));
        follower.heardNanos = peer.nowNanos();
        if (leading.phase == Phase.SYNCHRONIZATION) {
            beginIfAcknowledged(leading, out);
            return;
        }
        if (first) {
            out.send(from, committed()); // step l.3.4
        }
        commitAcknowledged(leading, out);
    }

    /** Step l.3.2: commits what a quorum has acknowledged. */
    private void commitAcknowledged(Leading leading, Outbox out) {
        long acknowledged = acknowledged(leading);
        if (acknowledged > peer.committed()) {
            peer.commit(acknowledged, out);
            tellCommitted(leading, out);
        }
    }

    /**
     * The length of the history that a quorum has, including the leader; -1 before phase 2 has
     * ended.
     */
    private long acknowledged(Leading leading) {
        int others = peer.rules.followersNeeded(peer.context);
        return others == 0 ? peer.history.length() : leading.acknowledgedBy(others);
    }

    private void tellCommitted(Leading leading, Outbox out) {
        leading.followers.forEach((to, follower) -> {
            if (follower.acknowledged >= 0) {
                out.send(to, committed());
            }
        });
    }

    private Commit committed() {
        return new Commit(peer.currentEpoch(), peer.history.zxidAt(peer.committed()));
    }

    /** A leader without a quorum of followers starts an election. */
    void onHeartbeat(Heartbeat heartbeat, Outbox out) {
        if (!(peer.role() instanceof Leading leading) || heartbeat.epoch() != leading.epoch) {
            return;
        }
        if (hasLostQuorum(leading)) {
            peer.reasons.stepsDown(out);
            peer.look(out);
            return;
        }
        Zxid last = peer.history.last();
        Zxid committed = peer.history.zxidAt(peer.committed());
        leading.followers
                .keySet()
                .forEach(to -> out.send(to, new Ping(leading.epoch, last, committed)));
        out.setTimer(heartbeat, peer.settings.heartbeatNanos());
    }

    /**
     * Whether too few followers were heard lately. Checked at most once per tick, as in ZooKeeper's
     * Leader.lead.
     */
    private boolean hasLostQuorum(Leading leading) {
        long nowNanos = peer.nowNanos();
        if (nowNanos - leading.countedNanos < peer.settings.tickNanos()) {
            return false;
        }
        leading.countedNanos = nowNanos;
        return 1 + leading.heardSince(nowNanos - peer.settings.syncLimitNanos())
                < peer.context.majority();
    }

    // Followers

    /** Step f.3.2: accepts the next transaction and acknowledges it. */
    void onPropose(NodeId from, Propose message, Outbox out) {
        Transaction transaction = message.transaction();
        if (!peer.follows(from, transaction.zxid().epoch())) {
            peer.reasons.refusesToFollow(from, transaction.zxid().epoch(), out);
            return;
        }
        if (peer.settings.connections()) {
            peer.setGiveUpTimer(out); // the limit is the timeout of a read from the socket
        }
        if (transaction.zxid().equals(next())) {
            peer.accept(transaction, out);
        }
        acknowledge(from, transaction.zxid(), out);
    }

    /** Step f.3.3. The first commit ends phase 2. */
    void onCommit(NodeId from, Commit message, Outbox out) {
        if (peer.follows(from, message.epoch()) && hasAll(from, message.upTo(), out)) {
            deliver(from, message.upTo(), out);
        }
    }

    void onPing(NodeId from, Ping message, Outbox out) {
        if (peer.follows(from, message.epoch())) {
            peer.setGiveUpTimer(out);
            if (acknowledge(from, message.last(), out)) {
                deliver(from, message.committed(), out);
            }
        } else {
            peer.reasons.refusesToFollow(from, message.epoch(), out);
        }
    }

    private boolean acknowledge(NodeId leader, Zxid upTo, Outbox out) {
        boolean all = hasAll(leader, upTo, out);
        if (all) {
            out.send(leader, new Ack(peer.currentEpoch(), peer.history.last()));
        }
        return all;
    }

    /** Whether this node has all transactions up to this one. If not, the connection broke. */
    private boolean hasAll(NodeId leader, Zxid upTo, Outbox out) {
        boolean gap = upTo.isAfter(peer.history.last());
        if (gap) {
            peer.reasons.refusesGap(leader, out);
            peer.connect(leader, out);
        }
        return !gap;
    }

    private void deliver(NodeId leader, Zxid upTo, Outbox out) {
        peer.update(new Following(leader, Phase.BROADCAST));
        peer.commit(peer.history.upTo(upTo), out);
    }
}

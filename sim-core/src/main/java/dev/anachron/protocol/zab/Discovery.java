package dev.anachron.protocol.zab;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.zab.Role.Following;
import dev.anachron.protocol.zab.ZabMessage.AckEpoch;
import dev.anachron.protocol.zab.ZabMessage.CurrentEpoch;
import dev.anachron.protocol.zab.ZabMessage.NewEpoch;
import dev.anachron.protocol.zab.ZabTimer.Reconnect;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Outbox;

import java.util.Collections;

/**
 * Phase 1 of ZAB, for leader and followers: a quorum promises to follow no epoch before the new
 * one. Quorums overlap. So no two leaders get the same epoch, and the leader of an earlier epoch
 * can no longer commit. Steps such as l.1.1 (leader) and f.1.2 (follower) are those of the ZAB
 * paper.
 */
record Discovery(Peer peer, Synchronization synchronization) {

    /** The election has chosen this leader. */
    void begin(NodeId leader, Outbox out) {
        if (leader.equals(peer.self())) {
            Leading leading = new Leading();
            peer.become(leading, out);
            peer.setGiveUpTimer(out);
            if (peer.rules.asksForPromises()) {
                proposeEpoch(leading, out);
            } else {
                synchronization.skip(leading, out);
            }
            peer.reasons.waitsForFollowers(leading, out);
        } else {
            peer.become(new Following(leader, Phase.DISCOVERY), out);
            peer.setGiveUpTimer(out);
            peer.connect(leader, out);
        }
    }

    // Followers

    void onReconnect(Outbox out) {
        if (peer.role() instanceof Following following && following.phase() == Phase.DISCOVERY) {
            peer.connect(following.leader(), out);
        }
    }

    /** Step f.1.2: promises to follow the new epoch, and reports this node's history. */
    void onNewEpoch(NodeId from, NewEpoch message, Outbox out) {
        if (!(peer.role() instanceof Following following) || !following.leader().equals(from)) {
            peer.reasons.refusesToFollow(from, message.epoch(), out);
            return;
        }
        boolean promise = message.epoch() > peer.acceptedEpoch();
        if (promise) {
            peer.acceptEpoch(message.epoch(), out);
            out.note(new Fact.Voted(from, "epoch", message.epoch()));
        } else if (message.epoch() < peer.acceptedEpoch()) {
            peer.reasons.refusesOldEpoch(from, out);
            peer.look(out);
            return;
        }
        out.cancelTimer(Reconnect.ONLY);
        peer.setGiveUpTimer(out);
        out.send(
                from,
                new AckEpoch(message.epoch(), peer.currentEpoch(), peer.history.last(), promise));
    }

    // The leader

    /**
     * Step l.1.1, and l.3.3 for followers that come later. A follower may have promised a later
     * epoch to a node that did not become its leader. It can only follow in an epoch after that
     * one.
     */
    void onCurrentEpoch(NodeId from, CurrentEpoch message, Outbox out) {
        if (!(peer.role() instanceof Leading leading)) {
            peer.reasons.refusesToLead(from, out);
            return;
        }
        leading.followers.remove(from);
        leading.accepted.put(from, message.accepted());
        if (leading.epoch == 0) {
            proposeEpoch(leading, out);
        } else if (message.accepted() > leading.epoch) {
            peer.reasons.yieldsToEpoch(from, out);
            peer.look(out);
        } else {
            out.send(from, new NewEpoch(leading.epoch));
        }
    }

    private void proposeEpoch(Leading leading, Outbox out) {
        if (1 + leading.accepted.size() < peer.context.majority()) {
            return;
        }
        long latest = leading.accepted.isEmpty() ? 0 : Collections.max(leading.accepted.values());
        leading.epoch = Math.max(latest, peer.acceptedEpoch()) + 1;
        peer.acceptEpoch(leading.epoch, out);
        peer.setGiveUpTimer(out); // the limit is for one round trip, as for followers
        leading.accepted.keySet().forEach(to -> out.send(to, new NewEpoch(leading.epoch)));
        synchronization.beginIfPromised(leading, out);
    }

    /** Step l.1.2. A follower with a later history should lead instead. */
    void onAckEpoch(NodeId from, AckEpoch message, Outbox out) {
        if (!(peer.role() instanceof Leading leading) || message.epoch() != leading.epoch) {
            return;
        }
        Zxid last = message.last();
        boolean later = message.current() > peer.currentEpoch()
                || (message.current() == peer.currentEpoch() && last.isAfter(peer.history.last()));
        if (later) {
            peer.reasons.yieldsToHistory(from, out);
            peer.look(out);
            return;
        }
        leading.lasts.put(from, last);
        if (message.promise()) {
            leading.promised.add(from);
        }
        if (leading.phase == Phase.DISCOVERY) {
            synchronization.beginIfPromised(leading, out);
        } else {
            synchronization.send(leading, from, out);
        }
    }
}

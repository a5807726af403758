package dev.anachron.protocol.zab;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.protocol.zab.Role.Following;
import dev.anachron.protocol.zab.Role.Looking;
import dev.anachron.spi.ConsensusState;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.NodeState.Fields;

import java.util.List;

/**
 * Shows a node's epochs, role and history to reports and to the checks after each step, in the
 * words of the ZAB paper's section IV.
 */
record StateReport(Peer peer) implements ConsensusState {

    NodeState state() {
        Role role = peer.role();
        Fields fields = new Fields()
                .put("accepted epoch", peer.acceptedEpoch())
                .put("current epoch", peer.currentEpoch(), NodeState.Meaning.Kind.EPOCH, "epoch");
        role(role, fields);
        fields.put("last zxid", peer.history.last().toString())
                .put("committed", peer.history.zxidAt(peer.committed()).toString());
        if (role instanceof Leading leading) {
            leading.followers.forEach((node, follower) -> fields.put(
                    "has " + node,
                    peer.history.zxidAt(Math.max(0, follower.acknowledged)).toString()));
        }
        boolean leads = role instanceof Leading && peer.isServing();
        return new NodeState(
                role.text(), peer.currentEpoch(), leads, fields.list(), List.of(), role.kind());
    }

    private void role(Role role, Fields fields) {
        switch (role) {
            case Looking looking ->
                fields.put("round", peer.round())
                        .put("votes for", looking.vote().leader());
            case Following following ->
                fields.put("leader", following.leader())
                        .put("phase", following.phase().text());
            case Leading leading -> fields.put("phase", leading.phase.text());
        }
    }

    @Override
    public long promised() {
        return peer.acceptedEpoch();
    }

    @Override
    public long matchIndex(NodeId node) {
        Leading.Follower follower =
                peer.role() instanceof Leading leading ? leading.followers.get(node) : null;
        return follower == null ? UNKNOWN : follower.acknowledged;
    }

    @Override
    public Described stateMachine() {
        return peer.state();
    }
}

package dev.anachron.adapter.jgroupsraft;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;

import org.jgroups.protocols.raft.RAFT;
import org.jgroups.util.ExtendedUUID;
import org.jgroups.util.Util;

/** The address of one process. As in JGroups it is random, and a restarted node has a new one. */
final class Member extends ExtendedUUID implements Described {
    private final NodeId node;

    Member(NodeId node, long random) {
        super(random, node.hashCode());
        this.node = node;
        put(RAFT.raft_id_key, Util.stringToBytes(node.name()));
    }

    NodeId node() {
        return node;
    }

    @Override
    public void describe(Description to) {
        to.word(toString());
    }

    @Override
    public String toString() {
        return node + "/" + Long.toHexString(mostSigBits >>> 52);
    }
}

package dev.anachron.protocol.zab;

import dev.anachron.base.NodeId;

/**
 * The node that should lead, with the end of its history.
 *
 * @param epoch the current epoch of the node that should lead
 * @param last the last transaction of its history
 */
record Vote(long epoch, Zxid last, NodeId leader) {
    @Override
    public String toString() {
        return leader + "(" + epoch + "," + last + ")";
    }
}

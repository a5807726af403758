package dev.anachron.protocol.primarybackup;

import dev.anachron.base.NodeId;

/**
 * A primary between two restarts, like a replication ID of Redis. A primary that has lost entries
 * uses their versions again, so only the incarnation tells the new entries from the old ones.
 * Traces omit the incarnation, since it matters only after such a loss.
 *
 * <p>A new epoch per restart would not do, since an empty disk forgets the epoch. Nor would
 * comparing the lengths of logs, since a late heartbeat looks like a loss.
 *
 * @param sinceNanos when it began, by the clock of that node
 */
record Incarnation(NodeId node, long sinceNanos) {
    /** Clocks of different nodes cannot be compared, so neither can their incarnations. */
    boolean precedes(Incarnation other) {
        return sinceNanos < other.sinceNanos && node.equals(other.node);
    }
}

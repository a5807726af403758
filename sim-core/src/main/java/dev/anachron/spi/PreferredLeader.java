package dev.anachron.spi;

import dev.anachron.base.NodeId;

/**
 * The node to which any other leader hands over.
 *
 * @param handOverNanos the longest time from an election to that hand-over, if the node is
 *     reachable
 */
public record PreferredLeader(NodeId node, long handOverNanos) {}

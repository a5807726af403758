package dev.anachron.trace;

import dev.anachron.base.NodeId;

/**
 * Why a node refused something or kept somebody waiting, in its protocol's words. It is part of
 * neither the hash nor the events of a run.
 *
 * @param cause the input that the node was handling; see {@link TraceEvent#cause}
 * @param party whom it refused or kept waiting
 * @param why a clause about the node: {@code its log is more up to date}, or what it waits for:
 *     {@code a majority}
 * @param needed how many other nodes must answer to end a wait; 0 if the node does not say
 */
public record Reason(
        long atNanos, NodeId node, int cause, Kind kind, NodeId party, String why, int needed) {
    /** What the node did. */
    public enum Kind {
        REFUSES,
        WAITS,
        /**
         * The node served or chose the party by a rule, whose words follow the name of the node.
         */
        ACTS
    }
}

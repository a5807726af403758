package dev.anachron.spi;

import dev.anachron.base.NodeId;

import java.util.List;

/**
 * A part of a scenario that not every cluster can serve, so that its protocol is asked for
 * objections.
 */
public sealed interface Demand {
    /** The cluster runs, with these settings and this number of nodes. */
    record Run() implements Demand {}

    /**
     * A client asks this node for operations at this level, which is one of those that the protocol
     * offers.
     */
    record Level(ConsistencyLevel level, NodeId node) implements Demand {}

    /** Clients send commands that take effect on a condition, such as compare-and-set. */
    record Conditions() implements Demand {}

    /**
     * Clients change one object as if it had several types, for example by a write and an addition.
     */
    record MixedTypes() implements Demand {}

    /** A client measures how its writes travel from these coordinators to the replicas. */
    record Probes(List<NodeId> coordinators) implements Demand {}
}

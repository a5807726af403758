package dev.anachron.fault.byzantine;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.fault.World;
import dev.anachron.network.Topology;

import java.util.List;
import java.util.stream.Stream;

/**
 * The traitors and their victims, as drawn when the fault struck.
 *
 * @param traitors the nodes that lie
 * @param receivers the nodes and clients to which they lie
 * @param world the simulated world
 */
record Plot(List<NodeId> traitors, List<NodeId> receivers, World world) {
    /** The receivers that are not traitors themselves. */
    List<NodeId> strangers() {
        return receivers.stream()
                .filter(receiver -> !traitors.contains(receiver))
                .toList();
    }

    /** This share of the loyal nodes and of the clients, at least one of each. */
    List<NodeId> deceived(double share) {
        List<NodeId> nodes = world.nodes();
        List<NodeId> strangers = strangers();
        return Stream.concat(
                        drawShare(strangers.stream().filter(nodes::contains).toList(), share),
                        drawShare(
                                strangers.stream()
                                        .filter(party -> !nodes.contains(party))
                                        .toList(),
                                share))
                .toList();
    }

    private Stream<NodeId> drawShare(List<NodeId> hearers, double share) {
        long size = (long) StrictMath.ceil(share * hearers.size());
        RandomStream random = world.random().child("deceived");
        return random.shuffled(hearers).stream().limit(size);
    }

    /** The random stream for a link, so that other messages do not affect its draws. */
    RandomStream stream(NodeId traitor, NodeId receiver) {
        return world.random().child(new Topology.Link(traitor, receiver).toString());
    }

    /** The secret that determines false messages. */
    long secret(String whose) {
        return world.random().child("lies").child(whose).nextLong();
    }
}

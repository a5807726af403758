package dev.anachron.network;

import static java.util.Collections.emptyMap;

import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The latency and the order of links.
 *
 * @param standard the latency of links without one of their own
 * @param links latencies of single links, by direction
 * @param fifo whether a link delivers messages in the order of sending
 * @param types latencies of message types, on any link
 * @param linkTypes latencies of message types on single links, which have precedence
 */
public record Topology(
        Latency standard,
        Map<Link, Latency> links,
        boolean fifo,
        Map<String, Latency> types,
        Map<Link, Map<String, Latency>> linkTypes) {
    /** One direction between two parties. */
    public record Link(NodeId from, NodeId to) {
        /** The other direction. */
        public Link reversed() {
            return new Link(to, from);
        }

        @Override
        public String toString() {
            return from + "→" + to;
        }
    }

    /** Links without latencies of message types. */
    public Topology(Latency standard, Map<Link, Latency> links, boolean fifo) {
        this(standard, links, fifo, emptyMap(), emptyMap());
    }

    /** Every link from a party of the first list to one of the second. */
    public static List<Link> links(List<NodeId> from, List<NodeId> to) {
        List<Link> links = new ArrayList<>();
        for (NodeId sender : from) {
            for (NodeId receiver : to) {
                links.add(new Link(sender, receiver));
            }
        }
        return links;
    }

    public Latency latency(Link link) {
        return links.getOrDefault(link, standard);
    }

    /** The latencies of message types on this link that differ from that of the link. */
    public Map<String, Latency> types(Link link) {
        return linkTypes.containsKey(link) ? linkTypes.get(link) : types;
    }
}

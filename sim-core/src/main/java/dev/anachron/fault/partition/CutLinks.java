package dev.anachron.fault.partition;

import dev.anachron.base.NodeId;
import dev.anachron.fault.Fault;
import dev.anachron.fault.World;
import dev.anachron.network.Topology;
import dev.anachron.trace.FaultType;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Cuts single links, each in one direction. Nodes with other links can still reach all others. */
public record CutLinks(List<Topology.Link> links) implements Fault {
    @Override
    public FaultType type() {
        return FaultType.PARTITION;
    }

    @Override
    public List<List<String>> sides() {
        Map<NodeId, List<String>> senders = new LinkedHashMap<>();
        Map<NodeId, List<String>> receivers = new LinkedHashMap<>();
        for (Topology.Link link : links) {
            senders.computeIfAbsent(link.to(), _ -> new ArrayList<>())
                    .add(link.from().name());
            receivers
                    .computeIfAbsent(link.from(), _ -> new ArrayList<>())
                    .add(link.to().name());
        }
        return Stream.concat(senders.values().stream(), receivers.values().stream())
                .toList();
    }

    @Override
    public Strike inject(World world) {
        List<NodeId> concerned = links.stream()
                .flatMap(link -> Stream.of(link.from(), link.to()))
                .distinct()
                .toList();
        return Cut.narratedAsLinks(Cut.inject(world, links, text(), concerned), words());
    }

    /** {@code n1 ⇹ n3, n2 ⇥ n4}: two opposite links are written as one. */
    private String text() {
        return distinct().stream()
                .map(link ->
                        link.from() + (links.contains(link.reversed()) ? " ⇹ " : " ⇥ ") + link.to())
                .collect(Collectors.joining(", "));
    }

    private String words() {
        return distinct().stream()
                .map(link -> links.contains(link.reversed())
                        ? "between " + link.from() + " and " + link.to()
                        : "one way from " + link.from() + " to " + link.to())
                .collect(Collectors.joining(", "));
    }

    /** The links, with each pair of opposite links reduced to the first. */
    private List<Topology.Link> distinct() {
        List<Topology.Link> distinct = new ArrayList<>();
        for (Topology.Link link : links) {
            if (!distinct.contains(link.reversed())) {
                distinct.add(link);
            }
        }
        return distinct;
    }
}

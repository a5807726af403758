package dev.anachron.picture.view.story;

import dev.anachron.base.NodeId;
import dev.anachron.engine.Run;
import dev.anachron.observation.FaultReport;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The links that partitions had cut at one moment. */
record CutLinks(Set<List<NodeId>> links) {
    static CutLinks at(long atNanos, Run run) {
        return of(run.faults().stream()
                .filter(fault -> fault.atNanos() <= atNanos
                        && (atNanos < fault.untilNanos()
                                || fault.untilNanos() == run.simulatedNanos())));
    }

    static CutLinks of(Stream<FaultReport> faults) {
        return new CutLinks(faults.flatMap(fault -> fault.links().stream())
                .filter(FaultReport.Gripped::cut)
                .map(link -> List.of(link.from(), link.to()))
                .collect(Collectors.toSet()));
    }

    boolean has(NodeId from, NodeId to) {
        return links.contains(List.of(from, to));
    }

    /**
     * Each index in a row of nodes at which all links between the nodes before it and the rest are
     * cut in both directions.
     */
    List<Integer> walls(List<NodeId> nodes) {
        return IntStream.range(1, nodes.size())
                .filter(i -> nodes.subList(0, i).stream()
                        .allMatch(left -> nodes.subList(i, nodes.size()).stream()
                                .allMatch(right -> has(left, right) && has(right, left))))
                .boxed()
                .toList();
    }

    /** Whether the node reaches no other of these nodes, and none reaches it. */
    boolean isolates(NodeId node, List<NodeId> nodes) {
        return nodes.size() > 1
                && nodes.stream()
                        .allMatch(other ->
                                other.equals(node) || (has(node, other) && has(other, node)));
    }
}

package dev.anachron.fault.partition;

import dev.anachron.base.NodeId;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.FaultWords;
import dev.anachron.fault.Targets;
import dev.anachron.fault.World;
import dev.anachron.network.Topology;
import dev.anachron.trace.FaultType;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Messages between the groups are lost. Messages within a group, and those of parties in no group,
 * are not affected. In one direction, only messages from the first group to the second are lost. A
 * party in two groups belongs to the first.
 */
public record Partition(List<List<String>> groups, boolean oneWay) implements Fault {
    public static final FaultKind KIND = new FaultKind(
            "partition",
            "Cuts links between groups of parties, in both directions or in one, or single links.",
            FaultKind.Shape.GROUPS,
            List.of(),
            true,
            Partition::of);

    private static Fault of(FaultKind.Arguments arguments) {
        if (!arguments.shape().isEmpty()) {
            return new Shaped(arguments.shape());
        }
        return arguments.links().isEmpty()
                ? new Partition(arguments.groups(), arguments.oneWay())
                : new CutLinks(arguments.links());
    }

    @Override
    public FaultType type() {
        return FaultType.PARTITION;
    }

    @Override
    public boolean splits() {
        return !oneWay;
    }

    @Override
    public List<List<String>> sides() {
        return groups;
    }

    @Override
    public Strike inject(World world) {
        List<List<NodeId>> parties = Targets.resolveGroups(world, groups);
        String parts = parties.stream()
                .map(Targets::text)
                .collect(Collectors.joining(oneWay ? " ⇥ " : " | "));
        List<NodeId> concerned = parties.stream().flatMap(List::stream).toList();
        List<List<NodeId>> apart = apart(parties);
        Strike strike = Cut.inject(world, between(apart), parts, concerned);
        return oneWay
                ? Cut.narratedAsLinks(
                        strike,
                        apart.stream()
                                .map(FaultWords::parties)
                                .collect(Collectors.joining(" to ", "one way from ", "")))
                : Cut.narratedAsGroups(strike, Cut.label(apart));
    }

    /** The groups without the parties that an earlier group has. */
    private static List<List<NodeId>> apart(List<List<NodeId>> parties) {
        List<List<NodeId>> apart = new ArrayList<>();
        for (List<NodeId> group : parties) {
            apart.add(group.stream()
                    .filter(party -> apart.stream().noneMatch(before -> before.contains(party)))
                    .toList());
        }
        return apart;
    }

    private List<Topology.Link> between(List<List<NodeId>> apart) {
        List<Topology.Link> cut = new ArrayList<>();
        for (int i = 0; i < apart.size(); i++) {
            for (int j = i + 1; j < apart.size(); j++) {
                cut.addAll(Topology.links(apart.get(i), apart.get(j)));
                if (!oneWay) {
                    cut.addAll(Topology.links(apart.get(j), apart.get(i)));
                }
            }
        }
        return cut;
    }
}

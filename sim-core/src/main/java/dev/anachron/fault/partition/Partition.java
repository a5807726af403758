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
            FaultKind.Timing.STEADY,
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
        List<List<NodeId>> disjoint = withoutOverlap(parties);
        Strike strike = Cut.inject(world, linksBetween(disjoint), parts, concerned);
        return oneWay
                ? Cut.narratedAsLinks(
                        strike,
                        disjoint.stream()
                                .map(FaultWords::parties)
                                .collect(Collectors.joining(" to ", "one way from ", "")))
                : Cut.narratedAsGroups(strike, Cut.label(disjoint));
    }

    /** The groups without the parties that an earlier group has. */
    private static List<List<NodeId>> withoutOverlap(List<List<NodeId>> parties) {
        List<List<NodeId>> disjoint = new ArrayList<>();
        for (List<NodeId> group : parties) {
            disjoint.add(group.stream()
                    .filter(party -> disjoint.stream().noneMatch(before -> before.contains(party)))
                    .toList());
        }
        return disjoint;
    }

    private List<Topology.Link> linksBetween(List<List<NodeId>> disjoint) {
        List<Topology.Link> cut = new ArrayList<>();
        for (int i = 0; i < disjoint.size(); i++) {
            for (int j = i + 1; j < disjoint.size(); j++) {
                cut.addAll(Topology.links(disjoint.get(i), disjoint.get(j)));
                if (!oneWay) {
                    cut.addAll(Topology.links(disjoint.get(j), disjoint.get(i)));
                }
            }
        }
        return cut;
    }
}

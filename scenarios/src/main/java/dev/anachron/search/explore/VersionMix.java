package dev.anachron.search.explore;

import dev.anachron.base.NodeId;
import dev.anachron.fault.process.Upgrade;
import dev.anachron.load.EditableScenario;
import dev.anachron.scenario.Setup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A cluster between two steps of a rolling upgrade, as a scenario to be explored.
 *
 * @param version the version to which nodes are upgraded
 * @param upgraded the nodes that have it already
 * @param before the nodes that have kept the version of an earlier upgrade
 * @param yaml the scenario with these versions from the start
 */
public record VersionMix(String version, List<NodeId> upgraded, List<NodeId> before, String yaml) {
    public VersionMix {
        upgraded = List.copyOf(upgraded);
        before = List.copyOf(before);
    }

    /**
     * Every mix of versions that a scenario's upgrades and rollbacks pass through; empty without
     * upgrades, or if one names roles instead of nodes.
     */
    public static List<VersionMix> of(String yaml) {
        Setup setup = Frame.setup(Frame.scenario(yaml, ""));
        List<NodeId> nodes = setup.cluster().nodes();
        List<Upgrade> upgrades = setup.faults().stream()
                .sorted(Comparator.comparingLong(Setup.PlannedFault::atNanos))
                .map(Setup.PlannedFault::fault)
                .filter(Upgrade.class::isInstance)
                .map(Upgrade.class::cast)
                .toList();
        Map<NodeId, String> versions = new TreeMap<>();
        setup.cluster()
                .versions()
                .forEach((name, version) ->
                        version.nodes().forEach(node -> versions.put(node, name)));
        Map<String, VersionMix> mixes = new LinkedHashMap<>();
        List<NodeId> earlier = new ArrayList<>();
        for (Upgrade upgrade : upgrades) {
            List<NodeId> order = upgrade.targets().equals(List.of("all"))
                    ? nodes
                    : upgrade.targets().stream().map(NodeId::new).toList();
            if (!nodes.containsAll(order)) {
                return List.of();
            }
            Function<List<NodeId>, VersionMix> mix = upgraded -> new VersionMix(
                    upgrade.version(), upgraded, earlier, yamlWith(versions, setup, yaml));
            if (mixes.isEmpty()) {
                add(mix.apply(List.of()), mixes);
            }
            earlier.removeAll(order);
            for (int steps = 1; steps <= order.size(); steps++) {
                versions.put(order.get(steps - 1), upgrade.version());
                add(mix.apply(order.subList(0, steps)), mixes);
            }
            for (int steps = 1; upgrade.backNanos() > 0 && steps <= order.size(); steps++) {
                versions.remove(order.get(steps - 1));
                add(mix.apply(order.subList(steps, order.size())), mixes);
            }
            if (upgrade.backNanos() == 0) {
                earlier.addAll(order);
            }
        }
        return List.copyOf(mixes.values());
    }

    /** Clusters that were there before need not be explored again. */
    private static void add(VersionMix mix, Map<String, VersionMix> mixes) {
        mixes.putIfAbsent(mix.yaml, mix);
    }

    private static String yamlWith(Map<NodeId, String> versions, Setup setup, String yaml) {
        EditableScenario draft = EditableScenario.of(yaml);
        for (String name : setup.cluster().versions().keySet()) {
            List<String> having = setup.cluster().nodes().stream()
                    .filter(node -> name.equals(versions.get(node)))
                    .map(NodeId::name)
                    .toList();
            String path = "cluster.versions." + name + ".nodes";
            draft = having.isEmpty() ? draft.without(path) : draft.with(path, having.toString());
        }
        return draft.yaml();
    }

    /** {@code when c and a have version new}. */
    public String text() {
        return upgraded.isEmpty()
                ? "before the upgrade to version " + version
                : "when " + NodeId.list(upgraded) + (upgraded.size() == 1 ? " has" : " have")
                        + " version " + version
                        + (before.isEmpty()
                                ? ""
                                : ", and " + NodeId.list(before) + " that of the upgrade before");
    }
}

package dev.anachron.fault.process;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.FaultWords;
import dev.anachron.fault.Targets;
import dev.anachron.fault.World;
import dev.anachron.spi.Setting;
import dev.anachron.trace.FaultType;

import java.util.List;

/**
 * Nodes restart one after the other with another version of the cluster, and perhaps go back to
 * their old one.
 *
 * @param version its name in {@code cluster.versions}
 * @param downNanos the downtime of each
 * @param everyNanos the time from one stop to the next
 * @param backNanos the time from the start of the upgrade to the start of the way back; 0 for none.
 *     Nodes whose turn has not come by then keep their version.
 */
public record Upgrade(
        List<String> targets, String version, long downNanos, long everyNanos, long backNanos)
        implements Fault {
    public static final String VERSION = "version";
    private static final String OLD_VERSION = "";

    public static final FaultKind KIND = new FaultKind(
            "upgrade",
            "Restarts nodes one after the other with another version of the cluster.",
            FaultKind.Shape.ON_TARGETS,
            List.of(
                    Setting.word(VERSION, "Its name in `cluster.versions`."),
                    Setting.duration("down", "500ms", "How long each is down."),
                    Setting.duration("every", "2s", "How long from one stop to the next."),
                    Setting.duration(
                            "back",
                            "0ms",
                            "After this time the upgraded nodes return to their old version, in the same order;"
                                    + " with 0ms they do not.")),
            FaultKind.Timing.RENEWABLE,
            arguments -> new Upgrade(
                    arguments.targets(),
                    arguments.settings().has(VERSION)
                            ? arguments.settings().word(VERSION)
                            : OLD_VERSION,
                    arguments.settings().duration("down"),
                    arguments.settings().duration("every"),
                    arguments.settings().duration("back")));

    public Upgrade {
        if (version.equals(OLD_VERSION)) {
            throw new IllegalArgumentException(
                    "an upgrade needs a version; expected for example { on: all, version: new }");
        }
        RollingRestart.check(downNanos, everyNanos);
    }

    @Override
    public FaultType type() {
        return FaultType.UPGRADE;
    }

    @Override
    public Strike inject(World world) {
        List<NodeId> nodes = Targets.resolve(world, targets);
        String what = "upgrade of " + Targets.text(nodes) + " to " + version + " ("
                + SimTime.span(downNanos) + " down, every " + SimTime.span(everyNanos)
                + (backNanos == 0 ? "" : ", back after " + SimTime.span(backNanos)) + ")";
        if (nodes.isEmpty()) {
            return Strike.instant(what, nodes).labelled(label(nodes)).withoutSentences();
        }
        List<NodeId> upgraded = nodes.subList(0, turns(nodes.size()));
        restart(world, upgraded, version);
        if (backNanos > 0) {
            world.after(backNanos, () -> restart(world, upgraded, OLD_VERSION));
        }
        return new Strike(what, nodes, () -> nodes.forEach(world::endCrash))
                .labelled(label(upgraded))
                .withSentences(
                        "The upgrade of " + NodeId.list(upgraded) + " to version " + version
                                + " began"
                                + (upgraded.size() > 1 ? ", one after the other" : "")
                                + (backNanos == 0
                                        ? "."
                                        : ", and " + SimTime.span(backNanos)
                                                + " later their return to the old one."),
                        "");
    }

    /** How many of these nodes have their turn before the way back begins. */
    public int turns(int nodes) {
        return backNanos == 0
                ? nodes
                : (int) Math.min(nodes, (backNanos + everyNanos - 1) / everyNanos);
    }

    private void restart(World world, List<NodeId> nodes, String newVersion) {
        new RollingRestart(targets, downNanos, everyNanos)
                .restart(world, nodes, node -> world.install(node, newVersion));
    }

    private String label(List<NodeId> nodes) {
        return "upgrade of " + FaultWords.parties(nodes) + " to version " + version
                + (backNanos == 0 ? "" : " and back");
    }
}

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
import java.util.function.Consumer;

/**
 * Processes restart one after the other, in the order of the targets, as during an upgrade.
 *
 * @param downNanos the downtime of each
 * @param everyNanos the time from one stop to the next
 */
public record RollingRestart(List<String> targets, long downNanos, long everyNanos)
        implements Fault {
    public static final FaultKind KIND = new FaultKind(
            "rolling-restart",
            "Restarts processes one after the other, in the order of the targets.",
            FaultKind.Shape.ON_TARGETS,
            List.of(
                    Setting.duration("down", "500ms", "How long each is down."),
                    Setting.duration("every", "2s", "How long from one stop to the next.")),
            FaultKind.Timing.RENEWABLE,
            arguments -> new RollingRestart(
                    arguments.targets(),
                    arguments.settings().duration("down"),
                    arguments.settings().duration("every")));

    public RollingRestart {
        check(downNanos, everyNanos);
    }

    static void check(long downNanos, long everyNanos) {
        if (everyNanos <= downNanos) {
            throw new IllegalArgumentException("the next would stop before the last is up again;"
                    + " expected 'every' longer than 'down'");
        }
    }

    @Override
    public FaultType type() {
        return FaultType.ROLLING_RESTART;
    }

    @Override
    public Strike inject(World world) {
        List<NodeId> nodes = Targets.resolve(world, targets);
        String what = "rolling restart of " + Targets.text(nodes) + " (" + SimTime.span(downNanos)
                + " down, every " + SimTime.span(everyNanos) + ")";
        String label = "rolling restart of " + FaultWords.parties(nodes);
        if (nodes.isEmpty()) {
            return Strike.instant(what, nodes).labelled(label).withoutSentences();
        }
        restart(world, nodes, node -> {});
        return new Strike(what, nodes, () -> nodes.forEach(world::endCrash))
                .labelled(label)
                .withoutSentences();
    }

    void restart(World world, List<NodeId> nodes, Consumer<NodeId> whileDown) {
        NodeId first = nodes.getFirst();
        world.crash(first);
        whileDown.accept(first);
        world.after(downNanos, () -> world.endCrash(first));
        if (nodes.size() > 1) {
            world.after(
                    everyNanos, () -> restart(world, nodes.subList(1, nodes.size()), whileDown));
        }
    }
}

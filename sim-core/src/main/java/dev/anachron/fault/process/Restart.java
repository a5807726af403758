package dev.anachron.fault.process;

import dev.anachron.base.NodeId;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.FaultWords;
import dev.anachron.fault.Targets;
import dev.anachron.fault.World;
import dev.anachron.trace.FaultType;

import java.util.List;

/**
 * Processes stop, unless they are down already, and start again at once with the data on their
 * disks.
 */
public record Restart(List<String> targets) implements Fault {
    public static final FaultKind KIND = new FaultKind(
            "restart",
            "Crashes running or paused processes, and starts them and crashed ones at once"
                    + " from their disks.",
            FaultKind.Shape.TARGETS,
            List.of(),
            FaultKind.Timing.INSTANT,
            arguments -> new Restart(arguments.targets()));

    @Override
    public FaultType type() {
        return FaultType.RESTART;
    }

    @Override
    public Strike inject(World world) {
        List<NodeId> nodes = Targets.resolve(world, targets);
        nodes.forEach(world::crash);
        nodes.forEach(world::restart);
        return Strike.instant("restart " + Targets.text(nodes), nodes)
                .labelled("restart of " + FaultWords.parties(nodes))
                .withoutSentences();
    }
}

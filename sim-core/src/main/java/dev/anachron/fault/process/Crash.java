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
 * Processes stop at once, and lose data that their disks had not synced. They restart when the
 * fault ends.
 */
public record Crash(List<String> targets) implements Fault {
    public static final FaultKind KIND = new FaultKind(
            "crash",
            "Stops processes at once. The page cache survives, so only unfinished writes"
                    + " and a buffer in the process are lost. They restart when the fault ends. Messages under way still arrive; to lose"
                    + " acknowledged writes, cut the node off with a partition before the crash.",
            FaultKind.Shape.TARGETS,
            List.of(),
            FaultKind.Timing.STEADY,
            arguments -> new Crash(arguments.targets()));

    @Override
    public FaultType type() {
        return FaultType.CRASH;
    }

    @Override
    public Strike inject(World world) {
        List<NodeId> nodes = Targets.resolve(world, targets);
        nodes.forEach(world::crash);
        return new Strike(
                        "crash " + Targets.text(nodes), nodes, () -> nodes.forEach(world::endCrash))
                .labelled("crash of " + FaultWords.parties(nodes))
                .withoutSentences();
    }
}

package dev.anachron.fault.process;

import dev.anachron.base.NodeId;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.FaultWords;
import dev.anachron.fault.Targets;
import dev.anachron.fault.World;
import dev.anachron.spi.Setting;
import dev.anachron.trace.FaultType;

import java.util.List;

/**
 * A garbage collection that stops the process. Its messages wait, and its timers fire late.
 *
 * @param withinHandler whether it waits for the next handler and strikes in the middle of its work
 * @param timersFirst whether overdue timers run before the messages that have waited
 */
public record Pause(List<String> targets, boolean withinHandler, boolean timersFirst)
        implements Fault {
    static final Setting TIMERS_FIRST = Setting.flag(
            "timers-first",
            "false",
            "Whether a process that wakes runs its overdue timers before the messages that have waited.");

    public static final FaultKind KIND = new FaultKind(
            "pause",
            "Freezes processes, as a long garbage collection does; their clocks go on.",
            FaultKind.Shape.PARTIES,
            List.of(
                    Setting.choice(
                            "within",
                            "",
                            List.of("handler"),
                            "Strikes when the next handler has decided, before what it decided takes"
                                    + " effect."),
                    TIMERS_FIRST),
            FaultKind.Timing.STEADY,
            arguments -> new Pause(
                    arguments.targets(),
                    arguments.settings().has("within"),
                    arguments.settings().flag(TIMERS_FIRST.name())));

    @Override
    public FaultType type() {
        return FaultType.PAUSE;
    }

    @Override
    public List<List<String>> sides() {
        return List.of(targets);
    }

    @Override
    public Strike inject(World world) {
        List<NodeId> nodes = Targets.resolve(world, targets);
        nodes.forEach(withinHandler ? world::pauseWithinHandler : world::pause);
        return new Strike(
                        "pause " + Targets.text(nodes) + (withinHandler ? " within a handler" : "")
                                + (timersFirst ? ", timers first" : ""),
                        nodes,
                        () -> nodes.forEach(node -> world.resume(node, timersFirst)))
                .labelled("pause of " + FaultWords.parties(nodes)
                        + (withinHandler ? " in the middle of a step" : ""))
                .withoutSentences();
    }
}

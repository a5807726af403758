package dev.anachron.fault.process;

import dev.anachron.base.Distribution;
import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.FaultWords;
import dev.anachron.fault.Targets;
import dev.anachron.fault.World;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.Setting;
import dev.anachron.trace.FaultType;

import java.util.List;

/**
 * Random garbage collections. Each process has a random stream of its own.
 *
 * @param every the time from the end of one to the next, at least a millisecond
 * @param pause the duration of each
 */
public record Gc(List<String> targets, Latency every, Latency pause, boolean timersFirst)
        implements Fault {
    private static final long SHORTEST_GAP_NANOS = SimTime.MILLI;

    public static final FaultKind KIND = new FaultKind(
            "gc",
            "Freezes nodes again and again, as garbage collections do. Clients take only 'pause'.",
            FaultKind.Shape.ON_TARGETS,
            List.of(
                    Setting.latency(
                            "every",
                            "1s",
                            "How long from the end of a pause to the next; 1ms where less is drawn."),
                    Setting.latency("pause", "20ms", "How long a pause is."),
                    Pause.TIMERS_FIRST),
            true,
            arguments -> new Gc(
                    arguments.groups().get(0),
                    arguments.settings().latency("every"),
                    arguments.settings().latency("pause"),
                    arguments.settings().flag(Pause.TIMERS_FIRST.name())));

    public Gc {
        if (every.nanos() instanceof Distribution.Constant always
                && always.value() < SHORTEST_GAP_NANOS) {
            throw new IllegalArgumentException(
                    "a process cannot pause so often; expected 'every' of 1ms or more");
        }
    }

    @Override
    public FaultType type() {
        return FaultType.GARBAGE_COLLECTION;
    }

    @Override
    public List<FailureMode> failureModes() {
        return List.of(FailureMode.DELAY);
    }

    @Override
    public Strike inject(World world) {
        List<NodeId> nodes = Targets.resolve(world, targets);
        nodes.forEach(node -> collect(world, node, world.random().child(node.name())));
        String what = "gc on " + Targets.text(nodes) + " (pause " + pause.text() + "; every "
                + every.text() + (timersFirst ? "; timers first" : "") + ")";
        return new Strike(what, nodes, () -> nodes.forEach(node -> world.resume(node, timersFirst)))
                .labelled("repeated pauses of " + FaultWords.parties(nodes) + ", each for "
                        + FaultWords.time(pause))
                .toldByProcesses();
    }

    private void collect(World world, NodeId node, RandomStream own) {
        world.after(Math.max(SHORTEST_GAP_NANOS, every.sampleNanos(own)), () -> {
            world.pause(node);
            world.after(pause.sampleNanos(own), () -> {
                world.resume(node, timersFirst);
                collect(world, node, own);
            });
        });
    }
}

package dev.anachron.fault.process;

import dev.anachron.base.Distribution;
import dev.anachron.base.Enumerations;
import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.FaultWords;
import dev.anachron.fault.Targets;
import dev.anachron.fault.World;
import dev.anachron.spi.Setting;
import dev.anachron.trace.FaultType;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A fault that pauses nodes again and again at random times, like garbage collections. Each node
 * draws from its own random stream.
 *
 * @param every the time from the end of one pause to the next, at least a millisecond
 * @param pause the duration of each pause
 * @param retargets whether each pause resolves the targets again
 */
public record Gc(
        List<String> targets, Latency every, Latency pause, boolean timersFirst, boolean retargets)
        implements Fault {
    private static final long SHORTEST_GAP_NANOS = SimTime.MILLI;

    public static final FaultKind KIND = new FaultKind(
            "gc",
            "Freezes nodes again and again, each at its own times, as garbage collections do. Clients take only 'pause'.",
            FaultKind.Shape.ON_TARGETS,
            List.of(
                    Setting.latency(
                            "every",
                            "1s",
                            "How long from the end of a pause to the next; 1ms where less is drawn."),
                    Setting.latency("pause", "20ms", "How long a pause is."),
                    Setting.flag(
                            "retarget",
                            "false",
                            "Whether each pause resolves the targets again, so that `on: leader` strikes whichever node then leads."),
                    Pause.TIMERS_FIRST),
            FaultKind.Timing.STEADY,
            arguments -> new Gc(
                    arguments.targets(),
                    arguments.settings().latency("every"),
                    arguments.settings().latency("pause"),
                    arguments.settings().flag(Pause.TIMERS_FIRST.name()),
                    arguments.settings().flag("retarget")));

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
    public Strike inject(World world) {
        List<NodeId> nodes = retargets ? world.nodes() : Targets.resolve(world, targets);
        Pauses pauses = new Pauses(this, world, new LinkedHashSet<>());
        boolean besideAnother = world.followsItsKind();
        if (retargets) {
            // The targets may match more nodes later, so each possible match has its series.
            for (int i = 0; i < nodes.size(); i++) {
                int place = i;
                pauses.begin(
                        () -> Targets.resolve(world, targets).stream()
                                .skip(place)
                                .findFirst(),
                        world.random().child("target " + place),
                        besideAnother || place > 0);
            }
        } else {
            nodes.forEach(node -> pauses.begin(
                    () -> Optional.of(node),
                    world.random().child(node.name()),
                    besideAnother || !node.equals(nodes.getFirst())));
        }
        String what = "gc on " + (retargets ? String.join(" ", targets) : Targets.text(nodes))
                + " (pause " + pause.text() + "; every " + every.text()
                + (timersFirst ? "; timers first" : "") + ")";
        String whose = retargets
                ? Enumerations.all(targets.stream()
                        .map(word -> Targets.isRole(word) ? "the current " + word : word)
                        .toList())
                : FaultWords.parties(nodes);
        return new Strike(what, nodes, () -> nodes.forEach(node -> world.resume(node, timersFirst)))
                .labelled("repeated pauses of " + whose + ", each for " + FaultWords.time(pause))
                .withoutSentences();
    }

    /** The series of pauses of one strike. */
    private record Pauses(Gc gc, World world, Set<NodeId> paused) {
        /**
         * Starts one series of pauses. With {@code randomPhase} it starts at a random point of its
         * cycle, so that processes do not pause in step.
         */
        void begin(Supplier<Optional<NodeId>> target, RandomStream random, boolean randomPhase) {
            long gapNanos = gapNanos(random);
            after(
                    randomPhase
                            ? 1
                                    + random.nextLong(
                                            SimTime.plus(gapNanos, gc.pause.sampleNanos(random)))
                            : gapNanos,
                    target,
                    random);
        }

        private void after(long gapNanos, Supplier<Optional<NodeId>> target, RandomStream random) {
            world.after(gapNanos, () -> {
                Optional<NodeId> node = target.get().filter(paused::add);
                node.ifPresent(world::pause);
                world.after(gc.pause.sampleNanos(random), () -> {
                    node.filter(paused::remove)
                            .ifPresent(nodeId -> world.resume(nodeId, gc.timersFirst));
                    after(gapNanos(random), target, random);
                });
            });
        }

        private long gapNanos(RandomStream random) {
            return Math.max(SHORTEST_GAP_NANOS, gc.every.sampleNanos(random));
        }
    }
}

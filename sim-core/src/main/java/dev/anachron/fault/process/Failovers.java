package dev.anachron.fault.process;

import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.Targets;
import dev.anachron.fault.World;
import dev.anachron.network.DeliveryDecision;
import dev.anachron.network.Envelope;
import dev.anachron.network.LinkRule;
import dev.anachron.spi.Setting;
import dev.anachron.trace.FaultType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The leader crashes again and again, as in the election experiment of the Raft paper (section
 * 9.3): at a random moment between two heartbeats, while some followers lack its last entry and so
 * cannot be elected. It restarts once there is another leader, and the next round begins.
 *
 * <p>A round waits until one of the lagging followers has missed a client's write of the register
 * x. It then waits for {@code within}, and up to the same time again. By then the heartbeats, which
 * the followers still receive, have restarted their timers at the same moment.
 *
 * @param behind the number of followers that lack the last entry
 * @param withinNanos the range of the random moment of the crash
 * @param restNanos the time between two checks for another leader, and the time without faults
 *     after each round
 */
public record Failovers(List<String> targets, int behind, long withinNanos, long restNanos)
        implements Fault {
    public static final FaultKind KIND = new FaultKind(
            "failovers",
            "Crashes the leader again and again, while some followers lack its last write of x; it"
                    + " comes back when another leads.",
            FaultKind.Shape.ON_TARGETS,
            List.of(
                    Setting.peers(
                            "behind",
                            "0",
                            "How many followers, drawn each time, miss the writes of x before a crash,"
                                    + " and so cannot be elected. A client must write x now and then."),
                    Setting.duration(
                            "within",
                            "50ms",
                            "The heartbeat interval: a crash comes at a random moment of this"
                                    + " length."),
                    Setting.duration(
                            "rest",
                            "500ms",
                            "How often it looks whether another leads, and how long all goes well"
                                    + " from then to the next round.")),
            FaultKind.Timing.RENEWABLE,
            arguments -> new Failovers(
                    arguments.targets(),
                    (int) arguments.settings().number("behind"),
                    arguments.settings().duration("within"),
                    arguments.settings().duration("rest")));

    public Failovers {
        if (withinNanos < SimTime.MILLI || restNanos < SimTime.MILLI) {
            throw new IllegalArgumentException(
                    "leaders cannot be crashed so often; expected 'within' and 'rest' of 1ms or more");
        }
        if (behind < 0) {
            throw new IllegalArgumentException(
                    "fewer than no followers cannot lag; expected 'behind' of 0 or more");
        }
    }

    @Override
    public FaultType type() {
        return FaultType.FAILOVERS;
    }

    @Override
    public Strike inject(World world) {
        Rounds rounds = new Rounds(this, world);
        rounds.begin();
        String lag = behind == 0 ? "" : ", " + behind + " followers behind";
        return new Strike(
                        "failovers of " + String.join(" ", targets) + " (within "
                                + SimTime.span(withinNanos) + lag + ")",
                        List.of(),
                        rounds::end)
                .labelled("repeated crashes of the leader")
                .withSentences(
                        "From here on, the leader crashed again and again.",
                        "The leader was left alone again.");
    }

    /** Keeps followers behind by dropping messages from nodes about x. */
    private static final class Lagging implements LinkRule {
        private final Rounds rounds;
        private final List<NodeId> nodes;
        private final List<NodeId> followers;
        private boolean crashPlanned;

        Lagging(Rounds rounds, List<NodeId> nodes, List<NodeId> followers) {
            this.rounds = rounds;
            this.nodes = nodes;
            this.followers = followers;
        }

        @Override
        public @Nullable DeliveryDecision decide(Envelope envelope) {
            boolean concerned = nodes.contains(envelope.from())
                    && followers.contains(envelope.to())
                    && DescriptionSearch.saysKey(envelope.message(), "x");
            if (!concerned) {
                return null;
            }
            if (!crashPlanned) {
                crashPlanned = true;
                rounds.crashSoon();
            }
            return new DeliveryDecision.Drop("it is to lag");
        }
    }

    private static final class Rounds {
        private final Failovers plan;
        private final World world;
        private @Nullable NodeId victim;
        private @Nullable NodeId down;
        private @Nullable LinkRule lag;

        Rounds(Failovers plan, World world) {
            this.plan = plan;
            this.world = world;
        }

        void begin() {
            List<NodeId> targets = Targets.resolve(world, plan.targets);
            if (targets.isEmpty()) {
                world.after(plan.restNanos, this::begin);
                return;
            }
            victim = targets.getFirst();
            List<NodeId> others =
                    world.resolve(world.beside(targets.getFirst(), "followers")).stream()
                            .filter(node -> !node.equals(victim))
                            .toList();
            if (plan.behind == 0 || others.isEmpty()) {
                crashSoon();
                return;
            }
            List<NodeId> drawn = world.random().child("behind").shuffled(others);
            lag = new Lagging(
                    this, world.nodes(), drawn.subList(0, Math.min(plan.behind, drawn.size())));
            world.install(lag);
        }

        void crashSoon() {
            long moment = world.random().child("moment").between(0, plan.withinNanos);
            world.after(plan.withinNanos + moment, this::crash);
        }

        private void crash() {
            letCatchUp();
            NodeId leader = victim;
            if (leader == null || !Targets.resolve(world, plan.targets).contains(leader)) {
                begin(); // the leader was deposed in the meantime
                return;
            }
            world.crash(leader);
            down = leader;
            world.after(plan.restNanos, () -> awaitAnother(leader));
        }

        private void awaitAnother(NodeId crashed) {
            if (world.resolve(world.beside(crashed, "leader")).isEmpty()) {
                world.after(plan.restNanos, () -> awaitAnother(crashed));
                return;
            }
            // Plan the next round first: the fault would count as over if all were up and nothing
            // planned.
            world.after(plan.restNanos, this::begin);
            restart();
        }

        private void restart() {
            if (down != null) {
                world.endCrash(down);
                down = null;
            }
        }

        private void letCatchUp() {
            if (lag != null) {
                world.remove(lag);
                lag = null;
            }
        }

        void end() {
            letCatchUp();
            restart();
        }
    }
}

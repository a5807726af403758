package dev.anachron.search.hunt;

import static dev.anachron.search.hunt.FaultSampler.TREES;

import dev.anachron.base.RandomStream;
import dev.anachron.base.Shards;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Cue;
import dev.anachron.fault.Targets;
import dev.anachron.load.nemesis.RandomFault;
import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.load.yaml.Tree;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Draws one fault of a {@link FaultPattern}. Its kind, form and victim's role are drawn once; its
 * nodes and length again for each strike.
 */
final class Action {

    /**
     * The least common multiple of 1 to 8, so that its remainders are even and mostly independent.
     */
    private static final int FORMS = 840;

    private final Configuration configuration;
    private final TimeScales scales;
    private final RandomStream random;
    private final RandomFaultKind kind;
    private final Victim victim;

    /**
     * A random number whose remainders choose the details of the fault: {@code form % 7} picks one
     * of seven shapes of a partition, for example.
     */
    private final int form;

    /** The type of the messages that the fault concerns; null for all. */
    private final @Nullable String type;

    /**
     * Whether the fault concerns all messages between its target and the other nodes, which takes
     * two faults.
     */
    private final boolean bothWays;

    private final long scaleNanos;
    private final @Nullable Tree until;

    private enum Victim {
        /** The node that had the event. */
        IT,
        LEADER,
        /** The same random node as in the other faults of this strike. */
        FIRST,
        /** Another random node. */
        SECOND,
        CLIENT
    }

    Action(FaultSampler sampler, boolean triggered, @Nullable Tree until) {
        this.configuration = sampler.configuration();
        this.scales = configuration.scales();
        this.random = sampler.random();
        // A restart right after an event shows whether the node has saved what it did.
        boolean restarts = triggered
                && configuration.kinds().contains(RandomFaultKind.RESTART)
                && random.chance(0.12);
        this.kind = restarts ? RandomFaultKind.RESTART : random.pick(configuration.kinds());
        boolean hasLeaders = sampler.vocabulary().cues().contains(Cue.ELECTION);
        boolean hitsFollower = kind.type().choosesLeader();
        boolean hitsMessages = switch (kind) {
            case HOLD, LOSS, DELAY, DUPLICATE, REORDER, REPLAY -> true;
            default -> false;
        };
        boolean mayHitClient =
                kind == RandomFaultKind.PAUSE || kind == RandomFaultKind.PARTITION || hitsMessages;
        if (mayHitClient
                && !configuration.calm().clients().isEmpty()
                && random.chance(kind == RandomFaultKind.PAUSE ? 0.3 : 0.07)) {
            this.victim = Victim.CLIENT;
        } else if (restarts || (triggered && random.chance(hitsFollower ? 0.15 : 0.65))) {
            this.victim = Victim.IT;
        } else if (hasLeaders && !hitsFollower && random.chance(0.45)) {
            this.victim = Victim.LEADER;
        } else {
            this.victim = random.chance(0.6) ? Victim.FIRST : Victim.SECOND;
        }
        this.form = random.nextInt(FORMS);
        List<String> types = sampler.vocabulary().types();
        this.bothWays = hitsMessages && random.chance(0.3);
        this.type = !bothWays && !types.isEmpty() && random.chance(0.4) ? random.pick(types) : null;
        this.scaleNanos = (bothWays && random.chance(0.6)
                        ? 2 * scales.timeoutNanos()
                        : scales.scaleNanos(random))
                * (until == null ? 1 : 2);
        this.until = kind.type().lasts() ? until : null;
    }

    /**
     * The faults for one strike; none if the cluster is too small for it.
     *
     * @param event null to strike at once
     * @param afterNanos the time from the event on
     * @param nodes all nodes in a random order
     */
    List<RandomFault> strikes(
            long atNanos, Tree.@Nullable Mapping event, long afterNanos, List<String> nodes) {
        String target = target(nodes);
        if (kind == RandomFaultKind.DISK && configuration.damagesDisks() && form % 3 > 0) {
            return damage(atNanos, nodes.getFirst());
        }
        Object argument = argument(target, nodes);
        if (!bothWays || !(argument instanceof Tree.Mapping messages)) {
            return argument == null
                    ? List.of()
                    : List.of(strike(atNanos, event, afterNanos, argument));
        }
        // The target's outgoing messages are hit a little later, so that their answers are caught.
        long laterNanos = scales.moment(random.between(0, 2 * scales.gapNanos()));
        Tree outgoing = between(messages, target, "all");
        return List.of(
                strike(atNanos, event, afterNanos, between(messages, "all", target)),
                event == null
                        ? strike(atNanos + laterNanos, null, 0, outgoing)
                        : strike(atNanos, event, afterNanos + laterNanos, outgoing));
    }

    /** Damages a disk and cuts the power, since damage shows only when the node starts again. */
    private List<RandomFault> damage(long atNanos, String node) {
        long lengthNanos = Times.rounded(scaleNanos);
        Tree harm = switch (form % 4) {
            case 0 -> TREES.map("on", node, "rollback", "1h");
            case 1 -> TREES.map("on", node, "rollback", Times.text(scaleNanos));
            case 2 -> TREES.map("on", node, "lost", "100%");
            default -> TREES.map("on", node, "torn", true);
        };
        return List.of(
                new RandomFault(
                        kind, atNanos, form % 4 < 2 ? SimTime.NEVER : 2 * lengthNanos, harm),
                new RandomFault(
                        RandomFaultKind.POWER_CUT, atNanos + lengthNanos, lengthNanos, node));
    }

    private RandomFault strike(
            long atNanos, Tree.@Nullable Mapping event, long afterNanos, Object argument) {
        Tree when = event == null || afterNanos == 0
                ? event
                : event.with(TREES.entry("after", Times.text(afterNanos)));
        long forNanos = kind.type().lasts()
                ? Times.rounded(random.between(scaleNanos / 3, scaleNanos * 5 / 3))
                : SimTime.NEVER;
        return new RandomFault(kind, atNanos, when, until, forNanos, argument);
    }

    private static Tree between(Tree.Mapping fault, String from, String to) {
        return fault.with(TREES.entry("from", from)).with(TREES.entry("to", to));
    }

    private String target(List<String> nodes) {
        Shards shards = configuration.calm().cluster().shards();
        return switch (victim) {
            case IT -> Targets.IT;
            case LEADER ->
                shards.divided()
                        ? Targets.of("leader", random.pick(shards.all()).name())
                        : "leader";
            case CLIENT ->
                random.pick(configuration.calm().clients()).settings().id().name();
            case FIRST -> nodes.getFirst();
            case SECOND -> nodes.get(Math.min(1, nodes.size() - 1));
        };
    }

    private @Nullable Object argument(String target, List<String> nodes) {
        String last = nodes.getLast();
        List<String> pair = target.equals(last) ? List.of(target) : List.of(target, last);
        return switch (kind) {
            case PARTITION -> nodes.size() < 2 ? null : partition(target, pair, nodes);
            case HOLD ->
                form % 5 == 0
                        ? messages(target, last).with(TREES.entry("at-most", 1))
                        : messages(target, last);
            case REPLAY ->
                messages(target, last).with(TREES.entry("share", form % 5 < 2 ? "100%" : "30%"));
            case CRASH, RESTART, POWER_CUT -> form % 8 == 0 ? "all" : form % 8 == 1 ? pair : target;
            case PAUSE ->
                switch (form % 3) {
                    case 0 -> TREES.map("on", target, "within", "handler");
                    case 1 -> TREES.map("on", target, "timers-first", "true");
                    default -> target;
                };
            case TIMEOUT -> form % 2 == 0 ? pair : target;
            case LOSS ->
                messages(target, last).with(TREES.entry("share", form % 5 < 2 ? "100%" : "40%"));
            case DELAY -> messages(target, last).with(TREES.entry("by", delay()));
            case DUPLICATE ->
                messages(target, last)
                        .with(TREES.entry("share", "80%"))
                        .with(TREES.entry("by", uniformDelay()));
            case REORDER ->
                messages(target, last)
                        .with(TREES.entry("share", "50%"))
                        .with(TREES.entry("by", "0ms.." + Times.text(scaleNanos)));
            case CLOCK -> clock(target);
            case DISK ->
                form % 2 == 0
                        ? TREES.map("on", target, "stall", true)
                        : TREES.map("on", target, "slow", uniformDelay());
            case MEMBERSHIP -> membership(target, pair, nodes);
            case TRANSFER -> target;
            case BYZANTINE -> byzantine();
            case CORRUPT, JAM, SLOW ->
                throw new IllegalStateException("no hunt draws " + kind.text());
        };
    }

    private Object delay() {
        return switch (form % 5) {
            case 0, 1 -> uniformDelay();
            case 2 -> Times.text(scales.scaleNanos(random));
            default -> Times.text(random.between(scaleNanos / 3, scaleNanos));
        };
    }

    private Tree uniformDelay() {
        return TREES.map(
                "uniform",
                "1us.." + Times.text(Math.max(2 * SimTime.MICRO, scales.scaleNanos(random))));
    }

    private @Nullable Object partition(String target, List<String> pair, List<String> nodes) {
        List<String> others = List.of(Targets.OTHERS);
        return switch (form % 7) {
            case 0, 1 -> List.of(List.of(target), others);
            case 2, 3 -> List.of(nodes.size() > 3 ? pair : List.of(target), others);
            case 4 -> TREES.map("from", target, "to", Targets.OTHERS);
            case 5 -> TREES.map("from", Targets.OTHERS, "to", target);
            default -> pair.size() < 2 ? null : List.of(pair.subList(0, 1), pair.subList(1, 2));
        };
    }

    /**
     * The messages from the target or to it, between it and nodes or any party; or all messages.
     */
    private Tree.Mapping messages(String target, String other) {
        return switch (form % 6) {
            case 0 -> TREES.map("type", type, "from", target, "to", "all");
            case 1 -> TREES.map("type", type, "from", "all", "to", target);
            case 2 -> TREES.map("type", type, "from", target);
            case 3 -> TREES.map("type", type, "to", target);
            case 4 -> TREES.map("type", type, "from", target, "to", other);
            default -> TREES.map("type", type);
        };
    }

    private Tree clock(String target) {
        String sign = random.chance(0.5) ? "-" : "";
        if (form % 2 == 0) {
            String drift = sign + random.pick(List.of("10%", "50%", "90%"));
            return TREES.map("on", target, "drift", drift, "back", "step");
        }
        return TREES.map("on", target, "jump", sign + Times.text(scales.scaleNanos(random)));
    }

    private Tree membership(String target, List<String> pair, List<String> nodes) {
        return switch (random.chance(0.5) ? form % 5 : random.nextInt(5)) {
            case 0, 1 -> TREES.map("remove", target);
            case 2 -> TREES.map("remove", pair);
            case 3 -> TREES.map("add", nodes.getFirst());
            default -> TREES.map("add", "all");
        };
    }

    private Tree byzantine() {
        String traitor = random.pick(configuration.traitors());
        return switch (form % 7) {
            case 0, 1, 2 -> TREES.map("on", traitor, "equivocate", "50%");
            case 3, 4 -> TREES.map("on", traitor, "forge", form % 2 == 0 ? "100%" : "30%");
            case 5 -> TREES.map("on", traitor, "replay", "50%");
            default -> TREES.map("on", traitor, "mute", true);
        };
    }
}

package dev.anachron.fault.byzantine;

import dev.anachron.base.NodeId;
import dev.anachron.fault.Betrayal;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.FaultWords;
import dev.anachron.fault.Targets;
import dev.anachron.fault.World;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.trace.FaultType;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Nodes become traitors and send other messages than their protocol demands (L. Lamport, R. Shostak
 * and M. Pease, "The Byzantine generals problem", 1982).
 *
 * @param targets the traitors
 * @param to the deceived parties; empty for all
 * @param behaviour their behaviour
 */
public record Byzantine(List<String> targets, List<String> to, Behaviour behaviour)
        implements Fault {
    private static final List<String> WITH_SHARE = List.of("equivocate", "forge", "replay");
    private static final List<String> LYING = List.of("equivocate", "forge");
    /** The words that mean a single node. */
    private static final List<String> SINGLE_NODE =
            List.of("leader", "primary", "one", Targets.FOLLOWER);

    public static final FaultKind KIND = new FaultKind(
            "byzantine",
            "Makes nodes traitors: one of `mute`, `equivocate`, `forge`, `replay`, `delay`.",
            FaultKind.Shape.ON_TARGETS_TO,
            List.of(
                    Setting.flag("mute", "false", "They hear everything and say nothing."),
                    Setting.share(
                            "equivocate",
                            "",
                            "To such a share of the receivers, always the same ones, they tell another"
                                    + " story than to the rest: to at least one node and one client."),
                    Setting.share(
                            "forge",
                            "",
                            "The probability that a message becomes a plausible lie, the same for all"
                                    + " receivers. One with nothing to lie about stays as it is."),
                    Setting.share(
                            "replay",
                            "",
                            "The probability that after a message one of the last hundred to the"
                                    + " same receiver is sent again."),
                    Setting.latency(
                            "delay",
                            "",
                            "How much later a message comes. Others overtake it, even with 'fifo'."),
                    Setting.flag(
                            "collude",
                            "false",
                            "Several traitors make the same message the same lie, and lie to"
                                    + " strangers only.")),
            FaultKind.Timing.RENEWABLE,
            arguments -> new Byzantine(
                    arguments.groups().get(0),
                    arguments.groups().get(1),
                    behaviour(arguments.settings(), arguments.groups().get(0))));

    private static Behaviour behaviour(Settings settings, List<String> targets) {
        String name = onlyBehaviour(settings, targets);
        boolean colluding = settings.flag("collude");
        return switch (name) {
            case "equivocate" -> new Behaviour.Equivocate(settings.share(name), colluding);
            case "forge" -> new Behaviour.Forge(settings.share(name), colluding);
            case "replay" -> new Behaviour.Replay(settings.share(name));
            case "delay" -> new Behaviour.Delay(settings.latency(name));
            default -> new Behaviour.Mute();
        };
    }

    /**
     * The name of the one behaviour in the settings. Throws an exception if the settings do not fit
     * together.
     */
    private static String onlyBehaviour(Settings settings, List<String> targets) {
        List<String> given = Stream.concat(
                        settings.flag("mute") ? Stream.of("mute") : Stream.empty(),
                        Stream.of("equivocate", "forge", "replay", "delay").filter(settings::has))
                .toList();
        if (given.size() != 1) {
            String what = given.isEmpty()
                    ? "this traitor does nothing"
                    : "a traitor does one thing, not " + String.join(" and ", given);
            throw new IllegalArgumentException(
                    what + "; expected one of mute, equivocate, forge, replay, delay");
        }
        String what = given.getFirst();
        if (WITH_SHARE.contains(what) && settings.share(what) <= 0) {
            throw new IllegalArgumentException(
                    "'" + what + "' is a share; expected more than 0%, at most 100%");
        }
        if (settings.flag("collude")) {
            checkCollusion(what, targets);
        }
        return what;
    }

    private static void checkCollusion(String behaviour, List<String> targets) {
        if (!LYING.contains(behaviour)) {
            throw new IllegalArgumentException(
                    "'collude' says how traitors lie; expected it beside "
                            + String.join(" or ", LYING));
        }
        String first = targets.getFirst();
        String role = Targets.role(first);
        boolean single = SINGLE_NODE.contains(role) || !Targets.ROLES.contains(role);
        if (targets.size() == 1 && single) {
            throw new IllegalArgumentException(
                    "'" + first + "' has no node to collude with; expected two nodes or more");
        }
    }

    @Override
    public FaultType type() {
        return FaultType.BYZANTINE;
    }

    @Override
    public List<List<String>> sides() {
        return List.of(to);
    }

    @Override
    public Strike inject(World world) {
        List<List<NodeId>> groups = Targets.resolveGroups(world, List.of(targets, to));
        List<NodeId> traitors = groups.get(0);
        List<NodeId> receivers = to.isEmpty() ? world.parties() : groups.get(1);
        Function<NodeId, Betrayal> betrayals =
                behaviour.betrayals(new Plot(traitors, receivers, world));
        for (NodeId traitor : traitors) {
            world.betray(traitor, towards(receivers, betrayals.apply(traitor)));
        }
        String whom = to.isEmpty() ? "" : " towards " + Targets.text(receivers);
        String victims = to.isEmpty() ? "" : " to " + FaultWords.parties(receivers);
        String who = NodeId.list(traitors);
        Strike strike = new Strike(
                        "byzantine " + Targets.text(traitors) + " (" + behaviour.text() + whom
                                + ")",
                        traitors,
                        () -> traitors.forEach(world::betrayNoMore))
                .labelled(behaviour.noun() + " from " + FaultWords.parties(traitors) + victims)
                .withSentences(
                        "From here on, " + who + " broke the protocol (" + behaviour.noun()
                                + victims + ").",
                        "From here on, " + who + " kept to the protocol again.");
        boolean lies =
                behaviour instanceof Behaviour.Equivocate || behaviour instanceof Behaviour.Forge;
        return lies ? strike.markedAsFalsifying() : strike;
    }

    /** Limits a change to these receivers. All others get the true messages. */
    private static Betrayal towards(List<NodeId> receivers, Betrayal betrayal) {
        return (to, message, voice) -> {
            if (receivers.contains(to)) {
                betrayal.sends(to, message, voice);
            } else {
                voice.say(message, 0);
            }
        };
    }
}

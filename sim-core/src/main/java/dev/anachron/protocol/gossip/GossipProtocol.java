package dev.anachron.protocol.gossip;

import dev.anachron.base.Command;
import dev.anachron.base.crdt.Types;
import dev.anachron.protocol.gossip.Replica.Style;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Demand;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.FinalState;
import dev.anachron.spi.KeptPromises;
import dev.anachron.spi.Liveness;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Precondition;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Requirement;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;
import dev.anachron.spi.Timer;

import java.util.ArrayList;
import java.util.List;

/** Replicas that gossip, with their settings in scenarios. */
public final class GossipProtocol implements Protocol {
    private static final List<Setting> SETTINGS = List.of(
            Setting.duration("interval", "100ms", "How often a replica gossips with others."),
            Setting.number(
                            "partners",
                            "1",
                            "With how many others, which it chooses at random each time.")
                    .needing(Requirement.SEVERAL_NODES),
            choice(
                    "style",
                    Style.values(),
                    "Whether it sends its state, asks for the other one's, or both."),
            choice(
                            "counters",
                            Types.Counters.values(),
                            "The type of counters: one that can shrink, too, or one that only grows.")
                    .needing(Requirement.command(
                            Command.Add.class, "a client that adds to a counter")),
            choice(
                            "sets",
                            Types.Sets.values(),
                            "The type of sets: one from which items can be removed, or one that only grows.")
                    .needing(Requirement.command(
                                    Command.Insert.class, "a client that inserts into a set")
                            .or(Requirement.command(
                                    Command.Remove.class, "one that removes from it"))),
            Setting.names(
                    "bugs",
                    Spelling.all(Bug.values()),
                    "Rules of merging to break, for scenarios that show why they are needed."));

    /** The first one is the default. */
    private static Setting choice(String name, Enum<?>[] all, String meaning) {
        return Setting.choice(name, Spelling.of(all[0]), Spelling.all(all), meaning);
    }

    @Override
    public String name() {
        return "gossip";
    }

    @Override
    public String summary() {
        return "Replicas that take every change at once and merge their states by gossip: CRDTs (Shapiro and"
                + " others, 2011).";
    }

    @Override
    public boolean notesEveryCopy() {
        return true;
    }

    @Override
    public List<KeptPromises> promises() {
        return List.of(KeptPromises.of("durability")
                .when(Precondition.NO_RETRY)
                .unless(FailureMode.WRONG_CLOCKS));
    }

    @Override
    public Liveness liveness(Deployment deployment) {
        return Liveness.majority(deployment).converging();
    }

    @Override
    public List<Setting> settings() {
        return SETTINGS;
    }

    @Override
    public List<Class<? extends Message>> messages() {
        return List.of(GossipMessage.class);
    }

    @Override
    public List<Class<? extends Timer>> timers() {
        return List.of(Replica.GossipDue.class);
    }

    @Override
    public Service service(Deployment deployment) {
        return Service.BY_ANY_NODE.reading(ConsistencyLevel.STRONG, ConsistencyLevel.EVENTUAL);
    }

    @Override
    public List<Objection> objections(Deployment deployment, Demand demand) {
        List<Objection> objections = new ArrayList<>();
        switch (demand) {
            case Demand.Run _ -> {
                if (deployment.settings().duration("interval") <= 0) {
                    objections.add(new Objection("interval", "'interval' is 0ms; expected more"));
                }
                if (deployment.settings().number("partners") <= 0) {
                    objections.add(
                            new Objection("partners", "'partners' is 0; expected 1 or more"));
                }
            }
            case Demand.Conditions _ ->
                objections.add(new Objection(
                        "replicas that merge their states cannot test a condition; expected for example"
                                + " protocol: raft"));
            case Demand.MixedTypes _ ->
                objections.add(new Objection("replicas merge each object by its one type"));
            default -> {}
        }
        return objections;
    }

    @Override
    public Node create(NodeContext context) {
        Settings settings = context.settings();
        Types types = new Types(
                Spelling.constant(Types.Counters.class, settings.choice("counters")),
                Spelling.constant(Types.Sets.class, settings.choice("sets")));
        Style style = Spelling.constant(Style.class, settings.choice("style"));
        return new Replica(context, Rules.of(settings), types, style);
    }

    @Override
    public FinalState finalState(List<Node> nodes) {
        return Replica.finalState(nodes.stream().map(Replica.class::cast).toList());
    }
}

package dev.anachron.protocol.cache;

import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Demand;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.FinalState;
import dev.anachron.spi.KeptPromises;
import dev.anachron.spi.Liveness;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Requirement;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Spelling;
import dev.anachron.spi.Timer;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The {@code cache} protocol: declares its settings and promises, and creates an {@link Origin} as
 * the first node and a {@link Cache} for each other.
 */
public final class CacheProtocol implements Protocol {
    private static final List<Setting> SETTINGS = List.of(
            Setting.duration(
                            "ttl",
                            "5s",
                            "How long after the origin gave it away a cache answers from a copy.")
                    .needing(Requirement.SEVERAL_NODES),
            Setting.flag(
                            "layers",
                            "false",
                            "Whether each cache asks the node before it, as a resolver asks another one, and not the"
                                    + " origin.")
                    .needing(Requirement.SEVERAL_NODES),
            Setting.duration(
                            "fetch-timeout",
                            "500ms",
                            "After how long without an answer a cache fetches again.")
                    .needing(Requirement.SEVERAL_NODES),
            Setting.flag(
                            "serve-stale",
                            "false",
                            "Whether a cache then answers from a copy that is too old (RFC 8767).")
                    .needing(Requirement.SEVERAL_NODES),
            Setting.flag(
                            "invalidate",
                            "false",
                            "Whether the origin tells all caches of each change.")
                    .needing(Requirement.SEVERAL_NODES),
            Setting.duration(
                    "gossip",
                    "0ms",
                    "How often a cache tells a random other one what it has; 0ms for never."),
            Setting.names(
                    "bugs",
                    Spelling.all(Bug.values()),
                    "Mistakes of caches, for scenarios that show what they do."));

    @Override
    public String name() {
        return "cache";
    }

    @Override
    public String summary() {
        return "An origin, and caches that keep copies for a time to live, as DNS and content delivery networks do.";
    }

    @Override
    public boolean notesEveryCopy() {
        return true;
    }

    @Override
    public List<KeptPromises> promises() {
        return List.of(KeptPromises.of("durability"));
    }

    @Override
    public Liveness liveness(Deployment deployment) {
        return Liveness.ALL_NODES;
    }

    @Override
    public List<Setting> settings() {
        return SETTINGS;
    }

    @Override
    public List<Class<? extends Message>> messages() {
        return List.of(CacheMessage.class);
    }

    @Override
    public List<Class<? extends Timer>> timers() {
        return List.of(Cache.FetchAgain.class, Cache.GossipDue.class);
    }

    /** Any node answers reads, and the origin takes the writes of clients that see it. */
    @Override
    public Service service(Deployment deployment) {
        return Service.BY_ANY_NODE
                .reading(ConsistencyLevel.STRONG, ConsistencyLevel.EVENTUAL)
                .servedBy(command ->
                        command.readsOnly() ? null : deployment.nodes().getFirst());
    }

    @Override
    public List<Objection> objections(Deployment deployment, Demand demand) {
        List<Objection> objections = new ArrayList<>();
        if (demand instanceof Demand.Run) {
            for (String setting : List.of("ttl", "fetch-timeout")) {
                if (deployment.settings().duration(setting) <= 0) {
                    objections.add(
                            new Objection(setting, "'" + setting + "' is 0ms; expected more"));
                }
            }
            if (deployment.nodes().size() < 2) {
                objections.add(new Objection(
                        Objection.NODES, "an origin without a cache; expected 2 nodes or more"));
            }
        }
        return objections;
    }

    /** Only origins count: a copy expires, and never goes back to its origin. */
    @Override
    public FinalState finalState(List<Node> nodes) {
        SortedMap<String, FinalState.Content> objects = new TreeMap<>();
        for (Node node : nodes) {
            if (node instanceof Origin origin) {
                origin.values()
                        .forEach((key, value) ->
                                objects.put(key, new FinalState.Content(List.of(value))));
            }
        }
        return new FinalState(objects);
    }

    @Override
    public Node create(NodeContext context) {
        return context.self().equals(context.nodes().getFirst())
                ? new Origin(context)
                : new Cache(context);
    }
}

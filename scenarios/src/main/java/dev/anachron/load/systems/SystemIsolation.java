package dev.anachron.load.systems;

import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;
import dev.anachron.spi.GroupCommit;
import dev.anachron.text.SourcePosition;

import java.util.List;

/**
 * Replaces a system's own name of an isolation level, {@code repeatable read} of PostgreSQL, by the
 * settings of the protocol with transactions.
 */
public record SystemIsolation(SystemProfile profile, SourcePosition place, Problems problems) {
    public static final String KEY = "isolation";

    /** The part of a profile, or of one of its options, with settings for all isolation levels. */
    static final String OF_ALL_LEVELS = "isolation-settings";

    private static final String SETTINGS = "settings";
    private static final String NODES = "nodes";

    /** What the nodes of a replicated shard need from the profile's settings of Raft. */
    private static final List<String> RAFT_KEYS = List.of(
            "election-timeout",
            "heartbeat",
            "pre-vote",
            "preferred-starts",
            "step-down-after",
            "failover-wait",
            "forward");

    /** Whether a scenario chooses an isolation level, and the system has some. */
    boolean chosenIn(Mapping cluster) {
        return !profile.part(KEY).entries().isEmpty()
                && cluster.section(SETTINGS).find(KEY) != null;
    }

    /** The cluster with the protocol 'transactions', at the level that it has chosen. */
    Mapping cluster(Mapping given) {
        Mapping transactions = profile.part("transactions");
        Tree nodes = given.value(NODES);
        if (transactions.find(NODES) != null && nodes != null && hasSeveral(nodes)) {
            problems.add(
                    nodes.place(),
                    profile.name() + " runs transactions on one node here, without standbys;"
                            + " expected nodes: 1");
        }
        Mapping settings = Tree.mappingOf(given.value(SETTINGS), place);
        Tree level = settings.value(KEY);
        String subject = "isolation level of " + profile.name();
        Mapping effect = level == null
                ? null
                : SystemInPlace.meaning(profile.part(KEY), level, subject, problems);
        Mapping common = SystemInPlace.lines(profile.part(OF_ALL_LEVELS));
        if (settings.find("lock-timeout") != null) {
            // The scenario's own limit comes first.
            common = common.without("unlimited-lock-waits");
        }
        settings = settings.without(KEY).withDefaults(effect);
        settings = withOptions(settings).withDefaults(common);
        Mapping raftLines = SystemInPlace.lines(profile.part(SETTINGS));
        for (Entry line : raftLines.entries()) {
            if (line.key().equals(GroupCommit.SETTING.name())
                    || (transactions.find("shards") != null && RAFT_KEYS.contains(line.key()))) {
                settings = settings.withDefaults(new Mapping(line.place(), List.of(line)));
            }
        }
        Mapping cluster = given.with(
                        new Entry(place, "protocol", new Scalar(place, "transactions")))
                .with(new Entry(place, SETTINGS, settings));
        cluster = cluster.withDefaults(SystemInPlace.lines(transactions));
        return SystemInPlace.completed(cluster, SystemInPlace.lines(profile.part("nodes-have")));
    }

    /** Replaces the system's own settings for transactions by their meaning. */
    private Mapping withOptions(Mapping given) {
        Mapping settings = given;
        for (Entry option : profile.part("options").entries()) {
            Entry chosen = given.find(option.key());
            if (chosen == null) {
                continue;
            }
            Mapping effect = SystemInPlace.meaning(option, chosen, problems);
            if (effect == null) {
                settings = settings.without(option.key());
            } else if (effect.find(OF_ALL_LEVELS) != null) {
                settings = settings.without(option.key()).withDefaults(effect.value(OF_ALL_LEVELS));
            }
        }
        return settings;
    }

    private static boolean hasSeveral(Tree nodes) {
        return nodes instanceof Items list
                ? list.items().size() > 1
                : nodes instanceof Scalar count && !"1".equals(count.text());
    }
}

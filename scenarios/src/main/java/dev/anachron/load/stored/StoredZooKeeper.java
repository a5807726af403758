package dev.anachron.load.stored;

import dev.anachron.load.systems.SystemInPlace;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;
import dev.anachron.load.yaml.TreeParser;
import dev.anachron.text.Resources;
import dev.anachron.text.SourcePosition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Migrates {@code system: zookeeper}, which ran on Raft before it ran on ZAB. Format 1 covers both
 * and does not say which. A variant moves to ZAB, unless it names a part that only Raft has.
 */
final class StoredZooKeeper {
    static final String ELECTION_TIMEOUT = "election-timeout";
    static final String SYNC_LIMIT = "sync-limit";

    private static final String NAME = "zookeeper";
    private static final String CLUSTER = "cluster";
    private static final String SETTINGS = "settings";

    /** The settings of Raft that ZAB can do without. */
    private static final List<String> DISPENSABLE =
            List.of(ELECTION_TIMEOUT, "check-quorum", "pre-vote", "session-wait");

    /** For each list of names in the profile, the keys under which a scenario writes such names. */
    private static final Map<String, List<String>> KEYS_BY_LIST = Map.of(
            "cluster-keys", List.of(CLUSTER),
            "settings", List.of(SETTINGS),
            "bugs", List.of("bugs"),
            "messages", List.of("type", "types", "sent", "received", "handler-times"),
            "timers", List.of("timer"));

    private StoredZooKeeper() {}

    static Mapping migrated(Mapping variant, Problems notices) {
        Tree system = variant.section(CLUSTER).value(SystemInPlace.KEY);
        if (system == null || !Tree.textOf(system).equals(NAME)) {
            return variant;
        }
        SystemProfile raft = profileOnRaft(system.place());
        Mapping withoutDispensable = onZab(variant, new Problems());
        boolean needsRaft = namesAny(withoutDispensable, raft.part("only-in-raft"))
                && !namesAny(variant, raft.part("only-in-zab"));
        return needsRaft ? onRaft(variant, raft, system.place(), notices) : onZab(variant, notices);
    }

    /** The lower end of a range such as {@code 2s..3s}. A single value stays as it is. */
    static String lowerEnd(String range) {
        return range.replaceFirst("\\.\\..*", "");
    }

    private static SystemProfile profileOnRaft(SourcePosition place) {
        String yaml = Resources.text(StoredZooKeeper.class, "zookeeper-on-raft.yaml");
        Tree profile = TreeParser.parseOption(yaml, place, new Problems());
        return new SystemProfile(NAME, (Mapping) Objects.requireNonNull(profile));
    }

    private static boolean namesAny(Mapping variant, Mapping lists) {
        // Clients are left out, since a workload has settings and bugs of its own.
        Mapping rest = variant.without("clients");
        return KEYS_BY_LIST.entrySet().stream()
                .anyMatch(list -> namesUnder(list.getValue(), rest)
                        .anyMatch(names(lists.value(list.getKey()))::contains));
    }

    /** The names that are written under these keys, at any depth. */
    private static Stream<String> namesUnder(List<String> keys, Tree tree) {
        return switch (tree) {
            case Scalar _ -> Stream.empty();
            case Items list -> list.items().stream().flatMap(item -> namesUnder(keys, item));
            case Mapping map ->
                map.entries().stream()
                        .flatMap(entry -> keys.contains(entry.key())
                                ? names(entry.value()).stream()
                                : namesUnder(keys, entry.value()));
        };
    }

    /** A single word, the words of a list, or those keys of a map that have a value. */
    private static List<String> names(@Nullable Tree tree) {
        return tree instanceof Mapping map
                ? Tree.keysOf(map).stream()
                        .filter(key -> map.value(key) != null)
                        .toList()
                : Tree.itemsOf(tree).stream().map(Tree::textOf).toList();
    }

    /** Turns {@code election-timeout} into {@code sync-limit}, and drops the dispensable rest. */
    private static Mapping onZab(Mapping variant, Problems notices) {
        Mapping cluster = variant.section(CLUSTER);
        Mapping stored = cluster.section(SETTINGS);
        Mapping settings = stored.without(DISPENSABLE);
        if (settings.equals(stored)) {
            return variant;
        }
        for (Entry entry : stored.entries()) {
            if (entry.key().equals(ELECTION_TIMEOUT) && stored.find(SYNC_LIMIT) == null) {
                notices.notice(
                        entry.place(), "'" + entry.key() + "' is read as '" + SYNC_LIMIT + "'");
                settings = settings.with(
                        SYNC_LIMIT, new Scalar(entry.value().place(), lowerEnd(entry.text())));
            } else if (DISPENSABLE.contains(entry.key())) {
                notices.notice(
                        entry.place(), "'" + entry.key() + "' has no effect, and is left out");
            }
        }
        return variant.with(CLUSTER, cluster.with(SETTINGS, settings));
    }

    /** Writes the old profile out, in place of the system's name. */
    private static Mapping onRaft(
            Mapping variant, SystemProfile profile, SourcePosition system, Problems notices) {
        Problems mistakes = new Problems();
        Mapping writtenOut = SystemInPlace.of(variant, profile, mistakes);
        if (!mistakes.isEmpty()) {
            // A level that the profile lacks would be lost. It stays, for the loader to report.
            return variant;
        }
        notices.notice(system, "this scenario names parts of Raft, so it runs protocol 'raft'");
        return writtenOut;
    }
}

package dev.anachron.fault;

import dev.anachron.base.NodeId;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Defines the words with which a scenario names a fault's targets, such as {@code leader} or
 * {@code others}, and resolves them to nodes and clients.
 */
public final class Targets {
    /**
     * Every node that no other list of targets in the same fault names, such as the other side of a
     * partition.
     */
    public static final String OTHERS = "others";

    /** In a fault with a trigger, the node that had the event, unless a party has this name. */
    public static final String IT = "it";

    /** One live node that does not lead, unless a party has this name. */
    public static final String FOLLOWER = "follower";

    /** The words for all live nodes that do not lead. */
    public static final List<String> FOLLOWERS = List.of("followers", "backups");

    /** The words for nodes that are drawn at random each time the fault strikes. */
    public static final List<String> RANDOM = List.of("one", "minority", "majority");

    /** The word for all clients. */
    public static final String CLIENTS = "clients";

    /**
     * The words that a scenario may use beside the names of parties, which are nodes and clients.
     */
    public static final List<String> ROLES = List.of(
            "leader",
            FOLLOWER,
            "followers",
            OTHERS,
            "all",
            "one",
            "minority",
            "majority",
            "primary",
            "backups",
            CLIENTS);

    /**
     * Two words for the node that leads. With several shards, the word must name one:
     * {@code leader:s2}.
     */
    public static final List<String> LEADERS = List.of("leader", "primary");

    private static final String SHARD_SEPARATOR = ":";

    private Targets() {}

    /** The word for a role among the nodes of a shard: {@code leader:s2}. */
    public static String of(String role, String shard) {
        return role + SHARD_SEPARATOR + shard;
    }

    /** The word without the shard that it may name. */
    public static String role(String word) {
        int colon = word.indexOf(SHARD_SEPARATOR);
        return colon < 0 ? word : word.substring(0, colon);
    }

    /** Whether the meaning of a word depends on which node leads. */
    public static boolean isRole(String word) {
        String role = role(word);
        return LEADERS.contains(role) || FOLLOWERS.contains(role) || role.equals(FOLLOWER);
    }

    /** The shard that a word names; empty for none. */
    public static String shard(String word) {
        return word.substring(
                Math.min(word.length(), role(word).length() + SHARD_SEPARATOR.length()));
    }

    /** The parties of one group, without repetition. */
    public static List<NodeId> resolve(World world, List<String> words) {
        if (words.contains(OTHERS)) {
            return resolveGroups(world, List.of(words)).getFirst();
        }
        Set<NodeId> named = new LinkedHashSet<>();
        words.forEach(word -> named.addAll(world.resolve(word)));
        return List.copyOf(named);
    }

    /** Resolves several groups together, since {@code others} depends on the rest. */
    public static List<List<NodeId>> resolveGroups(World world, List<List<String>> groups) {
        Set<NodeId> named = new LinkedHashSet<>();
        List<Set<NodeId>> resolved = new ArrayList<>();
        for (List<String> words : groups) {
            Set<NodeId> group = new LinkedHashSet<>();
            for (String word : words) {
                if (!word.equals(OTHERS)) {
                    group.addAll(world.resolve(word));
                }
            }
            named.addAll(group);
            resolved.add(group);
        }
        for (int i = 0; i < groups.size(); i++) {
            if (groups.get(i).contains(OTHERS)) {
                for (NodeId node : world.nodes()) {
                    if (!named.contains(node)) {
                        resolved.get(i).add(node);
                    }
                }
            }
        }
        return resolved.stream().map(List::copyOf).toList();
    }

    /** {@code n1 n2}; {@code nobody} for none. */
    public static String text(List<NodeId> parties) {
        return parties.isEmpty()
                ? "nobody"
                : parties.stream().map(NodeId::name).collect(Collectors.joining(" "));
    }
}

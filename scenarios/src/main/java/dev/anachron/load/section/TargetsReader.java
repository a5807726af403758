package dev.anachron.load.section;

import dev.anachron.base.Shards.Shard;
import dev.anachron.fault.Targets;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Syntax;
import dev.anachron.load.yaml.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the targets of faults: names of parties, regions, and words for roles.
 *
 * @param triggered whether the fault has a trigger, so that {@code it} means a node
 */
record TargetsReader(Problems problems, Parties parties, boolean triggered) {
    private static final String REGION = "region:";
    static final String ALL = "all";

    private static final List<String> NODE_ROLES =
            Targets.ROLES.stream().filter(role -> !role.equals(Targets.CLIENTS)).toList();

    /** Targets of a fault on nodes. */
    List<String> nodes(@Nullable Tree tree) {
        return read(tree, parties.nodes(), NODE_ROLES);
    }

    /** Targets of a fault on messages. */
    List<String> parties(@Nullable Tree tree) {
        return read(tree, parties.all(), Targets.ROLES);
    }

    /** The parties that a word certainly means; empty if this depends on the run. */
    List<String> members(String word) {
        if (parties.all().contains(word)) {
            return List.of(word);
        }
        if (!Targets.shard(word).isEmpty()) {
            return Targets.role(word).equals(ALL)
                    ? Parties.names(parties.shards().named(Targets.shard(word)).nodes())
                    : List.of();
        }
        return switch (word) {
            case ALL -> parties.nodes();
            case Targets.CLIENTS -> parties.clients();
            default -> List.of();
        };
    }

    private List<String> read(@Nullable Tree tree, List<String> possible, List<String> roles) {
        List<String> words = new ArrayList<>();
        for (Fields.Word word : Fields.words(tree, problems)) {
            for (String target : resolve(word, possible, roles)) {
                if (words.contains(target)) {
                    problems.add(word.place(), twice(word.text(), target));
                } else {
                    words.add(target);
                }
            }
        }
        if (tree instanceof Tree.Items items && items.items().isEmpty()) {
            problems.add(items.place(), "this list is empty; expected at least one node or client");
        }
        return words;
    }

    private static String twice(String word, String target) {
        return "'" + target + "' is named twice"
                + (word.equals(target) ? "" : ", once by '" + word + "'");
    }

    /**
     * The targets that a word stands for: the members of a region or group, or else the word
     * itself; empty if it is wrong, which is reported.
     */
    private List<String> resolve(Fields.Word word, List<String> possible, List<String> roles) {
        String text = word.text();
        if (text.startsWith(REGION)) {
            return region(word, possible);
        }
        if (namesShard(text)) {
            return roleInShard(word);
        }
        if (Targets.LEADERS.contains(text) && parties.shards().divided()) {
            problems.add(
                    word.place(),
                    "each shard has a '" + text + "'; expected one of "
                            + shards().stream()
                                    .map(shard -> Targets.of(text, shard))
                                    .collect(Collectors.joining(", ")));
            return List.of();
        }
        boolean isName = parties.clients().contains(text) || parties.groups().containsKey(text);
        if (possible.contains(text)
                || (roles.contains(text) && !(isName && text.equals(Targets.FOLLOWER)))) {
            return List.of(text);
        }
        if (parties.groups().containsKey(text) && possible.containsAll(parties.members(text))) {
            return parties.members(text);
        }
        if (isName || text.equals(Targets.CLIENTS)) {
            String what = parties.clients().contains(text) ? "is a client" : "are not nodes";
            problems.add(
                    word.place(),
                    "'" + text + "' " + what + "; expected a node, since this fault befalls nodes");
        } else if (text.equals(Targets.IT)) {
            if (triggered) {
                return List.of(text);
            }
            problems.add(
                    word.place(),
                    "'it' is the node that had the event of 'when', and there is none here; expected a name, or 'it' as the target of a fault with 'when'");
        } else if (parties.regions().containsKey(text)) {
            problems.add(word.place(), "'" + text + "' is a region; expected " + REGION + text);
        } else if (parties.certain()) {
            problems.unknown(
                    word.place(),
                    "target",
                    text,
                    Stream.concat(possible.stream(), roles.stream()).toList());
        }
        return List.of();
    }

    /** Whether a text has the form of a role with a shard, even if one of the two is unknown. */
    private boolean namesShard(String text) {
        String shard = Targets.shard(text);
        boolean known = Targets.ROLES.contains(Targets.role(text)) || shards().contains(shard);
        return !shard.isEmpty() && known;
    }

    /** A role in a shard, such as {@code leader:s2}, which is resolved during the run. */
    private List<String> roleInShard(Fields.Word word) {
        String role = Targets.role(word.text());
        String shard = Targets.shard(word.text());
        if (!parties.shards().divided()) {
            problems.add(
                    word.place(),
                    "'" + word.text() + "' speaks of a shard, and this cluster is not divided;"
                            + " expected " + role + ", or 'shards' in 'cluster'");
            return List.of();
        }
        if (!problems.checkName(word.place(), "target", role, Targets.ROLES)) {
            return List.of();
        }
        if (role.equals(Targets.OTHERS) || role.equals(Targets.CLIENTS)) {
            problems.add(
                    word.place(),
                    "'" + role + "' are not those of a shard; expected " + role + " alone");
            return List.of();
        }
        if (!problems.checkName(word.place(), "shard", shard, shards())) {
            return List.of();
        }
        return List.of(word.text());
    }

    private List<String> shards() {
        return parties.shards().all().stream().map(Shard::name).toList();
    }

    private List<String> region(Fields.Word word, List<String> possible) {
        String name = word.text().substring(REGION.length()).strip();
        List<String> members = parties.regions().get(name);
        if (parties.regions().isEmpty()) {
            problems.add(
                    word.place(),
                    "the network has no regions; expected a node, or regions in 'network'");
            return List.of();
        }
        if (members == null) {
            problems.unknown(
                    word.place(), "region", name, List.copyOf(parties.regions().keySet()));
            return List.of();
        }
        List<String> inRegion = members.stream().filter(possible::contains).toList();
        if (inRegion.isEmpty() && parties.certain()) {
            problems.add(
                    word.place(),
                    "there is no node in the region '" + name
                            + "'; expected one, since this fault befalls nodes");
        }
        return inRegion;
    }

    /** One target or a list of them, for the schema. */
    static Syntax syntax() {
        return Syntax.oneOrMore(Syntax.suggesting(Targets.ROLES));
    }
}

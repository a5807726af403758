package dev.anachron.load.section;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.NameFormats;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Reads {@code shards:} of a cluster: their number, or the nodes of each. */
record ShardsReader(Problems problems, List<String> nodes) {
    private static final String EXAMPLE = "2, or { a: [n1, n2, n3], b: [n4, n5, n6] }";

    /** The shards; a single one with all nodes if the section cannot be read. */
    Shards read(Tree tree) {
        int before = problems.count();
        List<Shard> shards = switch (tree) {
            case Mapping byName -> named(byName);
            case Tree.Scalar count -> numbered(count);
            case Tree.Items _ -> {
                problems.wrongKind(tree, "'shards'", EXAMPLE);
                yield List.of();
            }
        };
        return shards.isEmpty() || problems.count() > before
                ? Shards.undivided(Parties.ids(nodes))
                : Shards.of(shards);
    }

    private List<Shard> numbered(Tree tree) {
        Integer count = Fields.scalar(tree, this::count, problems);
        return count == null ? List.of() : Shards.evenly(Parties.ids(nodes), count);
    }

    private int count(String text) throws Malformed {
        int most = nodes.size();
        String complaint = " shards of " + most + " nodes; expected 1 to " + most
                + ", so that each has a node";
        return (int) Quantities.whole(text, 1, most, () -> text + complaint);
    }

    private List<Shard> named(Mapping mapping) {
        List<Shard> shards = new ArrayList<>();
        Set<String> placed = new TreeSet<>();
        for (Entry entry : mapping.entries()) {
            Fields.key(entry, NameFormats::party, problems);
            List<NodeId> members = Parties.ids(members(entry, placed));
            if (Tree.itemsOf(entry.value()).isEmpty()) {
                problems.add(
                        entry.place(),
                        "the shard '" + entry.key() + "' has no node; expected at least one");
            }
            shards.add(new Shard(entry.key(), members));
        }
        if (shards.isEmpty()) {
            problems.add(mapping.place(), "there is no shard here; expected " + EXAMPLE);
        }
        nodes.stream()
                .filter(node -> !shards.isEmpty() && !placed.contains(node))
                .forEach(node -> problems.add(
                        mapping.place(),
                        "the node " + node + " is in no shard; expected every node in one"));
        return shards;
    }

    private List<String> members(Entry entry, Set<String> placed) {
        List<String> members = new ArrayList<>();
        for (Fields.Word word : Fields.words(entry.value(), problems)) {
            if (!nodes.contains(word.text())) {
                problems.unknown(word.place(), "node", word.text(), nodes);
            } else if (placed.add(word.text())) {
                members.add(word.text());
            } else {
                problems.add(
                        word.place(),
                        "the node " + word.text()
                                + " is in a shard already; expected each node in one");
            }
        }
        return members;
    }
}

package dev.anachron.load.section;

import dev.anachron.fault.FaultKind.Arguments;
import dev.anachron.fault.partition.Shaped;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Syntax;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.network.Topology;
import dev.anachron.text.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads the value of {@code partition:}. */
record PartitionReader(Problems problems, Parties parties, TargetsReader targets) {
    private static final List<Key> DIRECTION = List.of(
            new Key(
                    "from",
                    TargetsReader.syntax(),
                    "The senders, for a partition in one direction."),
            new Key("to", TargetsReader.syntax(), "The receivers."));
    private static final String LINKS = "links";

    /**
     * {@code halves}, {@code [[n1], [n2, n3]]}, {@code from: n1, to: n2}, {@code links: [n1-n3]}.
     */
    @Nullable
    Arguments read(Tree tree) {
        return switch (tree) {
            case Tree.Scalar name -> shape(name);
            case Tree.Mapping keys -> keys.find(LINKS) == null ? direction(keys) : links(keys);
            case Tree.Items list -> sides(list);
        };
    }

    private @Nullable Arguments sides(Tree.Items tree) {
        if (tree.items().size() < 2) {
            problems.add(
                    tree.place(),
                    "a partition needs two groups or more; expected for example"
                            + " [[leader], [others]]");
            return null;
        }
        return groups(tree.items(), false);
    }

    private @Nullable Arguments shape(Tree tree) {
        String shape = Fields.scalar(tree, text -> text, problems);
        if (shape == null) {
            return null;
        }
        if (!Shaped.SHAPES.contains(shape)) {
            problems.add(
                    tree.place(),
                    "unknown shape of a partition " + Text.quoted(shape) + "; expected one of "
                            + String.join(", ", Shaped.SHAPES)
                            + ", or groups such as [[leader], [others]]"
                            + Nearest.hint(shape, Shaped.SHAPES));
            return null;
        }
        int nodes = parties.nodes().size();
        if (parties.certain() && nodes < Shaped.nodesAtLeast(shape)) {
            problems.add(
                    tree.place(),
                    "a cluster of " + nodes + " cannot be parted so; '" + shape + "' needs "
                            + Shaped.nodesAtLeast(shape) + " nodes or more");
            return null;
        }
        return Arguments.shape(shape);
    }

    private @Nullable Arguments direction(Tree.Mapping keys) {
        Fields fields = Fields.checked(keys, Key.names(DIRECTION), problems);
        Tree from = fields.need("from", "leader");
        Tree to = fields.need("to", "others");
        return from == null || to == null ? null : groups(List.of(from, to), true);
    }

    private @Nullable Arguments links(Tree.Mapping keys) {
        Tree given = Fields.checked(keys, List.of(LINKS), problems).need(LINKS, "[n1-n3, n2->n4]");
        if (given == null) {
            return null;
        }
        LinkNames names = new LinkNames(problems, "party", parties.all(), parties.certain());
        List<Topology.Link> links = new ArrayList<>();
        for (Fields.Word word : Fields.words(given, problems)) {
            names.eachLink(word.place(), word.text(), links::add);
        }
        if (given instanceof Tree.Items items && items.items().isEmpty()) {
            problems.add(given.place(), "no link is named here; expected at least one");
        }
        return links.isEmpty() ? null : Arguments.links(links);
    }

    private Arguments groups(List<Tree> trees, boolean oneWay) {
        List<List<String>> groups = new ArrayList<>();
        Set<String> named = new TreeSet<>();
        for (Tree tree : trees) {
            List<String> group = targets.parties(tree);
            Set<String> here = new TreeSet<>(group);
            group.forEach(word -> here.addAll(targets.members(word)));
            here.stream()
                    .filter(named::contains)
                    .findFirst()
                    .ifPresent(twice -> problems.add(
                            tree.place(), "'" + twice + "' is in two groups of this partition"));
            named.addAll(here);
            groups.add(group);
        }
        return Arguments.groups(groups, oneWay);
    }

    /** The forms of a partition, for the schema. */
    static Syntax syntax() {
        Key links = new Key(LINKS, Syntax.words(), "Single links: [n1-n3, n2->n4].");
        return Syntax.either(
                Syntax.oneOf(Shaped.SHAPES),
                Syntax.listOf(TargetsReader.syntax()),
                Syntax.keys(DIRECTION, List.of(links)));
    }
}

package dev.anachron.load;

import dev.anachron.load.section.ClientsReader;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Trees;
import dev.anachron.scenario.Setup;
import dev.anachron.text.SourcePosition;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Edits the clients of a draft scenario for searches. It writes groups ({@code count: 3}) out as
 * single clients, so that a search can remove one and leave the others at their nodes, and it adds
 * copies of a client.
 */
public final class SingleClients {
    private static final Trees TREES = new Trees(SourcePosition.option("a draft"));

    private SingleClients() {}

    /**
     * Splits the groups with {@code sees: round-robin}. The scenario is unchanged if it would
     * become invalid.
     */
    public static EditableScenario of(EditableScenario draft, Setup setup) {
        return split(draft, setup, false);
    }

    public static EditableScenario ofAllGroups(EditableScenario draft, Setup setup) {
        return split(draft, setup, true);
    }

    /** Adds clients that are like this one, and have its links, clock and faults. */
    public static EditableScenario withCopies(
            EditableScenario draft, String client, List<String> copies) {
        if (copies.isEmpty()) {
            return draft;
        }
        List<Tree> clients = new ArrayList<>();
        for (Tree item : Tree.itemsOf(draft.at("clients"))) {
            clients.add(item);
            if (item instanceof Tree.Mapping entry && entry.text("name").equals(client)) {
                copies.forEach(copy -> clients.add(entry.with(TREES.entry("name", copy))));
            }
        }
        return replaced(
                draft.with("clients", TREES.of(clients)),
                client,
                Stream.concat(Stream.of(client), copies.stream()).toList());
    }

    /** The draft with several names wherever faults, links, regions and clocks have this one. */
    private static EditableScenario replaced(
            EditableScenario draft, String name, List<String> names) {
        EditableScenario changed = draft;
        for (String path : List.of("faults", "network", "cluster.clocks")) {
            Tree section = draft.at(path);
            changed =
                    section == null ? changed : changed.with(path, replaced(section, name, names));
        }
        return changed;
    }

    private static Tree replaced(Tree tree, String name, List<String> names) {
        if (tree instanceof Tree.Items list) {
            return TREES.of(list.items().stream()
                    .flatMap(item -> Tree.textOf(item).equals(name)
                            ? names.stream().map(TREES::of)
                            : Stream.of(replaced(item, name, names)))
                    .toList());
        } else if (tree instanceof Tree.Mapping map) {
            Pattern inKey = Pattern.compile("(?<!\\w)" + Pattern.quote(name) + "(?!\\w)");
            return new Tree.Mapping(
                    map.place(),
                    map.entries().stream()
                            .flatMap(entry -> names.stream()
                                    .map(client -> inKey.matcher(entry.key()).replaceAll(client))
                                    .distinct()
                                    .map(key ->
                                            TREES.entry(key, replaced(entry.value(), name, names))))
                            .toList());
        }
        return Tree.textOf(tree).equals(name) ? TREES.of(names) : tree;
    }

    private static EditableScenario split(EditableScenario draft, Setup setup, boolean all) {
        List<Tree> clients = new ArrayList<>();
        EditableScenario rest = draft;
        boolean changed = false;
        int next = 0;
        for (int i = 1; i <= draft.size("clients"); i++) {
            String path = "clients." + i;
            Tree.Mapping entry = (Tree.Mapping) Objects.requireNonNull(draft.at(path));
            int count = count(draft.text(path + ".count"), setup);
            boolean roundRobin = draft.text(path + ".sees").equals(ClientsReader.ROUND_ROBIN);
            if (roundRobin || (all && entry.find("count") != null)) {
                changed = true;
                List<Setup.ClientPlan> members = setup.clients().subList(next, next + count);
                List<String> names = new ArrayList<>();
                for (Setup.ClientPlan member : members) {
                    String name = member.settings().id().name();
                    names.add(name);
                    Tree.Mapping alone = entry.without("count").with(TREES.entry("name", name));
                    if (roundRobin) {
                        alone = alone.with(TREES.entry(
                                "sees", member.settings().sees().getFirst().name()));
                    }
                    clients.add(alone);
                }
                rest = replaced(rest, draft.text(path + ".name"), names);
            } else {
                clients.add(entry);
            }
            next += count;
        }
        EditableScenario single = changed ? rest.with("clients", TREES.of(clients)) : draft;
        return changed && single.setup().isEmpty() ? draft : single;
    }

    private static int count(String text, Setup setup) {
        try {
            return text.isEmpty()
                    ? 1
                    : ClientsReader.count(text, setup.cluster().nodes().size());
        } catch (Malformed e) {
            throw new IllegalStateException("what was read cannot be read again", e);
        }
    }
}

package dev.anachron.load;

import dev.anachron.base.NodeId;
import dev.anachron.load.section.ClientsReader;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Trees;
import dev.anachron.scenario.Setup;
import dev.anachron.text.Place;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Writes clients with {@code sees: round-robin} out one by one, so that a search can remove one and leave the others at their nodes. */
public final class SingleClients {
    private static final Trees TREES = new Trees(Place.option("a draft"));

    private SingleClients() {}

    /** The same scenario. It is unchanged if it names such a group elsewhere. */
    public static Draft of(Draft draft, Setup setup) {
        List<Tree> clients = new ArrayList<>();
        boolean changed = false;
        int next = 0;
        for (int i = 1; i <= draft.size("clients"); i++) {
            String path = "clients." + i;
            Tree.Mapping entry = (Tree.Mapping) Objects.requireNonNull(draft.at(path));
            int count = count(draft.text(path + ".count"), setup);
            if (draft.text(path + ".sees").equals(ClientsReader.ROUND_ROBIN)) {
                changed = true;
                for (Setup.ClientPlan member : setup.clients().subList(next, next + count)) {
                    NodeId node = member.settings().sees().get(0);
                    clients.add(entry.without("count")
                            .with(TREES.entry("name", member.settings().id().name()))
                            .with(TREES.entry("sees", node.name())));
                }
            } else {
                clients.add(entry);
            }
            next += count;
        }
        Draft single = changed ? draft.with("clients", TREES.of(clients)) : draft;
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

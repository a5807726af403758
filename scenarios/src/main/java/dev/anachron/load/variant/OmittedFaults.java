package dev.anachron.load.variant;

import dev.anachron.load.section.FaultsReader;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.load.yaml.Trees;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps a fault's random choices when a variant removes an earlier fault with the same start time.
 * The removed kinds are listed in the remaining fault, so this also works when the variant is
 * stored as a scenario of its own.
 */
public final class OmittedFaults {
    private static final String FAULTS = "faults";

    /** @param before the kinds of the earlier faults of its moment, including removed ones */
    private record Listed(int index, Mapping tree, long atNanos, String kind, List<String> before) {
        List<Object> identity() {
            return List.of(atNanos, TreeWriter.flow(tree.without(FaultsReader.OMITTED)));
        }
    }

    private OmittedFaults() {}

    /** The changed scenario, in which each fault lists the kinds that were removed before it. */
    public static Mapping noted(Mapping original, Mapping changed) {
        if (!(original.value(FAULTS) instanceof Items oldFaults)
                || !(changed.value(FAULTS) instanceof Items newFaults)
                || oldFaults.equals(newFaults)) {
            return changed;
        }
        Map<List<Object>, Listed> byIdentity = new HashMap<>();
        Map<Integer, Listed> byIndex = new HashMap<>();
        for (Listed old : listed(oldFaults)) {
            byIdentity.putIfAbsent(old.identity(), old);
            byIndex.put(old.index, old);
        }
        Items noted = newFaults;
        for (Listed fault : listed(newFaults)) {
            Listed old = byIndex.get(fault.index);
            if (old == null || !old.identity().equals(fault.identity())) {
                old = byIdentity.getOrDefault(fault.identity(), old);
            }
            if (old != null && old.atNanos == fault.atNanos && old.kind.equals(fault.kind)) {
                noted = noted.with(fault.index, noted(old, fault));
            }
        }
        return changed.with(FAULTS, noted);
    }

    private static Mapping noted(Listed old, Listed fault) {
        int missing = old.before.size() - fault.before.size();
        if (missing <= 0) {
            return fault.tree;
        }
        List<String> removed = new ArrayList<>(old.before);
        fault.before.forEach(removed::remove);
        List<String> all = new ArrayList<>(omitted(fault.tree));
        all.addAll(removed.subList(0, missing));
        return fault.tree.with(new Trees(fault.tree.place()).entry(FaultsReader.OMITTED, all));
    }

    /** The scenario without the lists of removed kinds, for comparing it with another. */
    public static Mapping unnoted(Mapping scenario) {
        return scenario.withEachMap(FAULTS, fault -> fault.without(FaultsReader.OMITTED));
    }

    private static List<Listed> listed(Items faults) {
        List<Listed> all = new ArrayList<>();
        Map<Long, List<String>> kindsAt = new HashMap<>();
        for (int i = 0; i < faults.items().size(); i++) {
            if (faults.items().get(i) instanceof Mapping fault) {
                long atNanos = atNanos(fault);
                String kind = FaultsReader.kindOf(fault);
                List<String> kinds = kindsAt.computeIfAbsent(atNanos, _ -> new ArrayList<>());
                List<String> before = new ArrayList<>(kinds);
                before.addAll(omitted(fault));
                all.add(new Listed(i, fault, atNanos, kind, before));
                kinds.add(kind);
            }
        }
        return all;
    }

    private static List<String> omitted(Mapping fault) {
        return Tree.itemsOf(fault.value(FaultsReader.OMITTED)).stream()
                .map(Tree::textOf)
                .toList();
    }

    private static long atNanos(Mapping fault) {
        try {
            return Quantities.duration(fault.text("at"));
        } catch (Malformed e) {
            // A fault with 'when' waits from the start, and the reader reports any mistake.
            return 0;
        }
    }
}

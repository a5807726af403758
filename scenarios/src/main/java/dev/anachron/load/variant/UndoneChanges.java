package dev.anachron.load.variant;

import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.document.ScenarioReader.Plan;
import dev.anachron.load.section.ToldReader;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.TreeWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds changes of the command line that a variant undoes, because it sets the same value itself.
 * Such a variant runs as if there were no change, which must not go unnoticed.
 *
 * @param sets the changes, each as {@code path=value}
 * @param withOnly gives the whole scenario with some of the changes only; null if these do not fit
 *     without the others
 */
public record UndoneChanges(List<String> sets, Function<List<String>, @Nullable Mapping> withOnly) {

    /** A change without effect in these variants. */
    public record Undone(Entry change, String set, List<String> variants) {
        public String notice() {
            boolean isPath =
                    ScenarioReader.KEYS.contains(Changes.split(change.key()).getFirst());
            return "--set " + set + " has no effect in " + String.join(", ", variants) + ", which "
                    + (variants.size() == 1 ? "sets" : "set") + " this differently"
                    + (isPath
                            ? "; to change it there, use --set variants." + variants.getFirst()
                                    + "." + change.key() + "=…"
                            : "");
        }
    }

    public List<Undone> find(Mapping root, List<Plan> selected) {
        List<Plan> variants = selected.stream().filter(plan -> !plan.isBase()).toList();
        List<Undone> found = new ArrayList<>();
        for (int i = 0; i < sets.size() && !variants.isEmpty(); i++) {
            Entry change = SetOption.parse(sets.get(i), new Problems());
            if (change == null
                    || isReplaced(change, i)
                    || change.key().startsWith("variants.")
                    || change.key().startsWith(ToldReader.SLIDES)) {
                continue;
            }
            List<String> others = new ArrayList<>(sets);
            others.remove(i);
            Mapping without = withOnly.apply(others);
            if (without != null) {
                List<String> undoing = variants.stream()
                        .filter(plan -> undoes(plan, change, root, without))
                        .map(Plan::name)
                        .toList();
                if (!undoing.isEmpty()) {
                    found.add(new Undone(change, sets.get(i), undoing));
                }
            }
        }
        return found;
    }

    /** Whether a later change is for the same path. */
    private boolean isReplaced(Entry change, int index) {
        return sets.subList(index + 1, sets.size()).stream()
                .map(set -> SetOption.parse(set, new Problems()))
                .anyMatch(later -> later != null
                        && !change.key().endsWith("+")
                        && (change.key() + ".").startsWith(later.key() + "."));
    }

    private static boolean undoes(Plan plan, Entry change, Mapping root, Mapping without) {
        Mapping variant = ResolvedYaml.variant(root, plan, new Problems());
        Mapping before = ResolvedYaml.variant(without, plan, new Problems());
        if (!text(variant).equals(text(before))) {
            return false;
        }
        // The variant may have the wanted value without the change.
        Problems problems = new Problems();
        boolean isPath =
                ScenarioReader.KEYS.contains(Changes.split(change.key()).getFirst());
        return isPath
                ? !text(Changes.apply(variant, change, problems)).equals(text(variant))
                        || !problems.isEmpty()
                : !text(root).equals(text(without));
    }

    private static String text(Tree tree) {
        return TreeWriter.flow(sorted(tree));
    }

    /** The tree with all keys in one order, since a change may put a key elsewhere. */
    private static Tree sorted(Tree tree) {
        return switch (tree) {
            case Items list -> list.withEach(UndoneChanges::sorted);
            case Mapping map ->
                new Mapping(
                        map.place(),
                        map.entries().stream()
                                .sorted(Comparator.comparing(Entry::key))
                                .map(entry -> entry.withValue(sorted(entry.value())))
                                .toList());
            case Tree.Scalar _ -> tree;
        };
    }
}

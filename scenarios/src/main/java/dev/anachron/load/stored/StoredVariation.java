package dev.anachron.load.stored;

import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.variant.ResolvedYaml;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.TreeWriter;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Rewrites {@code sweep.vary} of a migrated scenario, so that it makes the same runs as the stored
 * one. Drops a path if no rewriting does.
 */
record StoredVariation(Mapping stored, Mapping today) {
    /** Today's scenario with the rewritten paths and values under {@code sweep.vary}. */
    Mapping migrated(Problems notices) {
        Mapping sweep = today.section("sweep");
        List<Entry> old = Tree.entriesOf(sweep.value("vary"));
        List<Entry> all = new ArrayList<>();
        for (Entry entry : old) {
            rewritings(entry).stream()
                    .filter(other -> givesSameRuns(entry, other))
                    .findFirst()
                    .ifPresentOrElse(
                            all::add,
                            () -> notices.notice(
                                    entry.place(),
                                    "the sweep can no longer vary " + entry.key()
                                            + ", and leaves it out"));
        }
        return all.equals(old)
                ? today
                : today.with("sweep", sweep.with("vary", new Mapping(sweep.place(), all)));
    }

    private static List<Entry> rewritings(Entry entry) {
        String onZab =
                entry.key().replace(StoredZooKeeper.ELECTION_TIMEOUT, StoredZooKeeper.SYNC_LIMIT);
        List<Entry> all = new ArrayList<>(List.of(
                entry,
                rewritten(entry, onZab, StoredZooKeeper::lowerEnd),
                rewritten(entry, entry.key(), level -> level.replace("strong", "session"))));
        List<String> path = Changes.split(entry.key());
        if (path.size() > 1 && path.get(0).equals("faults") && path.get(1).matches("\\d{1,4}")) {
            for (int number = Integer.parseInt(path.get(1)) - 1; number > 0; number--) {
                String earlier = entry.key().replaceFirst("\\d+", Integer.toString(number));
                all.add(rewritten(entry, earlier, text -> text));
            }
        }
        return all;
    }

    private static Entry rewritten(Entry entry, String path, UnaryOperator<String> change) {
        Tree values = entry.value() instanceof Tree.Items list
                ? list.withEach(value -> value instanceof Tree.Scalar
                        ? new Tree.Scalar(value.place(), change.apply(Tree.textOf(value)))
                        : value)
                : entry.value();
        return new Entry(entry.place(), path, values);
    }

    private boolean givesSameRuns(Entry old, Entry rewritten) {
        Problems newProblems = new Problems();
        Changes.apply(today, rewritten, newProblems);
        Problems oldProblems = new Problems();
        Changes.apply(stored, old, oldProblems);
        return (newProblems.isEmpty() || !oldProblems.isEmpty())
                && IntStream.range(0, Tree.itemsOf(old.value()).size())
                        .allMatch(value -> setUps(stored, old, value, true)
                                .equals(setUps(today, rewritten, value, false)));
    }

    /** The set-up of each variant, with the varied path set to its value at this index. */
    private static List<?> setUps(Mapping root, Entry varied, int index, boolean migrate) {
        Problems ignored = new Problems();
        ScenarioReader head = new ScenarioReader(root, ignored);
        Entry change = varied.withValue(Tree.itemsOf(varied.value()).get(index));
        return head.plans().stream()
                .map(plan ->
                        Changes.apply(ResolvedYaml.variant(root, plan, ignored), change, ignored))
                .map(tree -> migrate ? StoredVariant.migrated(tree, head.seed(), ignored) : tree)
                .map(tree -> StoredScenario.SECTIONS.stream()
                        .map(key -> Tree.itemsOf(tree.value(key)).stream()
                                .map(StoredVariation::unordered)
                                .toList())
                        .toList())
                .toList();
    }

    /** A value that does not depend on places, or on the order of keys. */
    private static Object unordered(Tree tree) {
        if (tree instanceof Mapping keys) {
            Map<String, Object> sorted = new TreeMap<>();
            keys.entries().forEach(entry -> sorted.put(entry.key(), unordered(entry.value())));
            return sorted;
        }
        return TreeWriter.flow(tree);
    }
}

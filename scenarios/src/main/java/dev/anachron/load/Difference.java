package dev.anachron.load;

import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.knob.KnobsReader;
import dev.anachron.load.section.ToldReader;
import dev.anachron.load.variant.OmittedFaults;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;
import dev.anachron.load.yaml.TreeParser;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The differences between two scenarios, by the paths that {@code --set} and variants use:
 * {@code cluster.settings.reads: local → lease}.
 */
public final class Difference {
    /** Sections that describe a run without changing it. */
    private static final List<String> IGNORED_SECTIONS = List.of(
            "base",
            "question",
            "title",
            "story",
            "tags",
            "expect",
            "variants",
            "run",
            ScenarioReader.BASE_STORY,
            ScenarioReader.ANSWER_SURVIVES,
            ScenarioReader.WRITTEN_FOR,
            ScenarioReader.SOMETIMES_SEED,
            ToldReader.ANSWER,
            ToldReader.ABOUT,
            ToldReader.QUESTIONS,
            ToldReader.SLIDES,
            KnobsReader.KEY);

    private static final String MISSING = "not set";

    private final List<String> lines = new ArrayList<>();

    private Difference() {}

    /** One line for each different setting, in the order of the scenarios. */
    public static List<String> between(Source first, Source second)
            throws InvalidScenarioException {
        Difference difference = new Difference();
        difference.compare("", tree(first), tree(second));
        return List.copyOf(difference.lines);
    }

    private static Tree tree(Source source) throws InvalidScenarioException {
        Problems problems = new Problems();
        Tree tree = TreeParser.parse(source, problems);
        InvalidScenarioException.throwIfAny(problems);
        Mapping root = Tree.mappingOf(tree, new SourcePosition(source.name(), 1, 1));
        return OmittedFaults.unnoted(root).without(IGNORED_SECTIONS);
    }

    private void compare(String path, @Nullable Tree first, @Nullable Tree second) {
        if (text(first).equals(text(second))) {
            return;
        }
        if (first instanceof Mapping firstMap && second instanceof Mapping secondMap) {
            compareMappings(path, firstMap, secondMap);
        } else if (first instanceof Items firstList && second instanceof Items secondList) {
            items(path, firstList.items(), secondList.items());
        } else {
            lines.add(path + ": " + text(first) + " → " + text(second));
        }
    }

    private static String text(@Nullable Tree tree) {
        return tree == null ? MISSING : TreeWriter.flow(tree);
    }

    private void compareMappings(String path, Mapping first, Mapping second) {
        for (Entry entry : first.entries()) {
            compare(childPath(path, entry.key()), entry.value(), second.value(entry.key()));
        }
        for (Entry entry : second.entries()) {
            if (first.find(entry.key()) == null) {
                compare(childPath(path, entry.key()), null, entry.value());
            }
        }
    }

    /** Compares the items of two lists: by their names, or by their positions if they have none. */
    private void items(String path, List<Tree> first, List<Tree> second) {
        if (first.stream().allMatch(Scalar.class::isInstance)) {
            lines.add(path + ": " + flow(first) + " → " + flow(second));
            return;
        }
        int from = 0;
        int shorter = Math.min(first.size(), second.size());
        while (from < shorter && text(first.get(from)).equals(text(second.get(from)))) {
            from++;
        }
        int commonSuffix = 0;
        while (commonSuffix < shorter - from
                && text(fromEnd(first, commonSuffix)).equals(text(fromEnd(second, commonSuffix)))) {
            commonSuffix++;
        }
        int until = Math.max(first.size(), second.size()) - commonSuffix;
        for (int i = from; i < until; i++) {
            Tree firstItem = i < first.size() - commonSuffix ? first.get(i) : null;
            Tree secondItem = i < second.size() - commonSuffix ? second.get(i) : null;
            compareItem(path, i, firstItem, secondItem);
        }
    }

    private void compareItem(String path, int index, @Nullable Tree first, @Nullable Tree second) {
        String number = Integer.toString(index + 1);
        String firstName = name(first, number);
        String secondName = name(second, number);
        if (first == null || second == null || firstName.equals(secondName)) {
            compare(childPath(path, first == null ? secondName : firstName), first, second);
        } else {
            compare(childPath(path, firstName), first, null);
            compare(childPath(path, secondName), null, second);
        }
    }

    private static String name(@Nullable Tree item, String number) {
        return item instanceof Mapping map && !map.text("name").isEmpty()
                ? map.text("name")
                : number;
    }

    private static Tree fromEnd(List<Tree> items, int before) {
        return items.get(items.size() - 1 - before);
    }

    private static String flow(List<Tree> items) {
        return TreeWriter.flow(new Items(SourcePosition.option(""), items));
    }

    private static String childPath(String path, String key) {
        return path.isEmpty() ? key : path + "." + key;
    }
}

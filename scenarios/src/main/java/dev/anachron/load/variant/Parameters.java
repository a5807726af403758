package dev.anachron.load.variant;

import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.yaml.AllClients;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.NameFormats;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Trees;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Named choices of a scenario: {@code parameters: { model: { ssd: {…}, disk: {…} } }}, where each
 * choice is a map of paths and values. {@code --set model=disk} selects one; the first is the
 * default. Unlike a variant, a choice can also change the variants.
 */
public final class Parameters {

    /** Keys that a choice cannot change. */
    private static final List<String> FIXED = List.of("name", ScenarioReader.PARAMETERS);

    private final Problems problems;
    /** For each parameter, its choices in the order of the file. */
    private final Map<String, Tree> choicesByName = new LinkedHashMap<>();

    private Parameters(Problems problems) {
        this.problems = problems;
    }

    public static Parameters of(Mapping root, Problems problems) {
        Parameters parameters = new Parameters(problems);
        Tree tree = root.value(ScenarioReader.PARAMETERS);
        String expected = "a map such as { model: { fast: { network.latency: 1ms },"
                + " slow: { network.latency: 9ms } } }";
        Fields.entries(tree, "'parameters'", expected, problems).forEach(parameters::addParameter);
        return parameters;
    }

    private void addParameter(Entry parameter) {
        String name = parameter.key();
        if (ScenarioReader.KEYS.contains(name)) {
            problems.add(
                    parameter.place(),
                    "a parameter cannot be called '" + name
                            + "', which is a key of every scenario; expected another name");
        } else if (Fields.key(parameter, NameFormats::key, problems) != null
                && hasValidChoices(parameter)) {
            choicesByName.put(name, parameter.value());
        }
    }

    private boolean hasValidChoices(Entry parameter) {
        if (!(parameter.value() instanceof Mapping choices) || choices.entries().isEmpty()) {
            problems.wrongKind(
                    parameter.value(),
                    "a parameter",
                    "a map of choices, for"
                            + " example { fast: {}, slow: { network.latency: 9ms } }");
            return false;
        }
        int before = problems.count();
        choices.entries().forEach(this::check);
        return problems.count() == before;
    }

    private void check(Entry choice) {
        Fields.key(choice, NameFormats::title, problems);
        if (choice.value().isNothing()) {
            return;
        }
        String expected = "a map of paths and values, for example { network.latency: 9ms }";
        for (Entry change : Fields.entries(choice.value(), "a choice", expected, problems)) {
            if (FIXED.contains(Changes.split(change.key()).getFirst())) {
                problems.add(
                        change.place(),
                        "a choice cannot change '" + change.key()
                                + "'; expected a path such as network.latency");
            }
        }
    }

    /** Whether the change selects a choice, and is not about a path. */
    public boolean names(Entry change) {
        return choicesByName.containsKey(change.key());
    }

    /**
     * Reports a single word that is neither a parameter nor a key, since it is probably misspelt.
     */
    public boolean misspelt(Entry change) {
        boolean unknown = !choicesByName.isEmpty()
                && !names(change)
                && !change.key().contains(".")
                && !ScenarioReader.KEYS.contains(change.key());
        if (unknown) {
            List<String> possible = Stream.concat(
                            choicesByName.keySet().stream(), ScenarioReader.KEYS.stream())
                    .toList();
            problems.unknown(change.place(), "key", change.key(), possible);
        }
        return unknown;
    }

    /**
     * The scenario with one choice for each parameter. Only the selected choices remain in the
     * text.
     *
     * @param wanted the choices of the command line; the last one counts
     */
    public Mapping chosen(Mapping root, List<Entry> wanted) {
        Mapping changed = root;
        List<Entry> kept = new ArrayList<>();
        for (String name : choicesByName.keySet()) {
            Entry choice = choice(name, wanted);
            for (Entry change : AllClients.steps(Tree.entriesOf(choice.value()))) {
                changed = Changes.apply(changed, change, problems);
            }
            Trees trees = new Trees(choice.place());
            kept.add(trees.entry(name, trees.map(choice.key(), trees.map())));
        }
        return kept.isEmpty()
                ? changed
                : changed.with(new Entry(
                        root.place(), ScenarioReader.PARAMETERS, new Mapping(root.place(), kept)));
    }

    private Entry choice(String name, List<Entry> wanted) {
        List<Entry> choices = Tree.entriesOf(choicesByName.get(name));
        Entry choice = choices.getFirst();
        for (Entry entry : wanted) {
            if (entry.key().equals(name)) {
                choice = find(entry, choices);
            }
        }
        return choice;
    }

    private Entry find(Entry wanted, List<Entry> choices) {
        String word = Fields.scalar(wanted.value(), text -> text, problems);
        for (Entry choice : choices) {
            if (choice.key().equals(word)) {
                return choice;
            }
        }
        if (word != null) {
            List<String> possible = choices.stream().map(Entry::key).toList();
            problems.unknown(wanted.place(), wanted.key(), word, possible);
        }
        return choices.getFirst();
    }
}

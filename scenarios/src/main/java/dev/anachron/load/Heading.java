package dev.anachron.load;

import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree.Mapping;

import java.util.List;

/**
 * The description of a scenario, without its set-up.
 *
 * @param name the name for the command line
 * @param question the question that the scenario answers
 * @param story the scenario's introduction; may be empty
 * @param tags the words by which the scenario can be selected
 */
public record Heading(String name, String question, String story, List<String> tags) {
    public Heading {
        tags = List.copyOf(tags);
    }

    /**
     * Reads only the description of a scenario, which is fast enough for long lists.
     *
     * @throws InvalidScenarioException if the description is wrong, or if the file is not a
     *     scenario
     */
    public static Heading of(Source source) throws InvalidScenarioException {
        Problems problems = new Problems();
        Mapping root = ScenarioTree.named(ScenarioTree.parsed(source, problems), source);
        ScenarioReader head = new ScenarioReader(root, problems);
        Heading heading =
                new Heading(head.name(), head.questionInOneLine(), head.text("story"), head.tags());
        InvalidScenarioException.throwIfAny(problems);
        return heading;
    }
}

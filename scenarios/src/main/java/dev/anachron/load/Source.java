package dev.anachron.load;

import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.TreeParser;
import dev.anachron.load.yaml.YamlText;
import dev.anachron.text.SavedText;
import dev.anachron.text.SourcePosition;
import dev.anachron.text.UnreadableFileException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The text of a scenario, and its origin.
 *
 * @param name the name for messages, usually the file's path
 * @param text the YAML
 * @param file whether the name is a path, so that other files may be beside it
 * @param rewritten set if the text was migrated from an older format; otherwise null
 */
public record Source(
        String name, String text, boolean file, @Nullable Rewritten rewritten) implements YamlText {
    /**
     * What connects a rewritten text with its file.
     *
     * @param tree the text's tree with the places of the file, so that messages name its lines
     * @param notices one for each change
     */
    public record Rewritten(Tree.Mapping tree, List<String> notices) {}

    /** A text without a file. */
    public Source(String name, String text) {
        this(name, text, false);
    }

    public Source(String name, String text, boolean file) {
        this(name, text, file, null);
    }

    /** As {@link SavedText#read(String, String)}. */
    public static Source read(String path, String expected) throws UnreadableFileException {
        return new Source(path, SavedText.read(path, expected), true);
    }

    /** What a migration has changed. */
    public List<String> notices() {
        return rewritten == null ? List.of() : rewritten.notices();
    }

    /** Reads a file that this one names. */
    public Source beside(String other, String expected) throws UnreadableFileException {
        return read(pathBeside(other, expected), expected);
    }

    /**
     * The keys of the text.
     *
     * @param expected the expected content, for messages
     * @throws InvalidScenarioException if there is any problem
     */
    public Tree.Mapping keys(String expected, Problems problems) throws InvalidScenarioException {
        Tree tree = rewritten == null ? TreeParser.parse(this, problems) : rewritten.tree();
        InvalidScenarioException.throwIfAny(problems);
        if (tree instanceof Tree.Mapping mapping) {
            return mapping;
        }
        String kind = tree == null || tree.isNothing() ? "empty" : tree.kind();
        problems.add(
                tree == null ? new SourcePosition(name, 1, 1) : tree.place(),
                "the file is " + kind + "; expected " + expected);
        throw new InvalidScenarioException(List.copyOf(problems.all()));
    }
}

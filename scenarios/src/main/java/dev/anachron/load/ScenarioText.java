package dev.anachron.load;

import dev.anachron.load.document.ScenarioName;
import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.measured.MeasuredFiles;
import dev.anachron.load.variant.ResolvedYaml;
import dev.anachron.load.variant.WrittenFor;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.TreeParser;
import dev.anachron.load.yaml.TreeWriter;

/** Writes the YAML of a scenario for readers, and keeps the author's comments where possible. */
public final class ScenarioText {
    private ScenarioText() {}

    /**
     * The text of a scenario without references to CSV files, whose values it includes instead.
     * The text names the scenario, since a copy cannot take its name from the file.
     *
     * @throws InvalidScenarioException if the text or such a file cannot be read
     */
    public static String selfContained(Source source) throws InvalidScenarioException {
        Problems problems = new Problems();
        Mapping root = ScenarioTree.parsed(source, problems);
        Mapping whole = new MeasuredFiles(source, problems).inline(root);
        InvalidScenarioException.throwIfAny(problems);
        if (!whole.equals(root)) {
            return TreeWriter.write(ScenarioTree.named(whole, source));
        }
        return ScenarioTree.isNameless(root)
                ? withLine(
                        source,
                        "name: \"" + ScenarioName.ofFile(source.name()) + '"',
                        ScenarioTree.named(root, source))
                : source.text();
    }

    /**
     * The {@link #selfContained} text with a line {@code written-for}. That line lets the loader
     * see when a reader has edited a set-up, so that the author's story may no longer be true.
     *
     * @throws InvalidScenarioException if the text or a CSV file cannot be read
     */
    public static String forEditing(Source source) throws InvalidScenarioException {
        String text = selfContained(source);
        Source copy = new Source(source.name(), text);
        Mapping root = ScenarioTree.parsed(copy, new Problems());
        // The choices of parameters would count as changes.
        if (root.find(ScenarioReader.WRITTEN_FOR) != null
                || root.find(ScenarioReader.PARAMETERS) != null
                || !ScenarioTree.hasText(root)) {
            return text;
        }
        WrittenFor writtenFor = WrittenFor.of(root);
        return withLine(copy, writtenFor.line(), writtenFor.in(root));
    }

    /**
     * The text with the seed and the changes written into it. Sections that stay the same keep
     * their comments.
     *
     * @throws InvalidScenarioException if the text cannot be read
     */
    public static String withChanges(Source source, Overrides overrides)
            throws InvalidScenarioException {
        Mapping before = changed(source, Overrides.NONE);
        Mapping after = changed(source, overrides);
        String text = source.text();
        for (Entry section : after.entries()) {
            Entry old = before.find(section.key());
            if (old == null
                    || !TreeWriter.flow(old.value()).equals(TreeWriter.flow(section.value()))) {
                text = TreeWriter.withSection(text, section);
            }
        }
        Source updated = new Source(source.name(), text);
        String whole = ResolvedYaml.write(after);
        // Sections may share a line, or have been removed.
        return isYaml(updated)
                        && ResolvedYaml.write(changed(updated, Overrides.NONE)).equals(whole)
                ? text
                : whole;
    }

    private static Mapping changed(Source source, Overrides overrides)
            throws InvalidScenarioException {
        Problems ignored = new Problems();
        return new ScenarioTree(source, overrides)
                .changed(ScenarioTree.parsed(source, ignored), ignored);
    }

    /**
     * Appends a line to the text. If the result is not YAML, writes the tree instead, without
     * comments.
     */
    private static String withLine(Source source, String line, Mapping tree) {
        String longer = source.text() + (source.text().endsWith("\n") ? "" : "\n") + line + "\n";
        return isYaml(new Source(source.name(), longer)) ? longer : TreeWriter.write(tree);
    }

    private static boolean isYaml(Source source) {
        return TreeParser.parse(source, new Problems()) != null;
    }
}

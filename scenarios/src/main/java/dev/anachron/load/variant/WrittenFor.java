package dev.anachron.load.variant;

import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.document.ScenarioReader.Plan;
import dev.anachron.load.knob.KnobsReader;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.load.yaml.Trees;
import dev.anachron.text.SourcePosition;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides whether an author's text, such as the answer, may be shown for a run. The scenario stores
 * fingerprints of the set-ups and seeds that the text was written for. For any other, it is
 * withheld.
 *
 * @param fingerprints one per variant, and a second one that ignores the paths under
 *     {@code answer-survives}
 */
public record WrittenFor(List<String> fingerprints) {

    /** This value marks a text that fits no set-up in its file. */
    public static final WrittenFor NONE = new WrittenFor(List.of("none"));

    private static final String SEED = "seed";
    private static final String EXPECT = "expect";
    private static final Trees TREES = new Trees(SourcePosition.option(""));

    /** The keys that decide what happens in a run. */
    private static final List<String> RUN_KEYS = List.of(
            SEED, "duration", "cluster", "network", "clients", "script", "faults", "nemesis");

    public WrittenFor {
        fingerprints = List.copyOf(fingerprints);
    }

    /**
     * The fingerprints of all variants of a scenario as it is now. Its mistakes are reported when
     * it is loaded.
     */
    public static WrittenFor of(Mapping root) {
        Problems ignored = new Problems();
        List<String> all = new ArrayList<>();
        for (Plan plan : new ScenarioReader(root, ignored).plans()) {
            Mapping variant = ResolvedYaml.variant(root, plan, ignored);
            all.add(runFingerprint(variant));
            if (root.value(ScenarioReader.ANSWER_SURVIVES) != null) {
                all.add(answerFingerprint(root, variant));
            }
        }
        return new WrittenFor(all.stream().distinct().toList());
    }

    /** The fingerprints that a scenario stores under {@code written-for}. */
    public static WrittenFor read(Fields top) {
        return new WrittenFor(List.of(top.text(ScenarioReader.WRITTEN_FOR).split(" ", -1)));
    }

    /** Reports paths of {@link ScenarioReader#ANSWER_SURVIVES} that cannot be part of a run. */
    public static void check(Fields top) {
        for (Fields.Word path : survivedPaths(top.mapping(), top.problems())) {
            String first = Changes.split(path.text()).getFirst();
            top.problems().checkName(path.place(), "key", first, RUN_KEYS);
        }
    }

    /** Whether the author knew the run of this variant. */
    public boolean fits(Mapping variant) {
        return fingerprints.contains(runFingerprint(variant));
    }

    /**
     * Whether the variant differs from one that the author knew only in paths that the answer
     * survives.
     */
    public boolean fitsAnswer(Mapping root, Mapping variant) {
        return root.value(ScenarioReader.ANSWER_SURVIVES) != null
                && fingerprints.contains(answerFingerprint(root, variant));
    }

    /**
     * Takes the paths whose knobs are exceeded out of {@code answer-survives}, since the author
     * vouches only for a knob's range.
     */
    static Mapping withinKnobs(Mapping root) {
        List<String> exceeded = KnobsReader.exceeded(root);
        List<String> paths = survivedPaths(root, new Problems()).stream()
                .map(Fields.Word::text)
                .toList();
        List<String> kept = paths.stream()
                .filter(path ->
                        exceeded.stream().noneMatch(knob -> (knob + ".").startsWith(path + ".")))
                .toList();
        return kept.equals(paths)
                ? root
                : root.with(TREES.entry(ScenarioReader.ANSWER_SURVIVES, kept));
    }

    /** The line for a file. */
    public String line() {
        return ScenarioReader.WRITTEN_FOR + ": " + text()
                + "  # delete this line if you rewrite the text for another set-up";
    }

    private String text() {
        return String.join(" ", fingerprints);
    }

    /** The scenario with these fingerprints under {@code written-for}. */
    public Mapping in(Mapping root) {
        return root.with(TREES.entry(ScenarioReader.WRITTEN_FOR, text()));
    }

    private static String runFingerprint(Mapping variant) {
        return fingerprint(variant, RUN_KEYS);
    }

    /**
     * This fingerprint includes the expectations, since only they check the answer against a
     * changed run.
     */
    private static String answerFingerprint(Mapping root, Mapping variant) {
        Problems ignored = new Problems();
        Mapping masked = variant;
        for (Fields.Word path : survivedPaths(withinKnobs(root), ignored)) {
            masked = Changes.apply(masked, TREES.entry(path.text(), "any"), ignored);
        }
        return fingerprint(
                masked, Stream.concat(RUN_KEYS.stream(), Stream.of(EXPECT)).toList());
    }

    private static List<Fields.Word> survivedPaths(Mapping root, Problems problems) {
        return Fields.words(root.value(ScenarioReader.ANSWER_SURVIVES), problems);
    }

    private static String fingerprint(Mapping variant, List<String> keys) {
        // The variant's name counts, since a change may turn one variant into another that has
        // other text.
        Tree name = variant.value("base");
        StringBuilder text = new StringBuilder(name == null ? "" : TreeWriter.flow(name));
        Mapping asWritten = OmittedFaults.unnoted(variant);
        for (String key : keys) {
            Tree value = asWritten.value(key);
            if (value != null) {
                text.append(TreeWriter.flow(withoutNotes(value)));
            } else if (key.equals(SEED)) {
                text.append(ScenarioReader.SEED);
            }
            text.append('\n');
        }
        int hash = 0x811c9dc5; // FNV-1a
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x01000193;
        }
        return Integer.toString(hash >>> 1, Character.MAX_RADIX);
    }

    private static Tree withoutNotes(Tree section) {
        return section instanceof Items list
                ? list.withEachMap(step -> step.without("note"))
                : section;
    }
}

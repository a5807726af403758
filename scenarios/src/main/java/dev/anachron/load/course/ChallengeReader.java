package dev.anachron.load.course;

import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Source;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Format;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.load.yaml.Trees;
import dev.anachron.text.SourcePosition;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads one "Break it" exercise of a syllabus ({@code break-it:}), and writes the parts that its
 * page needs back as YAML.
 */
public final class ChallengeReader {
    static final String WHAT = "a 'Break it' exercise";
    static final List<String> KEYS = List.of(
            "scenario",
            "title",
            "task",
            "hint",
            "set",
            "from",
            "actions",
            "at-most",
            "goal",
            "settings",
            "words",
            "solution");

    /**
     * The page runs each combination of settings, to see whether one withstands a reader's actions.
     */
    private static final int COMBINATIONS_AT_MOST = 64;

    private static final int ACTIONS_AT_MOST = 100;

    private ChallengeReader() {}

    /** Reads what {@link #text} wrote. */
    public static Challenge read(String text) throws InvalidScenarioException {
        Problems problems = new Problems();
        Tree.Mapping tree = new Source("exercise.yaml", text).keys(WHAT, problems);
        List<String> keys = Stream.concat(KEYS.stream(), Stream.of("beaten")).toList();
        Challenge challenge = read(Fields.checked(tree, keys, problems));
        InvalidScenarioException.throwIfAny(problems);
        return challenge;
    }

    /** The YAML of the parts that decide whether a challenge is solved. */
    public static String text(Challenge challenge) {
        Trees trees = new Trees(SourcePosition.option(""));
        List<Tree.Entry> settings = new ArrayList<>();
        challenge.settings().forEach((path, values) -> settings.add(trees.entry(path, values)));
        return TreeWriter.write(trees.map(
                        "scenario",
                        challenge.scenario(),
                        "title",
                        challenge.title(),
                        "task",
                        challenge.task(),
                        "actions",
                        challenge.actions().stream().map(ActionKind::word).toList(),
                        "at-most",
                        challenge.atMost(),
                        "beaten",
                        challenge.beaten(),
                        "settings",
                        new Tree.Mapping(trees.place(), settings)))
                + "goal: " + challenge.goal() + "\n";
    }

    static Challenge read(Fields fields) {
        Problems problems = fields.problems();
        Map<String, String> words = new LinkedHashMap<>();
        fields.entries("words", "pairs such as { local: at once }")
                .forEach(entry -> words.put(entry.key(), entry.text()));
        return new Challenge(
                fields.requireText("scenario", "dethroned-leader"),
                fields.requireText("title", "A stale read"),
                fields.requireText("task", "Let a client read an old value."),
                fields.text("hint"),
                SyllabusReader.changes(fields, "set"),
                fields.read("from", Quantities::moment, 0L),
                Fields.scalars(
                        fields.need("actions", "[cut, read, write]"),
                        Format.oneOf(List.of(ActionKind.values()), ActionKind::word),
                        problems),
                fields.require("at-most", "4", ChallengeReader::count, 1),
                SyllabusReader.goal(fields),
                settings(fields),
                words,
                Fields.itemsOnly(fields.find("solution"), "'solution'", problems).stream()
                        .map(line -> (Tree.keysOf(line).contains("client") ? "script" : "faults")
                                + ".+=" + TreeWriter.flow(line))
                        .toList(),
                fields.list("beaten", Integer::valueOf));
    }

    private static int count(String text) throws Malformed {
        return (int) Quantities.whole(
                text,
                1,
                ACTIONS_AT_MOST,
                () -> text + " actions; expected 1 to " + ACTIONS_AT_MOST);
    }

    private static Map<String, List<String>> settings(Fields fields) {
        String example = "{ cluster.settings.reads: [local, lease] }";
        Map<String, List<String>> settings = new LinkedHashMap<>();
        double combinations = 1;
        fields.need("settings", example);
        for (Tree.Entry entry : fields.entries("settings", "choices such as " + example)) {
            List<String> values = Fields.scalars(entry.value(), String::strip, fields.problems());
            settings.put(entry.key(), values);
            combinations *= values.size();
        }
        if (combinations > COMBINATIONS_AT_MOST || combinations == 0) {
            fields.refuse(
                    "settings",
                    (long) combinations + " combinations of values; expected 1 to "
                            + COMBINATIONS_AT_MOST);
        }
        return settings;
    }
}

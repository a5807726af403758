package dev.anachron.load.course;

import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Source;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Names;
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
import java.util.Objects;
import java.util.stream.Stream;

/** Reads one exercise of {@code break-it:} in a syllabus. */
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

    /** The page runs each combination of settings, to see whether one withstands a reader's actions. */
    private static final int COMBINATIONS_AT_MOST = 64;

    private static final int ACTIONS_AT_MOST = 100;

    private ChallengeReader() {}

    /** Reads what {@link #text} wrote. */
    public static Challenge read(String text) throws InvalidScenarioException {
        Problems problems = new Problems();
        Tree tree = new Source("exercise.yaml", text).keys(WHAT, problems);
        Challenge challenge = read(Objects.requireNonNull(Fields.of(
                tree, WHAT, Stream.concat(KEYS.stream(), Stream.of("beaten")).toList(), problems)));
        InvalidScenarioException.throwIfAny(problems);
        return challenge;
    }

    /** The parts that decide whether it is solved. */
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
        Fields.entries(
                        fields.find("words"),
                        "'words'",
                        "pairs such as { local: at once }",
                        problems)
                .forEach(entry -> words.put(entry.key(), Tree.textOf(entry.value())));
        return new Challenge(
                fields.require("scenario", "dethroned-leader", String::strip, ""),
                fields.require("title", "A stale read", String::strip, ""),
                fields.require("task", "Let a client read an old value.", String::strip, ""),
                fields.read("hint", String::strip, ""),
                SyllabusReader.changes(fields, "set"),
                fields.read("from", Quantities::moment, 0L),
                Fields.scalars(
                        fields.need("actions", "[cut, read, write]"),
                        Names.oneOf(List.of(ActionKind.values()), ActionKind::word),
                        problems),
                fields.require("at-most", "4", ChallengeReader::count, 1),
                SyllabusReader.goal(fields),
                settings(fields),
                words,
                Fields.itemsOnly(fields.find("solution"), "'solution'", problems).stream()
                        .map(line -> (Tree.keysOf(line).contains("client") ? "script" : "faults")
                                + ".+=" + TreeWriter.flow(line))
                        .toList(),
                Fields.scalars(fields.mapping().value("beaten"), Integer::valueOf, problems));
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
        for (Tree.Entry entry : Fields.entries(
                fields.need("settings", example),
                "'settings'",
                "choices such as " + example,
                fields.problems())) {
            List<String> values = Fields.scalars(entry.value(), String::strip, fields.problems());
            settings.put(entry.key(), values);
            combinations *= values.size();
        }
        if (combinations > COMBINATIONS_AT_MOST || combinations == 0) {
            fields.problems()
                    .add(
                            fields.placeOf("settings"),
                            (long) combinations + " combinations of values; expected 1 to "
                                    + COMBINATIONS_AT_MOST);
        }
        return settings;
    }
}

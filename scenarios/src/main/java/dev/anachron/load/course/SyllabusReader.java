package dev.anachron.load.course;

import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Source;
import dev.anachron.load.course.Syllabus.Choice;
import dev.anachron.load.course.Syllabus.Lesson;
import dev.anachron.load.course.Syllabus.Level;
import dev.anachron.load.course.Syllabus.Question;
import dev.anachron.load.section.Catalogues;
import dev.anachron.load.section.ExpectReader;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Fields.Word;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.TreeParser;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.load.yaml.Trees;
import dev.anachron.spi.Spelling;
import dev.anachron.text.SourcePosition;
import dev.anachron.text.UnreadableFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads a syllabus, or one exercise of it. */
public final class SyllabusReader {
    private static final List<String> KEYS =
            List.of("course", "lessons", "break-it", "levels", "choices");
    private static final List<String> LESSON_KEYS =
            List.of("scenario", "part", "teaches", "steps", "start", "exercises", "questions");
    private static final List<String> QUESTION_KEYS = List.of("ask", "answer", "run", "variant");
    private static final List<String> EXERCISE_KEYS =
            List.of("task", "hint", "change", "goal", "solution");

    private static final List<String> CHOICE_KEYS = List.of("data", "need", "level");

    private final Problems problems = new Problems();

    private SyllabusReader() {}

    /**
     * Reads a syllabus.
     *
     * @param scenarios the names that lessons may have
     * @throws InvalidScenarioException with every problem that was found
     */
    public static Syllabus read(Source source, List<String> scenarios)
            throws InvalidScenarioException {
        return new SyllabusReader().syllabus(source, scenarios);
    }

    /**
     * Reads an exercise alone.
     *
     * @throws InvalidScenarioException with every problem that was found
     */
    public static Exercise exercise(String text) throws InvalidScenarioException {
        SyllabusReader reader = new SyllabusReader();
        Tree tree = TreeParser.parse(new Source("exercise.yaml", text), reader.problems);
        Fields fields = tree == null
                ? null
                : Fields.of(tree, "an exercise", EXERCISE_KEYS, reader.problems);
        Exercise exercise = fields == null ? null : reader.exercise(fields);
        InvalidScenarioException.throwIfAny(reader.problems);
        return Objects.requireNonNull(exercise);
    }

    /** The text that {@link #exercise(String)} reads, without the solution. */
    public static String text(Exercise exercise) {
        Trees trees = new Trees(SourcePosition.option(""));
        return "task: " + TreeWriter.flow(trees.of(exercise.task()))
                + "\nchange: " + TreeWriter.flow(trees.of(exercise.change()))
                + "\ngoal: " + exercise.goal() + "\n";
    }

    private Syllabus syllabus(Source source, List<String> scenarios)
            throws InvalidScenarioException {
        Mapping tree = source.keys("a syllabus, which starts with course:", problems);
        Fields fields = Fields.checked(tree, KEYS, problems);
        InvalidScenarioException.throwIfAny(problems);
        String title = fields.require("course", "Consistency in {lessons}", text -> text, "");
        List<Lesson> lessons = new ArrayList<>();
        fields.need("lessons", "[{ scenario: monotonic-reads }]");
        fields.eachMap(
                "lessons",
                "a lesson",
                LESSON_KEYS,
                field -> lessons.add(lesson(field, source, scenarios)));
        List<Choice> choices = new ArrayList<>();
        fields.eachMap("choices", "a choice", CHOICE_KEYS, field -> choices.add(choice(field)));
        List<Challenge> challenges = new ArrayList<>();
        fields.eachMap("break-it", ChallengeReader.WHAT, ChallengeReader.KEYS, field -> {
            Challenge challenge = ChallengeReader.read(field);
            if (!challenge.scenario().isEmpty()) {
                problems.checkName(
                        field.placeOf("scenario"), "scenario", challenge.scenario(), scenarios);
            }
            challenges.add(challenge);
        });
        Syllabus syllabus =
                new Syllabus(title, lessons, challenges, levels(fields, scenarios), choices);
        InvalidScenarioException.throwIfAny(problems);
        return syllabus;
    }

    private Lesson lesson(Fields fields, Source source, List<String> scenarios) {
        String scenario = fields.require("scenario", "monotonic-reads", text -> text, "");
        if (!scenario.isEmpty()) {
            problems.checkName(fields.placeOf("scenario"), "scenario", scenario, scenarios);
        }
        List<Exercise> exercises = new ArrayList<>();
        fields.eachMap(
                "exercises", "an exercise", EXERCISE_KEYS, field -> exercises.add(exercise(field)));
        return new Lesson(
                scenario,
                fields.text("part"),
                fields.text("teaches"),
                fields.text("start"),
                exercises,
                questions(fields, scenario, scenarios),
                steps(fields, source));
    }

    private List<Question> questions(Fields lesson, String scenario, List<String> scenarios) {
        List<Question> questions = new ArrayList<>();
        lesson.eachMap("questions", "a question", QUESTION_KEYS, fields -> {
            String run = fields.read("run", String::strip, scenario);
            problems.checkName(fields.placeOf("run"), "scenario", run, scenarios);
            questions.add(new Question(
                    fields.requireText("ask", "What does R + W > N promise?"),
                    fields.requireText("answer", "That quorums overlap."),
                    run,
                    fields.text("variant")));
        });
        return questions;
    }

    private Exercise exercise(Fields fields) {
        String task = fields.requireText("task", "Make every read fresh.");
        return new Exercise(
                task,
                fields.text("hint"),
                fields.list("change", text -> text),
                goal(fields),
                changes(fields, "solution"));
    }

    static String goal(Fields fields) {
        Problems problems = fields.problems();
        Tree goal = fields.need("goal", "{ stale-reads: \"= 0\" }");
        if (goal != null && !(goal instanceof Mapping)) {
            problems.wrongKind(goal, "'goal'", "expectations such as { stale-reads: \"= 0\" }");
        } else {
            Catalogues known = Catalogues.standard();
            new ExpectReader(problems, known.checkers(), known.checkers(), false, known.measures())
                    .read(goal);
        }
        return goal == null ? "" : TreeWriter.flow(goal);
    }

    static List<String> changes(Fields fields, String key) {
        return fields.entries(key, "changes such as { cluster.settings.reads: lease }").stream()
                .map(entry -> entry.key() + "=" + TreeWriter.flow(entry.value()))
                .toList();
    }

    private static Choice choice(Fields fields) {
        return new Choice(
                fields.requireText("data", "Likes"),
                fields.requireText("need", "An old number harms no one."),
                fields.requireText("level", "eventual"));
    }

    /** {@code first: [..]}: the names by level. */
    private SortedMap<String, Level> levels(Fields top, List<String> scenarios) {
        SortedMap<String, Level> levels = new TreeMap<>();
        Fields fields = top.section("levels", Spelling.all(Level.values()));
        for (Entry entry : fields.mapping().entries()) {
            for (Word name : Fields.words(entry.value(), problems)) {
                problems.checkName(name.place(), "scenario", name.text(), scenarios);
                for (Level level : Level.values()) {
                    if (level.word().equals(entry.key())) {
                        levels.put(name.text(), level);
                    }
                }
            }
        }
        return levels;
    }

    private @Nullable Source steps(Fields lesson, Source syllabus) {
        String name = lesson.optional("steps", String::strip);
        try {
            return name == null ? null : LessonScript.find(syllabus, name);
        } catch (UnreadableFileException e) {
            lesson.refuse("steps", String.valueOf(e.getMessage()));
            return null;
        }
    }
}

package dev.anachron.teach.course;

import dev.anachron.codec.json.JsonObject;
import dev.anachron.engine.Simulation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.course.Exercise;
import dev.anachron.load.course.StartingPoint;
import dev.anachron.load.course.Syllabus;
import dev.anachron.load.course.Syllabus.Lesson;
import dev.anachron.load.course.SyllabusReader;
import dev.anachron.run.Embedded;
import dev.anachron.run.Runs;
import dev.anachron.text.Resources;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Loads the shipped syllabus, builds the pages for a lesson's exercises, and checks that those
 * exercises work.
 */
public final class Courses {
    private static final String FILE = "syllabus.yaml";

    /** The guide for courses names this path, so it must not change. */
    private static final String FOLDER = "/dev/anachron/run/course/";

    private Courses() {}

    /**
     * The syllabus for the catalogue.
     *
     * @param scenarios the names of its scenarios
     */
    public static Syllabus shipped(List<String> scenarios) throws InvalidScenarioException {
        return SyllabusReader.read(
                new Source(FILE, Resources.text(Courses.class, FOLDER + FILE)), scenarios);
    }

    /** The file of the page with a lesson's exercises. */
    public static String file(Lesson lesson) {
        return "exercises-" + lesson.scenario() + ".html";
    }

    /** A lesson, and the page on which its exercises are done. */
    public record Practice(Lesson lesson, Site.Part part) {}

    /** The page for a lesson's exercises, with the scenario with which they begin and an editor. */
    public static Practice practice(Lesson lesson, Source source, String version)
            throws InvalidScenarioException {
        return new Practice(lesson, editor(start(lesson, source), version, lesson, request -> {}));
    }

    /**
     * A page that opens with its scenario in an editor. {@code extend} adds to the JSON that the
     * page's script gets.
     */
    static Site.Part editor(
            Source start, String version, @Nullable Lesson lesson, Consumer<JsonObject> extend)
            throws InvalidScenarioException {
        Loaded loaded = ScenarioLoader.load(start, Overrides.NONE);
        long seed = loaded.scenario().seed();
        JsonObject request =
                Embedded.request(start, Overrides.NONE, start.name(), version, seed, true, lesson);
        extend.accept(request);
        String command = "anachron run " + start.name() + " --seed " + seed;
        return new Site.Part("", loaded, command, request.pretty());
    }

    private static Source start(Lesson lesson, Source source) throws InvalidScenarioException {
        return new Source(lesson.scenario() + ".yaml", StartingPoint.of(source, lesson.start()));
    }

    /**
     * Describes the first exercise that is solved from the start, or whose stored solution fails;
     * empty if there is none.
     */
    public static String flaw(Lesson lesson, Source source) throws InvalidScenarioException {
        Source start = start(lesson, source);
        for (Exercise exercise : lesson.exercises()) {
            String task = "the exercise '" + exercise.task() + "' ";
            if (attempt(exercise, start, List.of()).solved()) {
                return task + "is solved before anything is changed";
            }
            List<String> solution = exercise.solution();
            Solution solved = attempt(exercise, start, solution);
            if (!solution.isEmpty() && !solved.solved()) {
                return task + "is not solved by its solution: " + solved.missing();
            }
        }
        return "";
    }

    private static Solution attempt(Exercise exercise, Source start, List<String> changes)
            throws InvalidScenarioException {
        Runs.Simulator simulator = (setup, seed) -> Simulation.of(setup, seed).run();
        return Solution.of(exercise, start, start, changes, simulator);
    }
}

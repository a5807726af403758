package dev.anachron.teach.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.course.AllowedSetting;
import dev.anachron.load.course.Exercise;
import dev.anachron.load.course.StartingPoint;
import dev.anachron.load.course.Syllabus;
import dev.anachron.load.course.Syllabus.Lesson;
import dev.anachron.load.course.SyllabusReader;
import dev.anachron.scenario.Setup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tasks for the editor: each can be solved, and is not solved from the start. */
@Tag("long")
class ExercisesTest {
    private static final Library LIBRARY = new Library();

    static Stream<Arguments> exercises() throws Exception {
        Syllabus syllabus = OwnCourse.read();
        return syllabus.lessons().stream()
                .flatMap(lesson -> lesson.exercises().stream()
                        .map(exercise -> Arguments.of(
                                Named.of(lesson.scenario(), lesson),
                                Named.of(exercise.task(), exercise))));
    }

    @ParameterizedTest
    @MethodSource("exercises")
    void theStoredSolutionSolvesItAndTheUntouchedScenarioDoesNot(Lesson lesson, Exercise exercise)
            throws Exception {
        Source start = start(lesson.scenario(), lesson.start());
        Solution untouched = attempt(exercise, start, start, List.of());
        assertThat(untouched.solved()).as("%s", untouched).isFalse();
        assertThat(untouched.outside()).isEmpty();
        Solution solution = attempt(exercise, start, start, exercise.solution());
        assertThat(solution.solved()).as("%s", solution).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "linearizable: holds       | The run violates the promise ‘linearizable’",
                "election-safety: violated | The run does not violate the promise ‘election-safety’, but it must",
                "stale-reads: \"= 0\"        | stale-reads is \\d+, but must be 0",
                "staleness.max: \"< 2ms\"    | staleness.max is [\\d.]+ s, but must be less than 2ms",
            })
    void aMissedGoalIsASentence(String goal, String result) throws Exception {
        Exercise exercise = SyllabusReader.exercise("task: Do it.\ngoal: { " + goal + " }");
        Source start = start("dethroned-leader", "");
        Goal missed = attempt(exercise, start, start, List.of()).goals().get(0);
        assertThat(missed.result()).matches(result);
        assertThat(missed.meaning()).endsWith(".");
    }

    @Test
    void theSettingsBelowTheAllowedPathsAreListedWithTheirValues() throws Exception {
        Exercise exercise = SyllabusReader.exercise("""
                task: Do it.
                change: [cluster.settings.pre-vote, clients.c1]
                goal: { linearizable: holds }
                """);
        Setup setup = ScenarioLoader.load(start("dethroned-leader", ""), Overrides.NONE)
                .scenario()
                .variants()
                .get(0)
                .setup();
        assertThat(AllowedSetting.of(exercise, setup))
                .extracting(setting -> setting.path() + ": " + setting.values())
                .contains(
                        "cluster.settings.pre-vote: true, false",
                        "clients.c1.guarantee: none, monotonic-reads, read-your-writes, causal")
                .noneMatch(line -> line.contains("c2") || line.contains("heartbeat"));
    }

    @Test
    void aChangeOfWhatMustStayIsNoSolution() throws Exception {
        Exercise exercise = SyllabusReader.exercise("""
                task: Make reads fresh.
                change: cluster.settings
                goal: { stale-reads: "= 0" }
                """);
        Source start = start("dethroned-leader", "");
        String shorter = start.text().replace("for: 4s", "for: 10ms");
        assertThat(shorter).isNotEqualTo(start.text());
        Solution attempt = attempt(exercise, start, new Source("own.yaml", shorter), List.of());
        assertThat(attempt.goals()).allMatch(Goal::met);
        assertThat(attempt.outside()).containsExactly("faults.1.for: 4s → 10ms");
        assertThat(attempt.solved()).isFalse();
        assertThat(attempt(exercise, start, start, List.of("faults.1.for=10ms")).outside())
                .containsExactly("faults.1.for: 10ms");
    }

    /** The page sends an exercise to its engine as text, which says nothing of the solution. */
    @Test
    void itsTextIsTheSameExerciseWithoutTheSolution() throws Exception {
        Exercise exercise = SyllabusReader.exercise("""
                task: "Choose: fresh, or quick?"
                change: [cluster.settings, faults.1]
                goal: { stale-reads: "= 0", latency.read.p50: "< 2ms" }
                solution: { cluster.settings.reads: lease }
                """);
        String text = SyllabusReader.text(exercise);
        assertThat(text).doesNotContain("lease");
        assertThat(SyllabusReader.exercise(text))
                .isEqualTo(new Exercise(
                        exercise.task(), "", exercise.change(), exercise.goal(), List.of()));
    }

    private static Source start(String scenario, String variant) throws Exception {
        Source source = LIBRARY.find(scenario);
        return new Source("start.yaml", StartingPoint.of(source, variant));
    }

    private static Solution attempt(Exercise exercise, Source start, Source made, List<String> sets)
            throws InvalidScenarioException {
        return Solution.of(
                exercise,
                start,
                made,
                sets,
                (setup, seed) -> Simulation.of(setup, seed).run());
    }

    @ParameterizedTest
    @ValueSource(strings = {"5s..6s", "3s..4s"})
    void aClusterThatDoesNotServeIsNoSolution(String timeout) throws Exception {
        Exercise exercise = SyllabusReader.exercise("""
                task: c1 must never be told an old value.
                change: cluster.settings
                goal: { stale-reads: "= 0", linearizable: holds }
                """);
        Source start = start("dethroned-leader", "");

        Solution attempt = attempt(
                exercise, start, start, List.of("cluster.settings.election-timeout=" + timeout));

        assertThat(attempt.solved()).isFalse();
        assertThat(attempt.missing()).contains("succeeds before the first fault");
    }

    @Test
    void theExerciseOfTheGuideNeedsABackupThatConfirms() throws Exception {
        String[] blocks =
                Files.readString(Path.of("../docs/guide/lesson.md")).split("```(yaml)?", -1);
        Syllabus week = SyllabusReader.read(
                new Source("week.yaml", blocks[7].replace("steps: steps.yaml", "")),
                List.of("failover"));
        ChallengePage page = ChallengePage.all(
                        week, Map.of("failover", new Source("failover.yaml", blocks[1])))
                .get(0)
                .withCounterattacks();

        assertThat(page.flaw()).isEmpty();
        assertThat(page.unbeaten().lines().skip(1))
                .isNotEmpty()
                .allMatch(choice -> choice.contains("semi-sync"));
    }

    @Test
    void aLessonWithUnorderedValuesGetsANotice() throws Exception {
        assertThat(ScenarioLoader.load(new Source("board.yaml", """
    duration: 1s
    cluster: { protocol: quorum, nodes: 3 }
    clients: [{ name: desk, workload: register }, { name: screen, workload: register }]
    questions: [{ ask: "Is it new?", answer: Yes, reason: Quorums overlap. }]
    """, true), Overrides.NONE)
                        .notices())
                .anyMatch(one -> one.contains("values: counted"));
    }
}

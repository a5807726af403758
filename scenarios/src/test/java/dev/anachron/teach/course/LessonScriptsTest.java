package dev.anachron.teach.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.library.Library;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Source;
import dev.anachron.load.course.LessonScript;
import dev.anachron.load.course.LessonScript.LessonStep;
import dev.anachron.report.Judged;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.trace.TraceEvent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The words of the lessons, and the statements that neither a picture nor an expectation proves.
 */
class LessonScriptsTest {
    private static final Map<String, LessonScript> LESSONS = new LinkedHashMap<>();

    @BeforeAll
    static void read() throws Exception {
        for (var lesson : Courses.shipped(new Library().names()).lessons()) {
            LESSONS.put(
                    lesson.scenario(), LessonScript.read(Objects.requireNonNull(lesson.steps())));
        }
    }

    private static List<Judged> judged(LessonScript lesson) {
        return Judgement.check(Runs.simulate(lesson.scenario(), Simulation::run, Progress.NONE));
    }

    @Test
    void noExpectationIsVacuous() {
        LESSONS.forEach((name, lesson) -> assertThat(judged(lesson))
                .as(name)
                .allMatch(run -> new Vacuity(run).untested().isEmpty()));
    }

    /** These few steps could not violate the promise, so an expectation would be vacuous. */
    @ParameterizedTest
    @CsvSource({
        "comment-thread, any-order, read-your-writes",
        "one-then-zero, back, sequential",
        "one-then-zero, crossed, causal",
        "one-then-zero, one-reader, convergence"
    })
    void aWeakerPromiseAllowsTheRun(String lesson, String variant, String promise) {
        assertThat(judged(Objects.requireNonNull(LESSONS.get(lesson))))
                .filteredOn(run -> run.variant().name().equals(variant))
                .extracting(run -> run.verdict(promise).status())
                .containsExactly(Verdict.Status.VALID);
    }

    @Test
    void noTermAppearsBeforeItsLesson() {
        StringBuilder earlier = new StringBuilder();
        for (LessonScript lesson : LESSONS.values()) {
            lesson.steps().stream()
                    .map(LessonStep::term)
                    .filter(term -> !term.isEmpty())
                    .map(term -> term.replaceAll("^The | consistency$", "")
                            .replace("bility", "b(le|ility)"))
                    .forEach(term ->
                            assertThat(earlier).doesNotContainPattern("(?i)\\b" + term + "s?\\b"));
            lesson.steps()
                    .forEach(step -> earlier.append(List.of(
                            step.term(), step.ask(), step.choices(), step.say(), step.ladder())));
        }
        assertThat(earlier).doesNotContain("Paxos", "disk");
    }

    @Test
    void noConstantAnswerScoresSixtyPercent() {
        List<LessonStep> asked = LESSONS.values().stream()
                .flatMap(one -> one.steps().stream())
                .filter(step -> !step.ask().isEmpty())
                .toList();
        List<LessonStep> yesOrNo =
                asked.stream().filter(step -> step.choices().contains("Yes")).toList();
        for (List<LessonStep> steps : List.of(asked, yesOrNo)) {
            for (int place : List.of(0, 1, 2)) {
                assertThat(100
                                * steps.stream()
                                        .filter(step -> step.choices().indexOf(step.answer())
                                                == Math.min(
                                                        place, step.choices().size() - 1))
                                        .count())
                        .isLessThan(60L * steps.size());
            }
        }
    }

    private static Run run(LessonScript lesson) {
        return Simulation.run(
                lesson.scenario().variants().get(0).setup(), lesson.scenario().seed());
    }

    @Test
    void thePointsAreALinearization() {
        LessonScript lesson = Objects.requireNonNull(LESSONS.get("one-then-zero"));
        Map<Long, String> order = new TreeMap<>();
        for (Operation one : run(lesson).history().operations()) {
            long point = lesson.steps().get(1).pointsNanos().get(one.id());
            assertThat(point).isBetween(one.invokedNanos(), one.returnedNanos());
            order.put(point, one.isRead() ? one.value().text() : one.command().text());
        }
        assertThat(order.values()).containsExactly("write x=1", "1", "write x=2", "2");
    }

    @Test
    void theLeaderGoesBackUntilTheLogsMatch() {
        List<String> named = new ArrayList<>();
        for (TraceEvent event : run(Objects.requireNonNull(LESSONS.get("raft-log-figure")))
                .trace()
                .events()) {
            if (event instanceof TraceEvent.Delivered got
                    && got.to().name().equals("n1")
                    && got.atNanos() > 3_000_000_000L
                    && got.message().text().startsWith("AppendEntries")) {
                named.add(got.message().text().replaceAll(".*?(\\d@\\d).*", "$1") + " at "
                        + got.atNanos() / 1_000_000);
            }
        }
        assertThat(named).startsWith("4@2 at 3031", "3@2 at 3051", "0@0 at 3071", "5@3 at 3231");
    }

    @Test
    void theStepsOfTheGuideNameTheFileOfTheirScenario(@TempDir Path folder) throws Exception {
        String[] blocks =
                Files.readString(Path.of("../docs/guide/lesson.md")).split("```(yaml)?", -1);
        Source steps = Source.read(
                Files.writeString(folder.resolve("steps.yaml"), blocks[3]).toString(), "steps");
        assertThatThrownBy(() -> LessonScript.read(steps))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining("failover.yaml");
        Files.writeString(folder.resolve("failover.yaml"), blocks[1]);
        assertThat(LessonScript.read(steps).scenario().name()).isEqualTo("failover");
    }
}

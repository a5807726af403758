package dev.anachron.teach.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.base.SimTime;
import dev.anachron.library.Library;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.course.LessonScript;
import dev.anachron.load.course.Syllabus;
import dev.anachron.load.course.SyllabusReader;
import dev.anachron.teach.course.ChallengePage;
import dev.anachron.teach.course.Courses;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A lecturer's exercise on R and W. */
@Tag("long")
class QuorumExerciseTest {
    private static final String CASES = "src/test/resources/dev/anachron/pages/";
    private static final String ONE_NODE_EACH =
            "faults: []\n      clients: [{ name: bob, sees: [n3] }, { name: ann, sees: [n1] }]";

    @ParameterizedTest
    @CsvSource({
        "3, none, false",
        "3, blocking, false",
        "5, none, false",
        "5, blocking, false",
        "5, none, true"
    })
    @Sample.OneRowIn(5)
    void onlyOverlappingQuorumsAreAccepted(int nodes, String repair, boolean oneNodeEach)
            throws Exception {
        String sizes = IntStream.rangeClosed(2, nodes).boxed().toList().toString();
        Source written = Source.read(CASES + "quorum-course.yaml", "a syllabus");
        String text = written.text()
                .replace("[2, 3]", sizes)
                .replace("[2]", sizes)
                .replace("read-repair: none", "read-repair: " + repair)
                .replace("cluster.settings.read-repair: [blocking]", "")
                .replace("faults: []", oneNodeEach ? ONE_NODE_EACH : "faults: []")
                .replace("duration: 20s", "duration: 8s\n      cluster.nodes: " + nodes)
                .replace("[n1, n2]", nodes == 3 ? "[n1, n2]" : "[n1, n2, n4, n5]");
        ChallengePage page = ChallengePage.all(
                        SyllabusReader.read(
                                new Source(written.name(), text, true), List.of("repair")),
                        Map.of("repair", new Library().find(CASES + "repair.yaml")))
                .get(0)
                .withCounterattacks();
        assertThat(page.refusal()).isEmpty();
        ChallengeJudge judge = new ChallengeJudge(
                page.challenge(), page.start(), page.challenge().solution(), events -> {});
        for (List<String> choice : page.challenge().combinations()) {
            int reads = size(choice, "read");
            int writes = size(choice, "write");
            assertThat(page.challenge().isBeaten(choice))
                    .as("%s", choice)
                    .isEqualTo(reads + writes <= nodes);
            assertThat(page.unbeaten()
                            .lines()
                            .map(String::strip)
                            .anyMatch(String.join(", ", choice)::equals))
                    .isEqualTo(reads + writes > nodes);
            if (reads == writes && reads == nodes / 2 + 1) {
                assertThat(judge.defence(choice, SimTime.seconds(4)))
                        .isEqualTo(ChallengeJudge.Result.SOLVED);
            }
        }
    }

    @Test
    void theAuthorLearnsThatThePageRefusesTheSolution() throws Exception {
        Source mixed = new Library().find(CASES + "mixed.yaml");
        Syllabus course = SyllabusReader.read(
                Source.read(CASES + "mixed-course.yaml", "a syllabus"), List.of("mixed"));
        ChallengePage page = ChallengePage.all(course, Map.of("mixed", mixed)).get(0);

        assertThat(page.refusal()).isEmpty();
        assertThat(page.withCounterattacks().refusal().orElseThrow())
                .contains("will refuse your solution");
    }

    @Test
    void theLevelOfAnIdleClientMattersInAnExercise() throws Exception {
        Source mixed = new Library().find(CASES + "mixed.yaml");
        Loaded loaded = ScenarioLoader.load(mixed, Overrides.NONE);

        assertThat(loaded.notices()).anyMatch(one -> one.contains("'consistency' has no effect"));
        assertThat(ChallengePage.notices(mixed, loaded)).isEmpty();
    }

    private static int size(List<String> choice, String kind) {
        return choice.stream()
                .filter(one -> one.contains(kind + "-quorum"))
                .mapToInt(one -> Integer.parseInt(one.replaceFirst(".*=", "")))
                .findFirst()
                .orElse(1);
    }

    @Test
    void namesThatMatchNoMessageAreReported() throws Exception {
        assertThat(LessonScript.read(Source.read(CASES + "steps.yaml", "steps")).notices())
                .hasSize(2)
                .first()
                .asString()
                .contains("'Write'", "Put", "Get");
        for (Syllabus.Lesson lesson : Courses.shipped(new Library().names()).lessons()) {
            if (lesson.steps() != null) {
                assertThat(LessonScript.read(lesson.steps()).notices()).isEmpty();
            }
        }
    }
}

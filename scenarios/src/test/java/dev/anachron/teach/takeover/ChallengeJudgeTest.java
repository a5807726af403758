package dev.anachron.teach.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.library.Library;
import dev.anachron.load.Source;
import dev.anachron.load.course.Challenge;
import dev.anachron.load.course.ChallengeReader;
import dev.anachron.load.course.Syllabus;
import dev.anachron.load.course.SyllabusReader;
import dev.anachron.teach.course.ChallengePage;
import dev.anachron.teach.course.Courses;
import dev.anachron.teach.course.OwnCourse;
import dev.anachron.teach.takeover.ChallengeJudge.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The "Break it" exercises of the course. */
class ChallengeJudgeTest {
    private static final long END = SimTime.seconds(8);

    @ParameterizedTest
    @CsvSource({
        "dethroned-leader,    cluster.settings.reads=read-index,         SOLVED",
        "dethroned-leader,    cluster.settings.reads=lease,              SOLVED",
        "dethroned-leader,    cluster.settings.tell-commit=true,         STILL_BROKEN",
        "dethroned-leader,    cluster.settings.election-timeout=5s..6s,  NOT_SERVING",
        "dethroned-leader,    duration=2s,                               NOT_ALLOWED",
        "monotonic-reads,     clients.c2.guarantee=monotonic-reads,      SOLVED",
        "monotonic-reads,     clients.c2.guarantee=read-your-writes,     STILL_BROKEN",
        "dethroned-leader,    faults=[],                                 NOT_ALLOWED",
        "read-your-writes,    clients.ann.routing=sticky,                STILL_BROKEN",
        "consistency-levels,  clients.bob.consistency=session clients.bob.routing=sticky, STILL_BROKEN",
        "async-failover,      cluster.settings.replication=semi-sync,    SOLVED",
        "gc-pause-lock,       cluster.settings.fencing=token,            STILL_BROKEN",
        "gc-pause-lock,       cluster.settings.fencing=token cluster.settings.register=true, SOLVED",
        "gc-pause-lock,       cluster.settings.lease=1m,                 NOT_SERVING",
        "blocked-coordinator, cluster.settings.decisions=replicated,     SOLVED",
        "blocked-coordinator, cluster.settings.lock-timeout=100ms,       STILL_BROKEN",
    })
    void aSettingMustWithstandTheActionsAndStillServe(
            String scenario, String settings, Result result) throws Exception {
        ChallengePage page = page(scenario);

        assertThat(judge(page, page.challenge().solution())
                        .defence(List.of(settings.split(" ")), END))
                .isEqualTo(result);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dethroned-leader",
                "monotonic-reads",
                "async-failover",
                "gc-pause-lock",
                "blocked-coordinator"
            })
    void itsSolutionReachesTheGoalAndNoSooner(String scenario) throws Exception {
        ChallengePage page = page(scenario);

        assertThat(page.flaw()).isEmpty();
        assertThat(judge(page, page.challenge().solution()).attack(SimTime.SECOND))
                .isEqualTo(Result.NOT_REACHED);
        assertThat(page.part("test").request()).doesNotContain("solution");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{ at: 400ms, for: 3s, crash: rome }                       | UNAVOIDABLE",
                "{ at: 47ms, for: 3s, pause: bern }                        | NOT_ALLOWED",
                "{ at: 47ms, for: 3s, crash: bern }; { at: 5s, crash: oslo } | NOT_ALLOWED",
                "{ at: 20ms, for: 3s, crash: bern }                        | NOT_REACHED",
            })
    void otherHarmDoesNotCount(String faults, Result result) throws Exception {
        List<String> actions =
                Stream.of(faults.split("; ")).map(line -> "faults.+=" + line).toList();

        assertThat(judge(page("blocked-coordinator"), actions).attack(END)).isEqualTo(result);
    }

    @Test
    void anInterceptionTakesTheMessageThatASettingSendsInstead() throws Exception {
        String folder = "src/test/resources/course/";
        ChallengePage page = ChallengePage.all(
                        SyllabusReader.read(
                                Source.read(folder + "lose-the-repair.yaml", "a syllabus"),
                                List.of("late-repair")),
                        Map.of(
                                "late-repair",
                                Source.read(folder + "late-repair.yaml", "a scenario")))
                .get(0);
        List<String> solution = page.challenge().solution();
        List<String> blocking = List.of("cluster.settings.read-repair=blocking");

        assertThat(page.flaw()).isEmpty();
        assertThat(judge(page, solution).attack(END)).isEqualTo(Result.REACHED);
        assertThat(judge(page, solution).defence(blocking, END)).isEqualTo(Result.SOLVED);
    }

    @Test
    void theBuiltInCourseHasOneKindOfExerciseWithWordsAndALesson() throws Exception {
        Syllabus course = Courses.shipped(new Library().names());
        assertThat(course.lessons()).allMatch(one -> one.exercises().isEmpty());
        for (Challenge one : course.challenges()) {
            assertThat(course.lessons())
                    .anyMatch(lesson -> lesson.scenario().equals(one.scenario()));
            List<String> shown = new ArrayList<>(List.of("goal"));
            for (SettingChoice choice :
                    SettingChoice.of(TakenOver.of(page(one.scenario()).start(), List.of()), one)) {
                shown.addAll(List.of(choice.path(), choice.value()));
                shown.addAll(choice.values());
            }
            shown.removeIf(name -> name.matches("\\d"));
            assertThat(one.words().keySet()).containsAll(shown);
        }
    }

    private static ChallengeJudge judge(ChallengePage page, List<String> actions) throws Exception {
        return new ChallengeJudge(
                ChallengeReader.read(ChallengeReader.text(page.challenge())),
                page.start(),
                actions,
                events -> {});
    }

    private static ChallengePage page(String scenario) throws Exception {
        Library library = new Library();
        Source source = library.find(scenario);
        return ChallengePage.all(
                        scenario.equals("blocked-coordinator")
                                ? OwnCourse.read()
                                : Courses.shipped(library.names()),
                        Map.of(scenario, source))
                .get(0);
    }
}

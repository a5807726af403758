package dev.anachron.teach.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.base.SimTime;
import dev.anachron.library.Library;
import dev.anachron.load.course.Challenge;
import dev.anachron.load.course.ChallengeReader;
import dev.anachron.teach.course.ChallengePage;
import dev.anachron.teach.course.Courses;
import dev.anachron.teach.takeover.ChallengeJudge.Result;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each exercise accepts exactly the settings that the textbooks give. */
@Tag("long")
class AttackSearchTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                // Ongaro's dissertation, section 6.4
                "dethroned-leader; reads=(read-index|lease|log)",
                // Terry and others, 1994, section 3.2
                "monotonic-reads; c2.guarantee=monotonic-reads",
                // Kleppmann, 2017, chapter 5; 'sync' is safe, but does not go on serving
                "async-failover; replication=(semi-)?sync",
                // Kleppmann, 2017, chapter 8; the storage must know the new token before the late
                // write comes
                "gc-pause-lock; fencing=token.*register=true",
                // Terry and others, 1994, section 3.1
                "read-your-writes; guarantee=read-your-writes",
                // A session sets no bound on the age of others' writes
                "consistency-levels; consistency=bounded",
                // R + W > N
                "quorum-overlap; read-quorum=3",
                // Any skew can reverse two writes
                "lww-clock-skew; order=read-first",
                // The first of two concurrent writers wins
                "lost-update; isolation="
            })
    @Sample.OneRowIn(3)
    void everyOtherChoiceIsBeatenOrStopsServing(String scenario, String remedy) throws Exception {
        Library library = new Library();
        ChallengePage page = ChallengePage.all(
                        Courses.shipped(library.names()), Map.of(scenario, library.find(scenario)))
                .get(0)
                .withCounterattacks();
        Challenge sent = ChallengeReader.read(ChallengeReader.text(page.challenge()));
        ChallengeJudge judge =
                new ChallengeJudge(sent, page.start(), page.challenge().solution(), events -> {});
        for (List<String> settings : sent.combinations()) {
            boolean right = Pattern.compile(remedy).matcher(settings.toString()).find();
            if (right || !sent.isBeaten(settings)) {
                assertThat(judge.defence(settings, SimTime.seconds(8)))
                        .as("%s", settings)
                        .isIn(right ? Result.SOLVED : Result.NOT_SERVING, Result.NOT_SERVING);
            }
        }
        assertThat(page.flaw()).isEmpty();
    }
}

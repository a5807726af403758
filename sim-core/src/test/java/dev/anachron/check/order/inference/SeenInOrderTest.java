package dev.anachron.check.order.inference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.TraceText;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.sequential.Sequential;
import dev.anachron.history.History;
import org.junit.jupiter.api.Test;

/**
 * Whether the store's order of writes proves sequential consistency. Versions are written as
 * index@term.
 */
class SeenInOrderTest {
    private static final String LOG = "10 n1 apply 1@1 write x=1";

    private static Dossier run(String history) {
        return new Dossier(HistoryText.parse(history), TraceText.parse(LOG));
    }

    private static void holds(String history) {
        assertThat(SeenInOrder.by(run(history))).isTrue();
        assertThat(new Sequential().judge(run(history)).status()).isEqualTo(Status.VALID);
    }

    /** Another order may still be found. */
    private static void isNoProof(String history) {
        assertThat(SeenInOrder.by(run(history))).isFalse();
    }

    @Test
    void whoeverGoesForwardMayBeFarBehind() {
        holds("""
                c1 write x=1 [0,10] v1@1
                c1 write x=2 [20,30] v2@1
                c2 read x → nil [40,50]
                c2 read x → 1 [60,70] v1@1
                c2 read x → 2 [80,90] v2@1
                """);
    }

    @Test
    void nobodyGoesBack() {
        isNoProof("""
                c1 write x=1 [0,10] v1@1
                c1 write x=2 [20,30] v2@1
                c2 read x → 2 [40,50] v2@1
                c2 read x → 1 [60,70] v1@1
                """);
        isNoProof("""
                c1 write x=1 [0,10] v1@1
                c1 read x → nil [20,30]
                """);
    }

    /** c2 knows of y=1, which came after x=2, and then reads what x was before. */
    @Test
    void oneRegisterTellsHowFarAClientIsForAllOthers() {
        isNoProof("""
                c1 write x=1 [0,10] v1@1
                c1 write x=2 [20,30] v2@1
                c1 write y=1 [40,50] v3@1
                c2 read y → 1 [60,70] v3@1
                c2 read x → 1 [80,90] v1@1
                """);
        holds("""
                c1 write x=1 [0,10] v1@1
                c1 write y=1 [20,30] v2@1
                c1 write x=2 [40,50] v3@1
                c2 read y → 1 [60,70] v2@1
                c2 read x → 1 [80,90] v1@1
                """);
    }

    @Test
    void logsThatHaveGoneApartAreNoOrder() {
        isNoProof("""
                c1 write x=1 [0,10] v1@1
                c2 write x=2 [20,30] v2@2
                c1 write x=3 [40,50] v3@1
                """);
        isNoProof("""
                c1 write x=1 [0,10] v1@1
                c2 write x=2 [20,30] v1@2
                """);
    }

    @Test
    void whatIsReadMustBeWhatWasWrittenThere() {
        isNoProof("""
                c1 write x=1 [0,10] v1@1
                c2 read x → 7 [20,30] v1@1
                """);
        isNoProof("""
                c1 write x=1 [0,10] fail
                c2 read x → 1 [20,30] v1@1
                """);
    }

    @Test
    void aWriteWithoutAnAnswerTakesEffectOnceAndMayBeLate() {
        holds("""
                c1 write x=1 [0,10] info
                c1 read x → nil [20,30]
                c2 read x → 1 [40,50] v1@1
                """);
        isNoProof("""
                c1 write x=1 [0,10] info
                c2 read x → 1 [20,30] v1@1
                c2 write x=2 [40,50] v2@1
                c2 read x → 1 [60,70] v3@1
                """);
        isNoProof("""
                c2 read x → 1 [0,50] v1@1
                c1 write x=2 [5,10] v2@1
                c1 write x=1 [20,30] info
                """);
    }

    /** Each object is in order by itself, but each client misses the other's write. */
    @Test
    void aCycleThroughTwoObjectsIsNoOrder() {
        isNoProof("""
                c1 write x=1 [0,10] v1@1
                c2 write y=1 [0,10] v2@1
                c1 read y → nil [20,30]
                c2 read x → nil [20,30]
                """);
    }

    /** Timestamps of different objects need not follow a client's order. */
    @Test
    void aStoreWithoutALeaderOrdersEachObjectByItself() {
        assertThat(SeenInOrder.by(leaderless("""
                c1 write x=1 [0,10] v90@1
                c1 write y=1 [20,30] v30@2
                c2 read y → nil [40,50]
                c2 read x → 1 [60,70] v90@1
                """))).isTrue();
        assertThat(SeenInOrder.by(leaderless("""
                c1 write x=1 [0,10] v90@1
                c1 write x=2 [20,30] v30@2
                """))).isFalse();
    }

    private static Dossier leaderless(String history) {
        return Dossier.of(new History(
                HistoryText.parse(history).operations(),
                new History.Circumstances(true, Long.MIN_VALUE)));
    }

    @Test
    void onlyRegistersAreJudged() {
        isNoProof("c1 add x=1 [0,10] v1@1");
    }

    @Test
    void aConditionMustFindWhatItsAnswerSays() {
        isNoProof("c1 cas x=1/2 → false [0,10] v1@1");
        isNoProof("""
                c1 write x=1 [0,10] v1@1
                c2 cas x=1/2 → false [20,30] v1@1
                """);
        isNoProof("""
                c1 write x=1 [0,10] v1@1
                c1 cas x=1/2 → true [20,30] v2@1
                c2 cas x=1/3 → true [20,30] v3@1
                """);
    }

    /** Only later conditions show that the first three unanswered changes took effect. */
    @Test
    void unansweredChangesFillTheGapsBetweenVersions() {
        holds("""
                c2 write x=1 [0,10] info
                c3 cas x=1/2 [0,10] info
                c4 delete x [0,10] info
                c5 cas x=7/8 [0,10] info
                c1 cas x=2/3 → true [20,30] v3@1
                c1 cas x=3/4 → false [40,50] v4@1
                """);
    }
}

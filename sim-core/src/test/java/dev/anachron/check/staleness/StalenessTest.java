package dev.anachron.check.staleness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.HistoryText;
import dev.anachron.check.TraceText;
import dev.anachron.trace.Trace;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StalenessTest {
    /** n1 applies each entry first, n2 ten milliseconds later. */
    private static final Trace THREE_WRITES = TraceText.parse("""
            10 n1 apply 1@1 write x=1
            20 n2 apply 1@1 write x=1
            30 n1 apply 2@1 write y=9
            50 n1 apply 3@1 write x=2
            60 n2 apply 3@1 write x=2
            65 n1 apply 4@1 noop
            70 n1 reapply 5@1 write x=2
            80 n1 apply 6@1 cas x=7/8
            90 n1 apply 7@2 write x=3
            """);

    @ParameterizedTest(name = "{0} misses {2}")
    @CsvSource(delimiter = '|', textBlock = """
        c1 read x → nil [10,11]      |  0 | 0
        c1 read x → nil [11,12]      |  1 | 1
        c1 read x → 1 [49,99] v1@1   |  0 | 0
        c1 read x → 1 [50,99] v1@1   |  0 | 0
        c1 read x → 1 [51,99] v1@1   |  1 | 1
        c1 read x → 1 [90,99] v1@1   | 40 | 1
        c1 read x → 1 [95,99] v1@1   | 45 | 2
        c1 read x → 2 [95,99] v3@1   |  5 | 1
        c1 read x → 3 [80,99] v7@2   |  0 | 0
        c1 read y → 9 [99,99] v2@1   |  0 | 0
        c1 read z → nil [99,99]      |  0 | 0
        """)
    void countsWhatWasCommittedBeforeTheReadBegan(String read, long staleMillis, int missed) {
        List<ReadStaleness> all = Staleness.of(new Dossier(HistoryText.parse(read), THREE_WRITES));
        assertThat(all).hasSize(1);
        assertThat(all.get(0).staleNanos()).isEqualTo(SimTime.millis(staleMillis));
        assertThat(all.get(0).missedWrites()).isEqualTo(missed);
        assertThat(all.get(0).stale()).isEqualTo(missed > 0);
    }

    /**
     * n1 starts again from an old copy of its disk and uses the versions 2@1 and 3@1 for other
     * writes.
     */
    @ParameterizedTest(name = "{0} misses {1}")
    @CsvSource(delimiter = '|', textBlock = """
        c1 read x → 2 [35,36] v2@1  | 1
        c1 read x → 1 [41,42] v1@1  | 2
        c1 read x → 7 [51,52] v2@1  | 0
        c1 read x → 8 [61,62] v3@1  | 0
        c1 read x → 7 [61,62] v2@1  | 1
        """)
    void afterALossTheVersionsBelongToOtherWrites(String read, int missed) {
        Trace restored = TraceText.parse("""
                10 n1 apply 1@1 write x=1
                20 n1 apply 2@1 write x=2
                30 n1 apply 3@1 write x=3
                50 n1 apply 2@1 write x=7
                60 n1 apply 3@1 write x=8
                """);
        assertThat(Staleness.of(new Dossier(HistoryText.parse(read), restored))
                        .get(0)
                        .missedWrites())
                .isEqualTo(missed);
    }

    @Test
    void ofTwoLogsThatHaveDivergedTheLaterWriteIsTheNewerOne() {
        Trace fork = TraceText.parse("10 n1 apply 34@1 write x=1\n20 n2 apply 21@6 write x=2");
        assertThat(Staleness.of(
                        new Dossier(HistoryText.parse("c1 read x → 1 [25,31] v34@1"), fork)))
                .singleElement()
                .matches(
                        read -> read.missedWrites() == 1 && read.staleNanos() == SimTime.millis(5));
        Trace split = TraceText.parse("10 n2 apply 50@2 write x=1\n20 n1 apply 34@1 write x=2");
        assertThat(Staleness.of(
                        new Dossier(HistoryText.parse("c1 read x → 2 [25,31] v34@1"), split)))
                .singleElement()
                .matches(read -> !read.stale());
        assertThat(Staleness.of(
                        new Dossier(HistoryText.parse("c1 read x → 2 [30,31] v21@6"), fork)))
                .singleElement()
                .matches(read -> !read.stale());
        assertThat(Staleness.of(new Dossier(HistoryText.parse("c1 read x → nil [30,31]"), fork)))
                .singleElement()
                .matches(read -> read.missedWrites() == 2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            c1 write x=1 [5,12] v2@2 | 0
            c1 write x=1 [5,12] info | 0
            c1 write x=1 [5,50] v1@1 | 1
            """)
    void aDeposedLeadersWriteIsMissedOnlyIfItsClientGotThatAnswer(String write, int missed) {
        Trace late = TraceText.parse("""
                10 n2 apply 2@2 write x=1
                20 n2 apply 3@2 write x=2
                30 n1 apply 1@1 write x=1
                """);
        String history = write + "\nc2 write x=2 [15,22] v3@2\nc2 read x → 2 [40,41] v3@2";
        assertThat(Staleness.of(new Dossier(HistoryText.parse(history), late)))
                .extracting(ReadStaleness::missedWrites)
                .containsExactly(missed);
    }

    @Test
    void aWriteThatWasAcknowledgedAndLostIsMissed() {
        String history = """
                c1 write x=1 [5,12] v1@1
                c1 write x=7 [20,25] v3@1
                c1 cas x=8/9 → false [26,27] v4@1
                c1 read x → 1 [24,28] v1@1
                c1 read x → 1 [40,41] v1@1
                """;
        Trace trace = TraceText.parse("10 n1 apply 1@1 write x=1\n30 n1 apply 2@2 write y=9");
        List<ReadStaleness> reads = Staleness.of(new Dossier(HistoryText.parse(history), trace));
        assertThat(reads).extracting(ReadStaleness::missedWrites).containsExactly(0, 1);
        assertThat(reads.get(1).staleNanos()).isEqualTo(SimTime.millis(15));
    }

    @Test
    void knowsNothingOfReadsThatFailedOrWhoseVersionIsUnknown() {
        assertThat(Staleness.of(new Dossier(
                        HistoryText.parse("c1 read x → 1 [20,30]\nc1 read x [20,30] info"),
                        THREE_WRITES)))
                .isEmpty();
    }

    @Test
    void isExactEvenWhenReplicasApplyOutOfOrder() {
        Trace broken = TraceText.parse(
                "10 n1 apply 3@1 write x=3\n20 n2 apply 2@1 write x=2\n30 n2 apply 1@1 write x=1");
        ReadStaleness read = Staleness.of(
                        new Dossier(HistoryText.parse("c1 read x → 1 [25,30] v1@1"), broken))
                .get(0);
        assertThat(read.missedWrites()).isEqualTo(2);
        assertThat(read.staleNanos()).isEqualTo(SimTime.millis(15));
    }
}

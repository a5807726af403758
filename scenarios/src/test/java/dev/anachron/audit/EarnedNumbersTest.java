package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.measure.Outage;
import dev.anachron.check.measure.Outages;
import dev.anachron.cli.Ran;
import dev.anachron.picture.view.chart.staleness.StalenessChart;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs whose numbers looked better than what their clients saw. */
@Tag("long")
class EarnedNumbersTest {
    private static final String OWN = "src/test/resources/dev/anachron/audit/";

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}, {1}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
            stale-cart               | base            | stale-reads     | 1     | 1
            stale-cart               | base            | staleness.max   | 5990  | 6000
            like-counter             | quorum          | stale-reads     | 47    | 47
            idle-clients             | base            | availability    | 0.44  | 0.5
            idle-clients             | patient         | availability    | 0.44  | 0.5
            outage-too-short         | base            | unavailable-for | 50000 | 50000
            outage-too-short         | base            | availability    | 0.019 | 0.02
            outage-too-short         | one-alive       | unavailable-for | 1000  | 1000
            outage-too-short         | workload        | unavailable-for | 50000 | 50000
            outage-too-long          | base            | unavailable-for | 2000  | 2300
            outage-too-long          | answered-before | unavailable-for | 2000  | 2300
            primary-forgets          | base            | lost-writes     | 1     | 1
            primary-forgets          | alone           | lost-writes     | 1     | 1
            counter-with-lost-update | base            | stale-reads     | 25    | 25
            text-with-lost-word      | base            | stale-reads     | 13    | 13
            lists-after-power-cut    | base            | stale-reads     | 13    | 13
            register-with-deletions  | base            | stale-reads     | 2     | 2
            learner-left-behind      | base            | staleness.max   | 10049 | 10050
            text-only-on-replicas    | base            | lost-writes     | 14    | 14
            failures-in-a-row        | base            | unavailable-for | 2200  | 2220
            failures-in-a-row        | base            | stale-reads     | 7     | 7
            refused-then-waiting     | base            | unavailable-for | 2290  | 2320
            ring-at-once             | base            | lost-writes     | 0     | 0
            """)
    void theNumberIsRight(
            String scenario, String variant, String measure, double least, double most)
            throws Exception {
        assertThat(RightAnswersTest.judged(scenario, variant).measure(measure))
                .isBetween(least, most);
    }

    @Test
    void theChartShowsTheStaleCart() throws Exception {
        assertThat(new StalenessChart()
                        .draw(RightAnswersTest.judged("stale-cart", "base"))
                        .heading()
                        .title())
                .startsWith("1 of 1 reads were stale");
    }

    @Test
    void aVerdictSaysThatOnlyAnUnusedCopyHasAWrite() throws Exception {
        assertThat(RightAnswersTest.judged("stale-cart", "base")
                        .verdict("durability")
                        .reason())
                .endsWith("It survives only on n1.");
    }

    @Test
    void aResultSaysThatOnlyReadsSucceeded() throws Exception {
        Ran ran = Ran.of("run", OWN + "only-reads.yaml", "--no-report", "--out", folder.toString());

        assertThat(ran.unwrapped()).contains("longest outage > 8 s (writes of app)");

        assertThat(folder.resolve("result.json")).content().contains("readOnly");
        assertThat(Outages.all(RightAnswersTest.judged("idle-clients", "base").dossier()))
                .noneMatch(one -> one.kind() == Outage.Kind.WRITES);
    }

    @Test
    void noLossIsNoNewsWithoutAWrite() {
        Ran ran = Ran.of(
                "run",
                OWN + "outage-too-long.yaml",
                "--variant",
                "base",
                "--set",
                "expect={ lost-writes: '= 0' }",
                "--no-report",
                "--out",
                folder.toString());

        assertThat(ran.unwrapped())
                .contains("nothing put lost-writes to the test", "none succeeded");
    }

    @Test
    void replayShowsACorrectedNumber() throws Exception {
        Ran.of("run", OWN + "stale-cart.yaml", "--no-report", "--out", folder.toString());
        Path result = folder.resolve("result.json");
        Files.writeString(
                result,
                Files.readString(result)
                        .replaceFirst("\"staleReads\" ?: ?1", "\"staleReads\": 0")
                        .replaceFirst("\"anachron\" ?: ?\"", "$0earlier-"));

        Ran replay = Ran.of("replay", folder.toString());

        assertThat(replay.code()).isZero();
        assertThat(replay.unwrapped()).contains("is still violated; stale-reads 0 → 1.");
    }

    @Test
    void thePageOfRecordedTransactionsCountsStaleReads() throws Exception {
        Path history = Files.writeString(folder.resolve("lists.edn"), """
                {:process 0, :type :invoke, :f :txn, :value [[:append 1 8]], :time 1000000}
                {:process 0, :type :ok, :f :txn, :value [[:append 1 8]], :time 2000000}
                {:process 1, :type :invoke, :f :txn, :value [[:r 1 nil] [:r 2 nil]], :time 9000000}
                {:process 1, :type :ok, :f :txn, :value [[:r 1 nil] [:r 2 nil]], :time 9500000}
                """);

        Ran.of("check", history.toString(), "--out", folder.resolve("page").toString());

        assertThat(folder.resolve("page/report.html")).content().contains("1 of 2 reads was stale");
    }

    @Test
    void aDrainWithoutAnAnswerMayHaveTakenAllItems() throws Exception {
        Path history = Files.writeString(folder.resolve("queue.txt"), """
                0 :invoke :enqueue 1
                0 :ok :enqueue 1
                0 :invoke :enqueue 2
                0 :ok :enqueue 2
                1 :invoke :drain nil
                1 :info :drain nil
                2 :invoke :drain nil
                2 :ok :drain []
                """.replace(' ', '\t'));

        assertThat(Ran.of("check", history.toString()).unwrapped())
                .contains("1, 2 are missing, but")
                .doesNotContain("violated");
    }
}

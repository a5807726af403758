package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.answer.Answer;
import dev.anachron.check.Measures;
import dev.anachron.comparison.ResultTables;
import dev.anachron.engine.Simulation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.page.PageView;
import dev.anachron.page.ReportPage;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.harm.ViolationRanking;
import dev.anachron.report.story.Stories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An answer leaves out neither the harm of another variant, nor a price, nor the count and cause of
 * its own harm.
 */
class CompleteAnswersTest {
    private static final Path OWN = Path.of("src/test/resources/dev/anachron/answers");

    @ParameterizedTest
    @CsvSource({"seed=1", "about=lost-writes", "about=durability"})
    void aHalfCureGivesItsHarmBeforeItsPrice(String set) throws Exception {
        assertThat(printed("half-cure", set))
                .startsWith("In ‘base’")
                .contains("468 acknowledged writes were lost.")
                .endsWith(
                        "In ‘guarded’, 102 acknowledged writes were lost. During the partition, 27 % of the writes were answered, instead of 100 %.");
    }

    @Test
    void ofManyVariantsTheBestIsWordedAndTheTableHasAll() throws Exception {
        Report report = report(
                "half-cure",
                "variants.two={ cluster.settings.min-replicas-to-write: 1 }",
                "variants.slow={ clients.app.rate: 5/s }",
                "variants.slower={ clients.app.rate: 2/s }");
        List<Long> lost = report.variants().stream()
                .map(one -> (long) one.measure("lost-writes"))
                .toList();

        assertThat(lost).allMatch(count -> count > 0);
        assertThat(Answer.of(report).belowTable())
                .endsWith("In ‘slower’, " + Collections.min(lost)
                        + " acknowledged writes were lost.");
        assertThat(ResultTables.of(report).outcomes())
                .extracting(one -> (long) one.number(Measures.LOST_WRITES).value())
                .isEqualTo(lost);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            seed=1                 | In ‘cure’, 1 of 1 read was stale, by 2.5 ms.
            about=staleness.max    | In ‘cure’, reads were stale by up to 2.5 ms.
            about=read-your-writes | In ‘cure’, a client missed its own write.
            """)
    void aFailedCureGivesItsHarmWithoutAContrast(String set, String harm) throws Exception {
        assertThat(printed("failed-cure", set))
                .contains("answered before it had stored the write.")
                .contains(harm + " Also, ")
                .doesNotContain("But");
    }

    @Test
    void aSharedOutageIsGivenForEachVariant() throws Exception {
        assertThat(printed(
                        "slow-disk",
                        "faults=[{ at: 1s, for: 3s, pause: all }]",
                        "variants.follower={ faults: [{ at: 1s, for: 2s, pause: all }] }"))
                .matches(
                        "In ‘base’.*The longest outage took 3.*In ‘follower’, the longest outage took 2.*");
    }

    @Test
    void aCureInAScriptGivesItsLatency() throws Exception {
        assertThat(printed("lecture"))
                .endsWith(
                        "No read went back in time. But the read of likes by bob at 1.200 s took 20 ms, instead of 10 ms.");
    }

    @Test
    void aCureWithoutAPriceIsNotCharged() throws Exception {
        assertThat(printed("lecture", "variants.token={ script.4.asks: near }"))
                .contains("a read went back in time")
                .doesNotContain(" took ");
    }

    @Test
    void ifNothingBrokeTheAnswerHasTheLatencyThatDiffers() throws Exception {
        assertThat(Answer.of(report("slow-disk")).text())
                .contains("During the disk fault, the median write took 111 ms, instead of 13 ms.");
        assertThat(Answer.of(report("slow-disk", "faults.1.disk.on=follower")).text())
                .doesNotContain("instead of");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            causal-headline-clock | 1 of 2 reads was stale, by 439 ms. One write was ranked below another by its timestamp. The clock of n2 was 200 ms ahead. Also, writes-follow-reads was violated.
            causal-headline       | 1 of 1 read was stale, by 899 ms. n2 answered from a copy that lacked the write. Also, PRAM consistency was violated.
            text-headline         | 13 of 24 reads were stale, by up to 170 ms. n5 answered from a copy that lacked the write. n5 shared changes only by gossip, every 100 ms. Also, causal-convergence was violated.
            fault-dropped         | 2 of 2 reads were stale, by up to 1.7 s. The decisive fault was the partition at 0.500 s. Also, a client missed its own write.
            clock-blamed          | 1 of 6 reads was stale, by 60 ms. n1 answered before it had applied the write. Also, a client missed its own write.
            drift-without-lease   | 1 of 1 read was stale, by 996 ms. n1 was cut off, and still believed that it was the leader.
            """)
    void theAnswerHasTheCountAndTheDecisiveCause(String name, String answer) throws Exception {
        assertThat(printed(name)).isEqualTo(answer);
    }

    @Test
    void anEffectWithoutItsCauseKeepsTheCountOfStaleReads() throws Exception {
        assertThat(printed("../plain/causal-not-named"))
                .contains("an effect was seen without its cause.", "Also, 1 of 3 reads was stale")
                .contains(
                        "In ‘one-log’, nothing tested causal consistency. Also, 2 of 3 reads were stale");
    }

    @Test
    void theStoryOfAnEventualReadNamesNoClock() throws Exception {
        Judged run = report("clock-blamed").main();

        assertThat(new Stories(run).steps(ViolationRanking.mostTelling(run).orElseThrow()))
                .isNotEmpty()
                .noneMatch(step -> step.text().contains("clock"));
    }

    @Test
    void theStoryOfAReadNamesAClockOnlyIfItStretchedALease() throws Exception {
        assertThat(story("clock-of-a-leader")).contains("the clock of n1 was");
        assertThat(story("clock-of-a-leader", "cluster.settings.reads=local"))
                .contains("stale read")
                .doesNotContain("the clock of n1 was");
        assertThat(story("clock-of-a-primary")).contains("the clock of n1 was");
        assertThat(story("clock-of-a-primary", "cluster.settings.fencing=none"))
                .contains("stale read")
                .doesNotContain("the clock of n1 was");
    }

    @Test
    void aP99OfFewRequestsIsCalledTheirMaximum() throws Exception {
        String remark = "the maximum, since a p99 needs 100 requests";

        assertThat(printed("clock-of-a-leader", "about=latency.write.p99")).contains(remark);
        assertThat(printed("clock-of-a-leader", "about=latency.write.p99", "duration=20s"))
                .contains("p99 write latency")
                .doesNotContain(remark);
    }

    @Test
    void aCureThatLosesWritesDoesNotSeemToCostOnlyTime() throws Exception {
        assertThat(printed("cure-loses-writes"))
                .contains("no deleted item came back. But 11 acknowledged writes were lost.");
    }

    @Test
    void aCureWithAnotherLastingHarmSaysSo() throws Exception {
        assertThat(printed("cure-counts-twice"))
                .containsSubsequence("In ‘strong’, ", "Also, the last read was too high by 2.");
    }

    private static String story(String name, String... sets) throws Exception {
        Judged run = report(name, sets).main();
        return new Stories(run)
                .steps(ViolationRanking.mostTelling(run).orElseThrow()).stream()
                        .map(step -> step.text())
                        .collect(Collectors.joining(" "));
    }

    @Test
    void aValueThatLooksLikeNotationLeavesTheCause() throws Exception {
        assertThat(printed("semicolon-in-value")).contains(" replaced ", "tea;coffee");
    }

    @Test
    void theResultFollowsAnAnswerThatNothingChecks() throws Exception {
        Report report = report("title-after-edit");
        String result = "Result of this run: The read of x by ben returned 1.";

        assertThat(Answer.of(report).belowTable())
                .startsWith("Yes. ben misses the write. " + result);
        assertThat(ReportPage.body(PageView.of(report, film -> ""))).contains(result);
    }

    @Test
    void anAnswerThatAnExpectationChecksStandsAlone() throws Exception {
        assertThat(printed(
                        "title-after-edit",
                        "expect={ linearizable: holds }",
                        "answer=No. ben sees it."))
                .isEqualTo("No. ben sees it.");
    }

    private static String printed(String name, String... sets) throws Exception {
        return Answer.of(report(name, sets)).belowTable();
    }

    private static Report report(String name, String... sets) throws Exception {
        Source source = new Source("own", Files.readString(OWN.resolve(name + ".yaml")));
        return Runs.report(
                ScenarioLoader.load(source, new Overrides(List.of(sets), null, List.of()))
                        .scenario(),
                Simulation::run,
                Progress.NONE,
                UnaryOperator.identity(),
                new Runs.Maker("", ""));
    }
}

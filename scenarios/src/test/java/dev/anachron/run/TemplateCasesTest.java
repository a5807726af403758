package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.answer.VariantHeadline;
import dev.anachron.browser.Request;
import dev.anachron.browser.Workbench;
import dev.anachron.cli.Ran;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users' questions, answered by the one template: value, cause, other harm and price. */
@Tag("long")
class TemplateCasesTest {
    @TempDir
    private Path out;

    @Test
    void thePriceOfAQuorumIsItsFailedReads() {
        assertThat(run("price-of-failed-reads").answer())
                .contains(
                        "In ‘base’, no read was stale. But during the partition, 0 % of the reads of eu were answered, instead of 100 %.");
    }

    @Test
    void aPriceIsThatOfItsPhase() {
        assertThat(run("price-during-fault").answer())
                .endsWith(
                        "In ‘confirmed’, no read was stale. But during the delay, the median read took 104 ms, instead of 2 ms.");
    }

    @Test
    void anOutageIsNoContrastToSlowReads() {
        assertThat(run("no-contrast").answer())
                .isEqualTo(
                        "The median read took 421 ms. n1 was paused. Also, the longest outage took 2 s (c).");
    }

    @Test
    void oneRunComparesOneReplicaAQuorumAndSessions() {
        Ran ran = run("session-on-quorum");

        assertThat(ran.answer())
                .startsWith("In ‘R1’, 144 of 2,348 reads were stale, by up to 3.9 s.")
                .containsSubsequence(
                        "Also, a client missed its own write.",
                        "In ‘quorum’, no read was stale",
                        "During the partition, 1 % of the reads of eu-app were answered, instead of 100 %.",
                        "the median read of eu-app took 81 ms, instead of 1.1 ms.");
        assertThat(ran.out().replaceAll("\\s+", " "))
                .containsSubsequence(
                        "Before the faults",
                        "session us-app 100 % 1.1 ms",
                        "eu-app 100 % 1.1 ms",
                        "During the garbage")
                .containsSubsequence(
                        "variant read-your-writes", "R1 NO", "quorum held", "session held");
    }

    @Test
    void yourChangeIsWhatTheReaderChanged() throws Exception {
        String yaml = new Library().find("consistency-levels").text();
        Request request = new Request(yaml, "", "", List.of("faults.1.for=3s"), null, List.of());

        assertThat(new Workbench(Workbench.EVENTS_AT_MOST).page(request).html())
                .contains("with your change (faults.1.for: 3s), the median read took")
                .doesNotContain("with your change (c2");
    }

    @Test
    void theFastestCardNamesItsStaleReads() throws Exception {
        Report report = levels();
        Judged eventual = report.variants().getLast();

        assertThat(eventual.variant().name()).isEqualTo("eventual");
        assertThat(VariantHeadline.ofCard(eventual, report).but())
                .isEqualTo((long) eventual.measure("stale-reads") + " stale reads");
    }

    private Ran run(String name) {
        String file = "src/test/resources/dev/anachron/answers/" + name + ".yaml";
        return Ran.of("run", file, "--no-report", "--out", out.toString());
    }

    private static Report levels() throws Exception {
        return Runs.report(
                ScenarioLoader.load(new Library().find("consistency-levels"), Overrides.NONE)
                        .scenario(),
                Simulation::run,
                Progress.NONE,
                UnaryOperator.identity(),
                new Runs.Maker("", ""));
    }
}

package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.audit.Audits;
import dev.anachron.audit.LateCopyAuditor;
import dev.anachron.check.Measures;
import dev.anachron.check.words.MeasureSentences;
import dev.anachron.page.VariantView;
import dev.anachron.picture.model.Drawing;
import dev.anachron.report.Judged;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sentences and pictures give each state with the time at which it held. */
@Tag("long")
class StatesAndTimesTest {
    private static final String RAW_TIMESTAMP = "\\d{5}@\\d";

    private static Shown catalogue(String name) throws Exception {
        try (var files = Files.walk(Path.of("catalogue"))) {
            return Shown.of(Files.readString(files.filter(file -> file.endsWith(name + ".yaml"))
                    .findFirst()
                    .orElseThrow()));
        }
    }

    private static String steps(String... sets) throws Exception {
        return Shown.words(
                Shown.ofFile("steps-repeat", sets).variant("base").steps().drawing());
    }

    @Test
    void aRowShowsWhatTheNodesHeldAtItsTime() throws Exception {
        String words = steps();
        assertThat(words.substring(words.indexOf("waits."), words.indexOf("0.720 s")))
                .contains("–")
                .doesNotContain("7");
    }

    @Test
    void aStepWithoutAnAnswerHasTheTimeOfItsLastEffect() throws Exception {
        assertThat(steps("faults.1.for=1300ms")).containsPattern("0\\.6[1-9]\\d s; shop: add");
    }

    @Test
    void onlyANodeThatExecutedARequestOnceRepeatedItsAnswer() throws Exception {
        assertThat(steps().replace(";", ""))
                .contains("twice, knew the request and repeated its answer.");
        assertThat(steps("cluster.settings.bugs=[no-sessions]").replace(";", ""))
                .contains("got it twice.");
    }

    @Test
    void aCopyComesWhenItEntersTheLog() throws Exception {
        Shown shown = Shown.ofFile("copy-yet-lacks");
        Drawing picture = shown.variant("base").glance().drawing();
        Audits copies = new Audits();
        new LateCopyAuditor(shown.report().main(), copies).audit(picture);

        assertThat(Shown.words(picture)).contains("9 comes 311 ms later", "9 in log");
        assertThat(copies.wrong()).isEmpty();
        assertThat(copies.met()).containsKeys("comes later", "gets the copy");
    }

    @Test
    void aPauseThatLeavesNoNodeRunningHasAnEffect() throws Exception {
        assertThat(Shown.ofFile("idle-pause-is-an-outage").terminal())
                .contains("ann would have got no result for 400 ms, but asked nothing")
                .doesNotContain("no fault touched anything");
        assertThat(Shown.ofFile("idle-pause-is-an-outage", "faults.1.pause=n1").terminal())
                .contains("no fault touched anything");
    }

    @Test
    void theAttemptThatWasAnsweredIsDrawnAndARerunHasNoTime() throws Exception {
        VariantView pause = Shown.ofClosedDethronedLeader().variant("pause");
        assertThat(Shown.words(pause.glance().drawing())).contains("c1 asks for x again");
        assertThat(pause.why().steps())
                .filteredOn(step -> step.at().isEmpty())
                .singleElement()
                .matches(step -> step.text().startsWith("Rerun without"));
    }

    /** Before the partition c1 finds no value, and the write of 2 is never committed. */
    @Test
    void anEmptyReadAndAnUncommittedWriteAreLeftOut() throws Exception {
        VariantView local = Shown.ofClosedDethronedLeader().variant("local");
        assertThat(local.why().steps().get(0).text()).contains("n2 had been the leader");
        assertThat(Shown.words(local.glance().drawing()))
                .contains("has 1", "has 3")
                .doesNotContain("has 2");
    }

    @Test
    void anAdditionOfUnknownOutcomeMakesTheSurplusALowerBound() throws Exception {
        Judged twice = catalogue("retried-command").report().variants().get(1);
        assertThat(MeasureSentences.clause(Measures.SURPLUS_ADDITIONS, 2, twice.dossier()))
                .isEqualTo("the last read was too high by at least 2");
    }

    @Test
    void timestampsAreToldInSeconds() throws Exception {
        Shown shown = Shown.ofFile("timestamps-in-seconds");
        Judged base = shown.report().variants().get(0);
        assertThat(base.findings().stream().map(one -> one.verdict().reason()))
                .anyMatch(reason -> reason.contains("timestamp 0.404 s"))
                .allSatisfy(reason -> assertThat(reason).doesNotContainPattern(RAW_TIMESTAMP));
        assertThat(base.run().trace().reasons())
                .isNotEmpty()
                .allSatisfy(
                        reason -> assertThat(reason.why()).doesNotContainPattern(RAW_TIMESTAMP));
    }
}

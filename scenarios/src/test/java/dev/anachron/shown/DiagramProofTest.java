package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.report.content.Report;
import dev.anachron.report.messages.Cure;
import dev.anachron.report.messages.DiagramChoice;
import dev.anachron.report.messages.MessageDiagram;
import dev.anachron.report.messages.SlideContent;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which requests and arrows a diagram keeps. */
@Tag("long")
class DiagramProofTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            gc-pause-lock  | c2 write x=9 token=34
            comment-thread | bob write b="Answer!"
            hello-and-hi   | charlie read hi → nil
            one-then-zero  | B read x → 1
            """)
    void theFailureHasItsProof(String name, String request) throws Exception {
        Report report = report(name);
        assertThat(Cure.of(report).orElseThrow().failure().requests())
                .map(Operation::text)
                .contains(request);
        DiagramsAreTrueTest.check(name, report);
    }

    @Test
    void aLockHasItsRival() throws Exception {
        DiagramsAreTrueTest.check(
                "lock", Shown.ofFile("proof-lock-without-rival").report());
    }

    @Test
    void theCureShowsTheSameMoment() throws Exception {
        assertThat(Cure.of(report("joint-consensus")).orElseThrow().cure().requests())
                .allMatch(one -> one.invokedNanos() < 4_005_000_000L);
        assertThat(Cure.of(report("quorum-overlap")).orElseThrow().cure().requests())
                .filteredOn(Operation::isRead)
                .map(Operation::text)
                .containsExactly("c2 read x → 1", "c3 read x → 1");
        assertThat(automatic(report("flapping-leader")).time().fromNanos())
                .isGreaterThan(2_000_000_000L);
    }

    @Test
    void aRefusedConnectionGoesWithItsRequest() throws Exception {
        assertThat(types(Cure.of(report("session-token-failover")).orElseThrow().cure()))
                .doesNotContain("ConnectionRefused");
    }

    @Test
    void retriesThatTookEffectStay() throws Exception {
        assertThat(Cure.of(report("retried-command")).orElseThrow().failure().arrows())
                .filteredOn(
                        one -> one.from().name().equals("c1") && one.to().name().equals("n1"))
                .hasSize(4);
    }

    @Test
    void theReadThatRepairedStays() throws Exception {
        assertThat(automatic(Shown.ofFile("proof-unseen-repair").report()).requests())
                .map(Operation::text)
                .contains("ann read x → 1");
    }

    @ParameterizedTest
    @CsvSource({
        "livelock-without-rounds, Prepare, 18",
        "hint-is-no-data, Handoff, 1",
        "zab-election, Notification, 5",
        "zab-election, NewLeader, 1"
    })
    void aSlideHasTheMessagesOfTimers(String name, String type, int count) throws Exception {
        List<SlideContent> slides =
                SlideContent.of(Shown.ofFile("proof-" + name).report());
        assertThat(types(slides.get(slides.size() - 1).diagrams().get(0)))
                .filteredOn(type::equals)
                .hasSize(count);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            joint-consensus | []                                                | true
            joint-consensus | [{ state: 1s }]                                   | true
            joint-consensus | [{ arrows: election 0s, variants: [joint, in-one-step] }] | false
            one-then-zero   | []                                                | false
            """)
    void aCrowdedPictureHasANotice(String name, String slides, boolean crowded, @TempDir Path out) {
        Ran ran = Ran.of(
                "run",
                name,
                "--set",
                "slides=" + slides,
                "--details",
                "--charts",
                "side-by-side",
                "--out",
                out.toString());
        assertThat(ran.err()
                        .contains(
                                "side-by-side.png is crowded. Choose its requests with 'slides:'"))
                .isEqualTo(crowded);
    }

    @Test
    void theNoticeReturnsWithTheAutomaticPair(@TempDir Path out) {
        Ran ran = Ran.of(
                "run",
                "quorum-overlap",
                "--seed",
                "2",
                "--details",
                "--charts",
                "side-by-side",
                "--out",
                out.toString());
        assertThat(ran.err()).contains("side-by-side.png is crowded");
    }

    private static List<String> types(MessageDiagram diagram) {
        return diagram.arrows().stream().map(one -> one.message().type()).toList();
    }

    private static MessageDiagram automatic(Report report) {
        return MessageDiagram.within(
                MessageDiagram.ARROWS,
                report.main(),
                DiagramChoice.of(report.main(), report.summary()),
                DiagramChoice.essential(report.main(), report.summary()));
    }

    private static Report report(String name) throws Exception {
        return Runs.shown(Runs.report(
                ScenarioLoader.load(new Library().find(name), Overrides.NONE).scenario(),
                Simulation::run,
                Progress.NONE,
                judged -> judged,
                new Runs.Maker("", "")));
    }
}

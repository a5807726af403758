package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.cli.Ran;
import dev.anachron.page.Slides;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.Text;
import dev.anachron.report.messages.SlideContent;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What makes a diagram fit for a lecture hall: large type, steady colours and places, and steps
 * that hide the answer.
 */
@Tag("long")
class HallTest {
    private static final String REVEAL = "reveal: true";

    @TempDir
    Path folder;

    private static String pair(String keys) throws IOException {
        return Files.readString(Shown.FOLDER.resolve("reveal-pair.yaml")).replace(REVEAL, keys);
    }

    private static Drawing slide(Shown shown, String name) {
        return shown.page().slides().all().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow()
                .slide()
                .drawing();
    }

    private static List<Text> texts(Drawing drawing, String words) {
        return drawing.texts().stream().filter(one -> one.words().equals(words)).toList();
    }

    private Ran run(String yaml, String... options) throws IOException {
        String file = Files.writeString(folder.resolve("s.yaml"), yaml).toString();
        return Ran.of(Stream.concat(
                        Stream.of(
                                "run",
                                file,
                                "--charts",
                                "slides",
                                "--svg",
                                "--out",
                                folder.resolve("out").toString()),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private Path chart(String name) {
        return folder.resolve("out/charts").resolve(name);
    }

    @Test
    void aStepAsksAndGivesNothingAway() throws Exception {
        Shown shown = Shown.of(pair(REVEAL + ", headings: [It answers, It waits]"));
        assertThat(shown.page().slides().all())
                .extracting(Slides.Named::name)
                .contains("slide-1", "slide-1-step-1")
                .doesNotContain("slide-1-step-2");
        Drawing step = slide(shown, "slide-1-step-1");
        assertThat(texts(step, "read x → ?")).hasSize(2);
        assertThat(Shown.words(step))
                .contains("May a Raft leader answer a read on its own?", "write x=2: ok")
                .doesNotContain(
                        "The old leader", "It answers", "stale", "no answer", "waited", "‘local’");
        assertThat(Shown.words(slide(shown, "slide-1")))
                .contains(
                        "The old leader answers; ",
                        "It answers; ",
                        "It waits; ",
                        "read x → 1, stale")
                .doesNotContain("1 stale read");
        List<String> wrong = new ArrayList<>();
        StepChecks.check(shown.report(), shown.page(), wrong);
        assertThat(wrong).isEmpty();
    }

    @Test
    void aSingleRequestKeepsItsStep() throws Exception {
        Shown shown = Shown.of(pair(REVEAL).replace("Ann 1.2s, ", ""));
        assertThat(texts(slide(shown, "slide-1-step-1"), "read x → ?")).hasSize(2);
    }

    @Test
    void stepsGoForwardIfTheVariantsOrderTheirRequestsDifferently() throws Exception {
        Shown shown = Shown.of(pair(REVEAL)
                .replace("[Ann 1.2s, Cat 1.5s]", "[Ann 300ms, Ann 1.2s, Cat 1s]")
                .replace("reads: read-index }", "reads: read-index, script.3.at: 1s }"));
        assertThat(SlideContent.of(shown.report()).get(0).steps())
                .containsExactly(
                        List.of(1200 * SimTime.MILLI, 1000 * SimTime.MILLI),
                        List.of(1500 * SimTime.MILLI, 1200 * SimTime.MILLI));
    }

    @Test
    void anAimedPairOfEqualHalvesLeavesTheAutomaticOne() throws Exception {
        Shown shown = Shown.of(pair("bare: false").replace("[Ann 1.2s, Cat 1.5s]", "[Ann 300ms]"));
        assertThat(Shown.words(slide(shown, "slide-1"))).doesNotContain("read x");
        assertThat(Shown.words(slide(shown, "side-by-side"))).contains("read x → 1, stale");
    }

    @Test
    void onlyAnUnknownFieldGetsANoticeWithTheRightNames() throws Exception {
        assertThat(run(pair("lanes: { voted for: vote }")).err()).doesNotContain("'lanes'");
        assertThat(run(pair("lanes: { voted: vote }")).err())
                .containsSubsequence("'lanes' names 'voted'", "show only", "voted for");
    }

    @Test
    void aNewRunRemovesOldSteps() throws Exception {
        assertThat(run(pair(REVEAL)).out()).contains("Show before it: slide-1-step-1.png");
        byte[] drawn = Files.readAllBytes(chart("slide-1-step-1.png"));
        Files.delete(chart("slide-1-step-1.png"));
        assertThat(Ran.of("report", folder.resolve("out").toString(), "--charts", "slides", "--svg")
                        .code())
                .isZero();
        assertThat(chart("slide-1-step-1.png")).hasBinaryContent(drawn);
        run(pair("reveal: false"));
        assertThat(chart("slide-1.png")).exists();
        assertThat(chart("slide-1-step-1.png")).doesNotExist();
        assertThat(chart("slide-1-step-1.svg")).doesNotExist();
    }

    @Test
    void aBarePictureHasItsFootnotesInTheTerminal() throws Exception {
        assertThat(run(pair("bare: true")).out())
                .contains(
                        "Footnote in ‘read-index’: A waited for a majority to confirm that it still led.");
        assertThat(Shown.words(slide(Shown.of(pair("bare: true")), "slide-1")))
                .contains("reads: local", "read x → 1, stale")
                .doesNotContain(
                        "The old leader",
                        "3 nodes",
                        "(1)",
                        "Not to scale",
                        "Anachron",
                        "stale read");
        BufferedImage image = ImageIO.read(chart("slide-1.png").toFile());
        assertThat(List.of(image.getWidth(), image.getHeight())).containsExactly(1920, 886);
    }

    @Test
    void headingsGoWithTheRunThatTheyWereWrittenFor() throws Exception {
        Ran ran = run(pair("headings: [It answers, It waits]"), "--set", "network.latency=11ms");
        assertThat(ran.err()).contains("its title and headings are left out");
        assertThat(Files.readString(chart("slide-1.svg")))
                .contains("1 stale read")
                .doesNotContain("It waits");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            { arrows: Ann 1s, headings: [a, b] }                             | needs two variants, and a text for each
            { arrows: Ann 1s, variants: [local, read-index], headings: [a] } | needs two variants, and a text for each
            { state: 1s, reveal: true }                                      | 'reveal' needs 'arrows'
            { arrows: Ann 1s, bare: perhaps }                                | true
            """)
    void aMistakeIsNamed(String slide, String text) throws Exception {
        Ran ran = run(pair(REVEAL) + "  - " + slide + "\n");
        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err()).contains("s.yaml:", text);
    }

    @Test
    void aChangedVariantKeepsItsStoryWithAWarning() throws Exception {
        String yaml =
                pair(REVEAL).replace("read-index: {", "read-index: { story: It asks a majority.,");
        assertThat(Shown.of(yaml).variant("read-index").row().about())
                .isEqualTo("It asks a majority.");
        Shown changed = Shown.of(yaml, "network.latency=11ms");
        assertThat(changed.variant("read-index").row().about())
                .isEqualTo("Written for the original run: It asks a majority.");
        assertThat(changed.variant("local").row().about()).doesNotContain("as written");
    }

    @Test
    void typeGrowsToEighteenPoints() throws Exception {
        Drawing drawing = slide(Shown.ofFile("colours-swap"), "slide-2");
        double points = texts(drawing, "Get x").get(0).lettering().size() * 960 / drawing.width();
        assertThat(points).isBetween(17.99, 18.01);
    }

    @Test
    void aValueHasOneColourOnAllSlides() throws Exception {
        Shown shown = Shown.ofFile("colours-swap");
        Role colour = ColourChecks.of("x=2", slide(shown, "slide-1"));
        assertThat(ColourChecks.of("x=2", slide(shown, "slide-2"))).isEqualTo(colour);
        Drawing steps = shown.variant("base").steps().drawing();
        assertThat(texts(steps, "2"))
                .isNotEmpty()
                .allSatisfy(text -> assertThat(Mark.simple(steps.marks()))
                        .anyMatch(mark -> mark instanceof Mark.Boxes cell
                                && mark.style().equals(Style.Paint.behindText(colour))
                                && cell.boxes().get(0).overlaps(text.box())));
    }

    @Test
    void anyTwoColoursOfValuesDifferInGrey() {
        List<Double> greys =
                Role.OF_VALUES.stream().map(ColourChecks::grey).sorted().toList();
        for (int i = 1; i < greys.size(); i++) {
            assertThat(greys.get(i) - greys.get(i - 1)).isGreaterThan(ColourChecks.LEAST_GREY);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void clientsAndPartitionHaveTheSameRowsInBothHalves(int seed) throws Exception {
        Drawing pair = slide(Shown.ofFile("mirrored-halves", "seed=" + seed), "side-by-side");
        for (String name : List.of("reader", "writer", "partition")) {
            assertThat(texts(pair, name)).hasSize(2);
            assertThat(texts(pair, name).get(0).at().y())
                    .isEqualTo(texts(pair, name).get(1).at().y());
        }
        assertThat(pair.texts())
                .filteredOn(one -> one.words().startsWith("Not to scale"))
                .hasSize(1);
    }

    @Test
    void aLatencyIsNotTakenForTheStaleness() throws Exception {
        assertThat(Shown.words(slide(Shown.ofFile("stale-by"), "slide-1")))
                .contains("read x → 1, stale (took 102 ms)");
    }
}

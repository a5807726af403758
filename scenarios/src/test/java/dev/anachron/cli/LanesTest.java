package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.library.Library;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.page.FirstPicture;
import dev.anachron.page.PageView;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Text;
import dev.anachron.picture.render.Svg;
import dev.anachron.picture.view.summary.Paints;
import dev.anachron.picture.view.summary.SummaryPicture;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.store.TraceStores;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lanes of the first screen show the claims of the story. */
class LanesTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            geo-ryw           | copy of "hello" takes 400 ms | mia writes "hello" at us; mia reads nothing from au: old!; au gets the copy of "hello" after 400 ms
            held-copy         | copy of 2 is held for 600 ms | ann writes 2 at n1; bob reads 1 from n3: old!; n3 gets the copy of 2 after 600 ms
            delayed-failover  | copy of "paid" takes 901 ms  | shop writes "paid" at n1; n1 crashes; n2 takes over without "paid": gone!; n2 gets the copy of "paid" after 901 ms
            cut-link          | copy of 2 is lost            | ann writes 2 at n1; ann reads nothing from n3: old!
            lost-invalidation | Invalidate is lost           | editor writes 12 at origin; reader reads 10 from edge: old!
            """)
    void theMissingCopyIsNamed(String scenario, String label, String captions) throws Exception {
        Drawing picture = picture(source(scenario));

        assertThat(picture.description()).isEqualTo(captions);
        assertThat(picture.texts()).extracting(Text::words).contains(label);
        assertThat(picture.omitted()).isEmpty();
    }

    @Test
    void theLaneOfTheLateNodeIsFilledAndABystanderHasNone() throws Exception {
        assertThat(picture(source("geo-ryw")).texts())
                .extracting(Text::words)
                .contains("lacks \"hello\"")
                .doesNotContain("eu");
    }

    @Test
    void aClientThatReachesAllIsBesideTheNodeThatItAsks() throws Exception {
        assertThat(names(picture(source("cut-follower"))))
                .containsSubsequence("bob", "n9", "network cut", "n1", "ann");
    }

    @Tag("long")
    @Test
    void theClientOfTheMajorityIsOnItsSide() throws Exception {
        assertThat(names(picture(source("cap-partition"))))
                .containsSubsequence("outside", "n4", "n5", "n1", "n2", "n3", "inside");
    }

    @ParameterizedTest(name = "{0} steps, {1} ms apart")
    @CsvSource({"12, 10", "60, 10", "20, 2"})
    void aScriptWithManyNotesShowsItsLastSteps(int steps, int apartMillis) throws Exception {
        StringBuilder yaml = new StringBuilder("""
                name: notes
                duration: 1s
                cluster: { protocol: primary-backup, nodes: 1 }
                clients: [{ name: c }]
                script:
                """);
        for (int i = 1; i <= steps; i++) {
            yaml.append("  - { at: " + i * apartMillis + "ms, client: c, write: { x: " + i
                    + " }, note: Next. }\n");
        }

        Drawing picture = picture(new Source("notes", yaml.toString()));

        assertThat(picture.texts().stream()
                        .map(Text::words)
                        .filter(words -> words.startsWith("write ")))
                .hasSize(4)
                .contains("write " + steps);
        assertThat(picture.omitted()).isEmpty();
    }

    @Test
    void aCutIsDrawnOnlyWhileItLasts() throws Exception {
        SummaryPicture picture = page(source("healed-cut")).shown().glance();
        int inStrip = 1;

        assertThat(picture.captions()).hasSize(3);
        assertThat(picture.wide().split("class=\"tape\"", -1).length - 1).isEqualTo(inStrip + 2);
    }

    @Test
    void noCutIsDrawnAcrossHealthyLinks() throws Exception {
        assertThat(names(picture(source("cut-link"))))
                .contains("n1", "n2", "n3")
                .doesNotContain("network cut");
    }

    @Test
    void aSlideHasEveryMarkAndTextWithoutAStyleSheet() throws Exception {
        PageView page = page(source("cut-follower"));
        Drawing picture = page.shown().glance().drawing();
        String slide = Svg.file(FirstPicture.slide(page).drawing(), "why");

        for (Mark mark : picture.marks()) {
            assertThat(Paints.of(picture.with(List.of(mark), List.of())).marks())
                    .as("%s", mark)
                    .isNotEmpty();
        }
        assertThat(slide)
                .contains(">copy of 2 is lost<", ">old!<")
                .doesNotContain("var(", "class=\"b");
        assertThat(LabelJudge.problems("slide", slide)).isEmpty();
    }

    @Tag("long")
    @Test
    void aStoredResultGivesTheSameSlide(@TempDir Path folder) throws IOException {
        String file = Files.writeString(
                        folder.resolve("geo-ryw.yaml"), source("geo-ryw").text())
                .toString();
        Path result = folder.resolve("result");
        Path slide = result.resolve("charts/why.png");
        Ran.of("run", file, "--charts", "why", "--out", result.toString());
        byte[] first = Files.readAllBytes(slide);
        Files.delete(slide);

        Ran ran = Ran.of("report", result.toString(), "--charts", "why", "--svg");

        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(slide).hasBinaryContent(first);
        assertThat(result.resolve("charts/why.svg")).content().contains("takes 400 ms");
    }

    /** The texts at the left edge, from top to bottom. */
    private static List<String> names(Drawing picture) {
        return picture.texts().stream()
                .filter(text -> text.box().x() < 20)
                .sorted(Comparator.comparingDouble(text -> text.at().y()))
                .map(Text::words)
                .toList();
    }

    private static Drawing picture(Source source) throws InvalidScenarioException, IOException {
        return page(source).shown().glance().drawing();
    }

    @Test
    void aCuresPictureShowsTheClientThatHadTheOutage() throws Exception {
        PageView page = page(new Library().find("dethroned-leader"));

        assertThat(page.variants().subList(1, 3))
                .allSatisfy(cure -> assertThat(cure.glance().captions().get(0).text())
                        .startsWith("c1 gets no result"));
    }

    private static PageView page(Source source) throws InvalidScenarioException, IOException {
        try (TraceStores stores = TraceStores.temporary()) {
            return PageView.of(
                    Runs.shown(Runs.report(
                            ScenarioLoader.load(source, Overrides.NONE).scenario(),
                            Runs.Simulator.keeping(stores),
                            Progress.NONE,
                            UnaryOperator.identity(),
                            new Runs.Maker("0.1.0", "anachron run"))),
                    film -> "");
        }
    }

    private static Source source(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(
                LanesTest.class.getResourceAsStream("lanes/" + name + ".yaml"))) {
            return new Source(name, new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}

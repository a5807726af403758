package dev.anachron.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Media;
import dev.anachron.cli.Ran;
import java.awt.Image;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each chart of a page has a button that saves it as PNG. */
@ExtendWith(Screens.class)
@Tag("long")
class SaveButtonTest {
    private static final String PAIR = "src/test/resources/dev/anachron/shown/reveal-pair.yaml";
    private static final String FIRST = ".answer .glance:visible";
    /**
     * Pictures are compared by the mean colours of this many cells per side, since letters are
     * smoothed differently.
     */
    private static final int CELLS = 16;

    /**
     * The pictures without exactly one button, and the buttons that cover something or leave the
     * window.
     */
    private static final String MISPLACED = """
            () => {
              const pictures = [...document.querySelectorAll('svg[role=img]:not(.share, .remedies *, .view *)')];
              const wrong = pictures.filter(one => one.closest('figure')?.querySelectorAll('.save').length !== 1)
                .map(one => 'no button: ' + one.outerHTML.slice(0, 120));
              const taken = pictures.filter(one => one.checkVisibility()).map(one => (one.closest('.scroll') || one).getBoundingClientRect());
              const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
              while (texts.nextNode()) {
                const parent = texts.currentNode.parentElement;
                if (parent.checkVisibility() && !parent.closest('svg, .transport, .scroll')) {
                  const range = document.createRange();
                  range.selectNode(texts.currentNode);
                  taken.push(...range.getClientRects());
                }
              }
              return wrong.concat([...document.querySelectorAll('.save')].filter(one => {
                const own = one.getBoundingClientRect();
                return one.checkVisibility() && (own.right > document.scrollingElement.clientWidth || taken.some(box =>
                  box.left < own.right && own.left < box.right && box.top < own.bottom && own.top < box.bottom));
              }).map(one => 'in the way: ' + one.value));
            }""";

    @ParameterizedTest
    @CsvSource({
        "why,                LIGHT",
        "why,                DARK",
        "local-latency,      DARK",
        "latency-by-variant, LIGHT",
        "comparison, LIGHT",
        "slide-1,            LIGHT"
    })
    void theFileLooksAsTheChartInThePage(String name, ColorScheme scheme, Screen screen)
            throws IOException {
        NewContextOptions window =
                new NewContextOptions().setViewportSize(1280, 1000).setColorScheme(scheme);
        Path page = name.equals("slide-1")
                ? screen.pages().made(PAIR)
                : screen.pages().dethroned();
        try (Opened opened = screen.open(page, "", window).ready()) {
            opened.openAllDetails();
            Locator figure = opened.page().locator("figure[data-picture='" + name + "']");

            Download file = save(opened, figure, "Enter");

            assertThat(file.suggestedFilename()).isEqualTo(name + ".png");
            assertLooksAs(file, figure);
        }
    }

    @Test
    void thePictureOnTopIsSavedAsItIsNow(Screen screen) throws IOException {
        try (Opened opened = screen.running(screen.pages().dethroned(), "").rested()) {
            Locator first = opened.page().locator(FIRST);
            opened.page().locator(".remedies a").last().click();
            Download before = save(opened, first, "Space");
            assertThat(before.suggestedFilename()).isEqualTo("lease-drift-why.png");

            opened.page().locator(".workshop > summary").click();
            opened.page().locator("#knob-faults-1-for").focus();
            opened.press("End");
            opened.until(Opened.RESTED + " && Anachron.experiment.wanted === 1");
            Download after = save(opened, first, "Enter");

            assertLooksAs(after, first);
            assertThat(after.path().toFile().length())
                    .isNotEqualTo(before.path().toFile().length());
        }
    }

    @Test
    void aPhoneSavesThePictureOfAWideScreen(Screen screen) throws IOException {
        NewContextOptions phone = new NewContextOptions().setViewportSize(390, 844);
        try (Opened opened = screen.open(screen.pages().dethroned(), "", phone).ready()) {
            Locator overview = opened.page().locator("#overview figure");
            Download file = save(opened, overview, "Enter");

            opened.page().setViewportSize(1280, 1000);

            assertLooksAs(file, overview);
        }
    }

    @ParameterizedTest
    @CsvSource({"report", "history", "sweep", "results"})
    void everyChartHasAButtonThatCoversNothingAndIsNotPrinted(
            String kind, Screen screen, @TempDir Path folder) {
        try (Opened opened = screen.open(page(kind, screen.pages().dethroned(), folder))) {
            opened.settle();
            opened.openAllDetails();
            for (int width : List.of(1280, 770, 390)) {
                opened.page().setViewportSize(width, 720);
                opened.settle();
                assertThat((List<?>) opened.page().evaluate(MISPLACED))
                        .as("%s wide", width)
                        .isEmpty();
            }
            Locator figure = opened.page().locator("figure:has(.save):visible").last();
            assertThat(save(opened, figure, "Enter").path()).isNotEmptyFile();

            opened.page().emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
            assertThat(opened.page().locator(".save:visible").count()).isZero();
        }
    }

    private static Path page(String kind, Path report, Path folder) {
        String result = report.resolveSibling("result.json").toString();
        String history = report.resolveSibling("local/history.edn").toString();
        Path page = folder.resolve("report.html");
        switch (kind) {
            case "history" -> Ran.of("check", history, "--out", folder.toString());
            case "sweep" -> Ran.of("sweep", PAIR, "--seeds", "1..2", "--out", folder.toString());
            case "results" -> Ran.of("report", result, result, "--out", page.toString());
            default -> page = report;
        }
        return page;
    }

    private static Download save(Opened opened, Locator figure, String key) {
        assertThat(figure.locator(".save").count()).isOne();
        figure.locator(".save").focus();
        return opened.page().waitForDownload(() -> opened.press(key));
    }

    private static void assertLooksAs(Download file, Locator figure) throws IOException {
        // The playhead and the player's bar are no part of a chart.
        figure.page()
                .locator(".playhead, .transport")
                .evaluateAll("all => all.forEach(one => one.remove())");
        BufferedImage saved = ImageIO.read(file.path().toFile());
        BufferedImage shown = ImageIO.read(
                new ByteArrayInputStream(figure.locator("svg:visible").screenshot()));
        assertThat(saved.getWidth()).isEqualTo(1920);
        int left = Math.round(saved.getWidth() / 102f);
        int top = Math.round(saved.getHeight() / 102f);
        int[] ours = cells(saved.getSubimage(
                left, top, saved.getWidth() - 2 * left, saved.getHeight() - 2 * top));
        int[] theirs = cells(shown);
        int most = 0;
        for (int i = 0; i < ours.length; i++) {
            most = Math.max(most, Math.abs(ours[i] - theirs[i]));
        }
        assertThat(most).as("the largest difference of a colour, of 255").isLessThan(16);
    }

    private static int[] cells(BufferedImage image) {
        BufferedImage small = new BufferedImage(CELLS, CELLS, BufferedImage.TYPE_INT_RGB);
        small.getGraphics()
                .drawImage(
                        image.getScaledInstance(CELLS, CELLS, Image.SCALE_AREA_AVERAGING),
                        0,
                        0,
                        null);
        return small.getRaster().getPixels(0, 0, CELLS, CELLS, (int[]) null);
    }
}

package dev.anachron.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Media;
import dev.anachron.Sample;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * For everybody: on a projector, on a phone, on paper, in the dark, by keyboard, without scripts.
 */
@ExtendWith(Screens.class)
@Tag("long")
@Sample.OneTestIn(3)
class LookTest {
    @ParameterizedTest(name = "{0} at {1} × {2}")
    @CsvSource({
        "dethroned, 1280, 720",
        "dethroned,  390, 844",
        "lock,      1280, 720",
        "lock,       390, 844",
        "hostile,    390, 844"
    })
    @Sample.OneRowIn(3)
    void nothingIsWiderThanTheWindow(String name, int width, int height, Screen screen) {
        Path page = page(name, screen.pages());
        NewContextOptions window = new NewContextOptions().setViewportSize(width, height);
        try (Opened opened = screen.open(page, "", window).ready()) {
            opened.seeAll();
            opened.openAllDetails();
            assertThat(widest(opened)).isEmpty();
            opened.press("p");
            assertThat(widest(opened)).as("in large type").isEmpty();
            opened.press("p", "l");
            assertThat(widest(opened)).as("in a lesson").isEmpty();
            opened.press("l", "?");
            assertThat(widest(opened)).as("with the keys shown").isEmpty();
        }
    }

    private static Path page(String name, Pages pages) {
        return switch (name) {
            case "lock" -> pages.lock();
            case "hostile" -> pages.hostile();
            default -> pages.dethroned();
        };
    }

    /** What makes the page wider than the window; empty when nothing does. */
    private static String widest(Opened opened) {
        return requireNonNull((String) opened.page().evaluate("""
                () => {
                  const root = document.scrollingElement;
                  // What does not fit into .now ends in an ellipsis.
                  const fixed = '.transport > *, .question *, dialog[open] *';
                  const out = [...document.querySelectorAll('body *')].filter(one =>
                    (root.scrollWidth > innerWidth && !one.parentElement.closest('.scroll')
                      || one.matches(fixed))
                    && one.getBoundingClientRect().right > innerWidth + 0.5);
                  return root.scrollWidth <= innerWidth && out.length === 0 ? ''
                    : root.scrollWidth + ' wide: ' + out.slice(0, 5).map(one =>
                      one.tagName + '.' + one.className).join(', ');
                }"""));
    }

    @Test
    void aPageHasSixScreensAndThePictureIsInSightOfItsKnobs(Screen screen) {
        try (Opened opened =
                screen.running(screen.pages().made("dethroned-leader"), "").ready()) {
            opened.page().setViewportSize(1366, 768);
            opened.until(
                    "document.documentElement.dataset.unrolled === 'true' && !!document.querySelector('.knob')");
            opened.page().locator(".workshop > summary").click();
            BoundingBox picture = opened.page().locator(".answer .glance").boundingBox();
            BoundingBox knobs = opened.page().locator(".knobs").boundingBox();

            assertThat((Integer) opened.page().evaluate("document.scrollingElement.scrollHeight"))
                    .isLessThanOrEqualTo(6 * 768);
            assertThat(requireNonNull(knobs).y + knobs.height - requireNonNull(picture).y)
                    .isLessThanOrEqualTo(768);
            BoundingBox table = opened.page().locator("#numbers table").first().boundingBox();
            assertThat(requireNonNull(table).y + table.height - knobs.y).isLessThanOrEqualTo(768);
            assertThat(opened.in(1, "> .charts svg:visible").count()).isZero();
        }
    }

    /** All that begins in the window, also in pictures. A number is a word. */
    private static final String WORDS_IN_SIGHT = """
            () => {
              const words = [];
              const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
              while (texts.nextNode()) {
                const range = document.createRange();
                range.selectNode(texts.currentNode);
                const box = range.getBoundingClientRect();
                if (texts.currentNode.parentElement.checkVisibility() && box.right > 0 && box.top < innerHeight) {
                  words.push(...texts.currentNode.data.split(/\\s+/).filter(word => /\\w/.test(word)));
                }
              }
              return words;
            }""";

    @ParameterizedTest
    @CsvSource({"dethroned-leader, overview comparison", "monotonic-reads, overview"})
    void theFirstScreenHasFewWordsAndTheSubjectComesNext(
            String scenario, String charts, Screen screen) {
        try (Opened opened = screen.running(screen.pages().made(scenario), "").ready()) {
            opened.page().setViewportSize(1366, 768);
            opened.until("!!document.querySelector('.knob')");
            assertThat((List<?>) opened.page().evaluate(WORDS_IN_SIGHT)).hasSizeBetween(100, 230);
            Locator choice = opened.page().locator("a[href='#variant-2']:visible");
            assertThat(choice.count()).isOne();
            assertThat(requireNonNull(choice.boundingBox()).y + choice.boundingBox().height)
                    .isLessThan(768);
            assertThat(opened.page().locator("main .chart:visible").all())
                    .extracting(chart -> chart.getAttribute("data-picture"))
                    .containsExactly(charts.split(" ", -1));
            assertThat(opened.in(1, ".more .charts").first().textContent())
                    .contains("reads were stale", "Read latency over time");
            assertThat(String.join(
                            "|",
                            opened.page().locator("main > section > h2:visible").allTextContents()))
                    .matches("(?s)Overview\\|The numbers.*\\|The story of.*");

            opened.page().setViewportSize(390, 664);
            assertThat((List<?>) opened.page().evaluate(WORDS_IN_SIGHT))
                    .hasSizeLessThanOrEqualTo(200);
            assertThat(requireNonNull(opened.page().locator(".kicker").boundingBox()).height)
                    .as("one line")
                    .isLessThan(30);
        }
    }

    @Test
    void aLinkOpensTheFoldThatHidesItsTarget(Screen screen) {
        try (Opened opened =
                screen.open(screen.pages().dethroned(), "#comparison").ready()) {
            assertThat(opened.page().locator("#comparison .chart").first().isVisible())
                    .isTrue();
            opened.page().evaluate("location.hash = '#variant-1-latency-distribution-title'");
            opened.settle();
            assertThat(opened.in(1, ".more .chart").first().isVisible()).isTrue();
            opened.page().locator("a.watch").click();
            assertThat(requireNonNull(opened.in(1, ".tale").boundingBox()).y).isBetween(0.0, 200.0);
        }
    }

    @Test
    void theViewsAreDrawnEvenIfTheBrowserIsNeverIdle(Screen screen) {
        try (Opened opened = screen.open(screen.pages().dethroned()).ready()) {
            opened.page()
                    .addInitScript(
                            "requestIdleCallback = (act, how) => how && setTimeout(act, how.timeout)");
            opened.page().reload();

            opened.until("document.documentElement.dataset.unrolled === 'true'");

            assertThat(opened.in(1, ".view canvas").count()).isPositive();
        }
    }

    @Test
    void aCardShowsItsVariantInPlaceOfTheOthers(Screen screen) {
        try (Opened opened = screen.open(screen.pages().dethroned()).ready()) {
            Locator picture = opened.page().locator(".answer .glance:visible");
            Locator sections = opened.page().locator(".variant:visible");
            assertThat(sections.getAttribute("id")).isEqualTo("variant-1");

            opened.page().locator(".remedies a").last().click();
            opened.settle();

            assertThat(sections.getAttribute("id")).isEqualTo("variant-2");
            assertThat(picture.textContent()).contains("In ‘lease-drift’");
            assertThat(opened.page().locator(".now b").textContent()).isEqualTo("lease-drift");
            opened.in(2, ".fold > summary").click();
            assertThat(opened.in(2, "summary:visible").allTextContents())
                    .contains("Clocks and leases");

            opened.page().evaluate("location.hash = '#variant-1'");
            opened.settle();

            assertThat(sections.getAttribute("id")).isEqualTo("variant-1");
            assertThat(picture.textContent()).doesNotContain("lease-drift");
            opened.in(1, ".fold > summary").click();
            assertThat(opened.in(1, "summary:visible").allTextContents())
                    .contains("Logs and state of each node")
                    .doesNotContain("Clocks and leases");
        }
    }

    @Test
    void onPaperThereIsTheStoryAndTheRestOnlyIfAskedFor(Screen screen) {
        try (Opened opened = screen.open(screen.pages().dethroned()).ready()) {
            assertThat(opened.in(1, ".still").isVisible()).isFalse();
            opened.page().emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
            assertThat(opened.in(1, ".player").isVisible()).isFalse();
            assertThat(opened.page().locator(".transport").isVisible()).isFalse();
            assertThat(opened.page().locator(".answer .glance .wide").isVisible())
                    .isTrue();
            assertThat(opened.in(1, ".why").isVisible()).isTrue();
            assertThat(opened.page().locator(".sheet").isVisible()).isTrue();
            assertThat(opened.page().locator("#comparison").isVisible()).isFalse();
            assertThat(opened.in(1, ".still").isVisible()).isFalse();
            opened.page().evaluate("document.getElementById('whole').checked = true");
            assertThat(opened.page().locator("#comparison").isVisible()).isTrue();
            for (Locator timeline : opened.in(1, ".still svg.timeline").all()) {
                assertThat(timeline.isVisible()).isTrue();
            }
            assertThat(opened.in(1, ".still svg.timeline").count()).isPositive();
            assertThat(opened.in(1, ".why").isVisible()).isTrue();
        }
    }

    @Test
    void largeTypeLeavesWhatIsReadInItsPlace(Screen screen) {
        try (Opened opened =
                screen.open(screen.pages().dethroned(), "#variant-2@2.2s").ready()) {
            opened.seeAll();
            opened.page().evaluate("Anachron.revealPlayer(Anachron.stage.film)");
            Locator heading = opened.in(2, ".tale h3").first();
            double before = requireNonNull(heading.boundingBox()).y;
            for (String type : List.of("large", "usual")) {
                opened.press("p");
                opened.settle();
                assertThat(heading.boundingBox().y).as(type).isCloseTo(before, within(8.0));
            }
        }
    }

    /** A browser prints a page that is wider than its paper smaller, all of it. */
    @Test
    void onPaperNothingIsWiderThanThePaper(Screen screen) {
        NewContextOptions paper = new NewContextOptions().setViewportSize(688, 1000);
        try (Opened opened = screen.open(screen.pages().dethroned(), "", paper).ready()) {
            opened.page().emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
            assertThat(opened.page().evaluate("document.scrollingElement.scrollWidth"))
                    .isEqualTo(688);
        }
    }

    @Test
    void inTheDarkPageAndDrawingsAreDark(Screen screen) {
        try (Opened opened = screen.open(screen.pages().dethroned()).ready()) {
            Locator canvas = opened.view(1, "timeline").locator("canvas");
            assertThat(background(opened)).isEqualTo("rgb(255, 255, 255)");
            Object light = drawing(canvas);
            opened.page()
                    .emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
            opened.settle();
            assertThat(background(opened)).isEqualTo("rgb(20, 23, 27)");
            assertThat(drawing(canvas)).isNotEqualTo(light);
            opened.page()
                    .emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
            opened.settle();
            assertThat(drawing(canvas)).isEqualTo(light);
        }
    }

    private static Object background(Opened opened) {
        return requireNonNull(
                opened.page().evaluate("getComputedStyle(document.body).backgroundColor"));
    }

    private static Object drawing(Locator canvas) {
        return requireNonNull(canvas.evaluate("canvas => canvas.toDataURL()"));
    }

    @Test
    void withoutScriptsThePageStillSaysEverything(Screen screen) {
        NewContextOptions plain = new NewContextOptions().setJavaScriptEnabled(false);
        try (Opened opened = screen.open(screen.pages().dethroned(), "", plain)) {
            assertThat(opened.page().locator("h1").textContent())
                    .isEqualTo("Can a leader that was voted out still answer reads?");
            assertThat(opened.page()
                            .locator("#numbers .scroll:first-child tr.section")
                            .allTextContents())
                    .containsExactly(
                            "Before the partition", "During the partition", "After the partition");
            for (int variant = 1; variant <= 2; variant++) {
                assertThat(opened.in(variant, ".why").isVisible()).isTrue();
                assertThat(opened.in(variant, ".still svg.timeline").first().isVisible())
                        .isTrue();
                assertThat(opened.in(variant, ".player").isVisible()).isFalse();
                assertThat(opened.in(variant, ".charts svg").count()).isPositive();
            }
            for (Locator button : opened.page().locator("button").all()) {
                assertThat(button.isVisible()).as("a button that does nothing").isFalse();
            }
        }
    }

    @Test
    void everyPictureHasATextAndEveryButtonAName(Screen screen) {
        for (Path page : List.of(screen.pages().dethroned(), screen.pages().lock())) {
            try (Opened opened = screen.open(page).ready()) {
                opened.openAllDetails();
                opened.seeAll();
                assertThat(opened.page().locator("canvas").count()).isGreaterThan(3);
                assertThat((List<?>) opened.page().evaluate(NAMELESS)).isEmpty();
            }
        }
    }

    private static final String NAMELESS = """
            () => [...document.querySelectorAll('canvas, svg, button, input, select')]
              .filter(one => !one.closest('[aria-hidden=true]'))
              .filter(one => !(one.getAttribute('aria-label') || one.getAttribute('aria-labelledby')
                || (one.tagName === 'BUTTON' && /\\p{L}/u.test(one.textContent))
                || (one.labels && one.labels.length > 0)
                || one.querySelector('title')))
              .map(one => one.outerHTML.slice(0, 120))""";

    @Test
    void theKeyboardReachesTheBarAndWorksIt(Screen screen) {
        try (Opened opened =
                screen.open(screen.pages().dethroned(), "#variant-1@2.2s").ready()) {
            Object reached = null;
            for (int tab = 0; tab < 400 && !"The next event (→)".equals(reached); tab++) {
                opened.page().keyboard().press("Tab");
                reached =
                        opened.page().evaluate("document.activeElement.getAttribute('aria-label')");
            }
            assertThat(reached).isEqualTo("The next event (→)");
            String before = opened.time();
            opened.press("Enter");
            assertThat(opened.time()).isGreaterThan(before);
        }
    }

    @Test
    void aSentenceIsFollowedByKeyboardToo(Screen screen) {
        try (Opened opened =
                screen.open(screen.pages().dethroned(), "#variant-1@0s").ready()) {
            Locator sentence = opened.in(1, ".why [data-op]").first();
            sentence.focus();
            opened.press("Enter");
            double told = Double.parseDouble(sentence.getAttribute("data-at")) / 1e9;
            assertThat(opened.seconds()).isCloseTo(told, within(1e-6)).isPositive();
            assertThat(opened.now()).contains(" x");
        }
    }
}

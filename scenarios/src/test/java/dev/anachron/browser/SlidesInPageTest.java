package dev.anachron.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Media;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The page's slides are folded away on a screen and large on paper, and its links keep the focus.
 */
@ExtendWith(Screens.class)
@Tag("long")
class SlidesInPageTest {
    private static final String PAIR = "src/test/resources/dev/anachron/shown/reveal-pair.yaml";
    private static final String FOCUS_IN_STORY = "!!document.activeElement.closest('#variant-1')";

    @Test
    void anAimedPairIsFoldedAwayOnceAndPrintedAtFullWidth(Screen screen) {
        try (Opened opened = screen.open(screen.pages().made(PAIR)).ready()) {
            Page page = opened.page();
            assertThat(page.locator(".variant ~ #slides svg").count()).isEqualTo(1);
            assertThat(page.locator("#slides svg").isVisible()).isFalse();
            page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
            Object share = page.evaluate("""
                    () => document.querySelector('#slides svg').getBoundingClientRect().width
                      / Math.min(1000, document.querySelector('main').clientWidth)""");
            assertThat(requireNonNull((Number) share).doubleValue()).isGreaterThan(0.95);
        }
    }

    @Test
    void theFocusFollowsALinkToTheStoryAndStaysAtItsEnd(Screen screen) {
        try (Opened opened = screen.open(screen.pages().made(PAIR)).ready()) {
            Page page = opened.page();
            page.locator("a.watch").click();
            assertThat(page.evaluate(FOCUS_IN_STORY)).isEqualTo(true);
            page.locator("a.skip").focus();
            opened.press("Enter");
            assertThat(page.evaluate(FOCUS_IN_STORY)).isEqualTo(true);
            while (opened.in(1, "button.next").isEnabled()) {
                opened.in(1, "button.next").click();
            }
            assertThat(page.evaluate(FOCUS_IN_STORY + " && !document.activeElement.disabled"))
                    .isEqualTo(true);
        }
    }

    @Test
    void aLessonWithoutAStoryOpensWithTheSetUp(Screen screen) {
        try (Opened opened = screen.open(screen.pages().made(PAIR), "#predict").ready()) {
            assertThat((String) opened.page().evaluate("Anachron.lesson.plan.steps[0].say"))
                    .contains("Raft · 3 nodes", "reads: local");
        }
    }
}

package dev.anachron.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import dev.anachron.Sample;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The page keeps the reader's text and actions. {@link ThreeBrowsersIT} takes the main routes in
 * other browsers.
 */
@ExtendWith(Screens.class)
@Tag("long")
class KeptWorkTest {
    private static final String WRITTEN = """
            question: Is it mine?
            duration: 2s
            cluster: { protocol: raft, nodes: 3 }
            clients: [{ name: c1, workload: { register: {} }, rate: 10/s }]
            """;
    private static final String MISTAKEN = WRITTEN.replace("raft", "rafft");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "reload",
                "Take over; ‹ Back",
                "Take over; reload; ‹ Back",
                "Take over; back",
                "Take over; reload; back",
                "Take over; ‹ Back; back; back; reload",
                "Take over; Whole report; Undo",
                "Take over; reload; Whole report; reload; Undo; reload",
                "Take over; Whole report; back; ‹ Back",
                "As it was; Undo",
                "As it was; reload; Undo",
                "As it was; back",
                "As it was; Control+z",
                "away; back"
            })
    @Sample.OneRowIn(3)
    void textSurvives(String route, Screen screen) {
        for (boolean ran : new boolean[] {true, false}) {
            try (Opened opened = editing(screen)) {
                if (ran) {
                    text(opened).fill(WRITTEN);
                    opened.click("Run").rested();
                }
                String title = opened.page().locator("h1").textContent();
                text(opened).fill(MISTAKEN);
                take(opened, route);
                assertThat(text(opened).inputValue()).isEqualTo(MISTAKEN);
                assertThat(text(opened).isVisible()).isTrue();
                assertThat(opened.page().locator("h1").textContent()).isEqualTo(title);
                assertThat(opened.page().locator(".problems li").textContent()).contains("rafft");
            }
        }
    }

    @Test
    void asItWasAndAnotherLinkShowTheirOwnText(Screen screen) {
        try (Opened opened = editing(screen)) {
            String original = text(opened).inputValue();
            text(opened).fill(WRITTEN);
            String link = opened.click("Run").rested().page().url();
            take(opened, "As it was; reload");
            assertThat(text(opened).inputValue()).isEqualTo(original);
            opened.click("Edit the scenario");
            text(opened).fill(MISTAKEN);
            opened.page().navigate(link);
            assertThat(text(opened.rested()).inputValue()).isEqualTo(WRITTEN);
            take(opened, "back");
            assertThat(text(opened).inputValue()).isEqualTo(MISTAKEN);
        }
    }

    /**
     * The page writes its address after a rest, which may end when the browser has begun to reload
     * the earlier one.
     */
    @Test
    void undoSurvivesAnAddressThatIsWrittenDuringAReload(Screen screen) {
        try (Opened opened = editing(screen)) {
            text(opened).fill(WRITTEN);
            take(opened, "Run; As it was");
            opened.page().evaluate("""
                    addEventListener('beforeunload', () => {
                      Anachron.stage.go(123e6, {});
                      Anachron.place.write();
                    })""");
            take(opened, "reload");
            assertThat(opened.page().locator(".workshop").getAttribute("open")).isNotNull();
            assertThat(opened.seconds()).isEqualTo(0.123);
            take(opened, "Undo");
            assertThat(text(opened).inputValue()).isEqualTo(WRITTEN);
        }
    }

    @Test
    void aTextThatHasRunIsInTheEditorOfTheBarePage(Screen screen) {
        try (Opened opened = editing(screen)) {
            String bare = opened.page().url().replaceFirst("#.*", "");
            text(opened).fill(WRITTEN);
            take(opened, "Run; away");
            opened.page().navigate(bare);
            assertThat(text(opened.rested()).inputValue()).isEqualTo(WRITTEN);
        }
    }

    @Test
    void anotherTakeOverBeginsAtAMovedPlayhead(Screen screen) {
        try (Opened opened =
                screen.running(screen.pages().dethroned(), "#variant-1@5s").rested()) {
            take(opened, "Take over");
            TakeOverTest.click(opened, "n2; n2: Crash");
            take(opened, "‹ Back");
            opened.page().evaluate("location.hash = '#variant-1@2.1s'");
            take(opened.rested(), "Take over");
            assertThat(opened.page().evaluate("Anachron.takenOver.run.stage.at / 1e9"))
                    .isEqualTo(2.1);
        }
    }

    @Test
    void aCorrectedTextRunsAtOnceAndSaysSoInSight(Screen screen) {
        try (Opened opened = editing(screen)) {
            text(opened).fill(MISTAKEN);
            opened.page().locator(".problems li").waitFor();
            text(opened).fill(WRITTEN + "sweep: { seeds: 1..3 }\n");
            opened.press("Control+Enter");
            assertThat(opened.rested().page().locator("h1").textContent()).isEqualTo("Is it mine?");
            assertThat(opened.page().locator(".editor .note").textContent()).contains("Done");
            assertThat(requireNonNull(opened.page().locator(".editor .note").boundingBox()).y)
                    .isBetween(0.0, 700.0);
            assertThat(opened.page().locator(".problems .notice").textContent())
                    .endsWith("anachron sweep small-election.yaml");
        }
    }

    @Test
    void aSeedThatIsNoNumberIsRefusedInWords(Screen screen) {
        try (Opened opened = editing(screen)) {
            opened.page().locator(".seed input").fill("abc");
            opened.press("Enter");
            assertThat(opened.page().locator(".workshop .status").textContent())
                    .startsWith("‘abc’ is not a seed");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"reload", "‹ Back; Take over", "back; reload; Take over"})
    void actionsAndTheirOrderSurvive(String route, Screen screen) {
        try (Opened opened = screen.running(screen.pages().dethroned(), "").rested()) {
            take(opened, "Take over");
            Locator scenario = opened.page().locator(".takeover .scenario pre");
            String untouched = scenario.textContent();
            TakeOverTest.click(opened, "n2; n2: Crash");
            String crashed = scenario.textContent();
            TakeOverTest.choose(opened, "settings.reads=read-index");
            String changed =
                    opened.rested().page().locator(".takeover .scenario pre").textContent();
            opened.page().evaluate("Anachron.takenOver.write()");
            assertThat(changed).isNotIn(crashed, untouched);

            take(opened, route);
            assertThat(scenario.textContent()).isEqualTo(changed);
            opened.click("Undo setting").rested();
            assertThat(scenario.textContent()).isEqualTo(crashed);
            opened.click("Undo").rested();
            assertThat(scenario.textContent()).isEqualTo(untouched);
        }
    }

    private static Opened editing(Screen screen) {
        return screen.running(screen.pages().made("small-election"), "")
                .rested()
                .click("Change it")
                .click("Edit the scenario");
    }

    private static Locator text(Opened opened) {
        return opened.page().locator(".editor textarea");
    }

    private static void take(Opened opened, String route) {
        for (String step : route.split("; ", -1)) {
            switch (step) {
                case "reload" -> opened.page().reload();
                case "back" -> opened.page().goBack();
                case "away" -> opened.page().navigate("about:blank");
                case "Take over" -> opened.page().locator("header .take").click();
                case "Control+z" -> text(opened).press(step);
                default -> opened.click(step);
            }
            if (!step.equals("away")) {
                opened.rested();
            }
        }
    }
}

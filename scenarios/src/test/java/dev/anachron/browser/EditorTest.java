package dev.anachron.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import dev.anachron.teach.course.Playground;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Editor, knobs, Save and "How often?" all act on the scenario and the variant that the page shows.
 */
@ExtendWith(Screens.class)
@Tag("long")
class EditorTest {
    @TempDir
    private Path folder;

    @Test
    void howOftenCountsARenamedVariantThatTheAnswerIsAbout(Screen screen) throws Exception {
        try (Opened opened = playground(screen)) {
            run(opened, "careless:", "sloppy:");
            assertThat(text(opened.click("How often?"), ".odds p:has-text('‘') >> nth=0"))
                    .startsWith("‘sloppy’");
            opened.page()
                    .evaluate(
                            "document.querySelector('.workshop [title^=\"Run it with\"]').click()");
        }
    }

    @Test
    void theSeedIsReadAsOnTheCommandLine(Screen screen) throws Exception {
        try (Opened opened = playground(screen)) {
            run(opened, "seed: 1", "seed: \"42\"");
            assertThat(text(opened, "#command")).endsWith("--seed 42");
            assertThat(opened.page().locator(".seed input").inputValue()).isEqualTo("42");
            run(opened, "seed: \"42\"", "seed: -5");
            assertThat(text(opened, "#command")).endsWith("--seed -5");
            opened.click("Another seed").rested();
            assertThat(editor(opened).inputValue()).contains("seed: -4", "# also: paxos");
            assertThat(text(opened.reload(), "#command")).endsWith("--seed -4");
            run(opened, "seed: -4", "seed: abc");
            assertThat(text(opened, ".problems li")).contains("abc");
            assertThat(text(opened, ".editor .note")).doesNotContain("Done");
        }
    }

    @Test
    void aTurnedKnobIsInTheEditorInTheSavedFileAndInTheNextRun(Screen screen) throws Exception {
        try (Opened opened = editing(screen, screen.pages().dethroned())) {
            WorkshopTest.turn(opened, "750ms");
            opened.rested();
            Path saved =
                    opened.page().waitForDownload(() -> opened.click("Save")).path();
            assertThat(Files.readString(saved))
                    .contains("for: 750ms")
                    .isEqualTo(editor(opened).inputValue());
            opened.click("Run").rested();
            assertThat(text(opened, "output[for=knob-faults-1-for]")).isEqualTo("750 ms");
            run(opened, "seed: 7", "seed: 8");
            assertThat(text(opened, "output[for=knob-faults-1-for]")).isEqualTo("750 ms");
            run(opened, "for: 750ms", "for: 2s");
            assertThat(text(opened, "output[for=knob-faults-1-for]")).isEqualTo("2 s");
        }
    }

    @Test
    void theChangesOfTheCommandAreInTheEditorAndCanBeEdited(Screen screen) {
        Path page = screen.pages()
                .made(
                        "dethroned-leader",
                        "--variant",
                        "local",
                        "--seed",
                        "3",
                        "--set",
                        "faults.1.for=2s");
        try (Opened opened = editing(screen, page)) {
            assertThat(editor(opened).inputValue()).contains("seed: 3", "for: 2s");
            run(opened, "for: 2s", "for: 1s");
            assertThat(text(opened.reload(), "#command"))
                    .isEqualTo("anachron run dethroned-leader.yaml --seed 3");
            assertThat(text(opened, "output[for=knob-faults-1-for]")).isEqualTo("1 s");
        }
    }

    @Test
    void whyTellsOfThePagesSubjectFirstAndOfEachOtherViolation(Screen screen) {
        try (Opened opened =
                screen.running(screen.pages().made("monotonic-reads"), "").rested()) {
            opened.page().evaluate("Anachron.stage.go(Anachron.stage.end, {})");
            opened.page().locator("header .take").click();
            opened.rested().click("Why?");
            assertThat(text(opened, ".explained h3")).contains("monotonic");
            String story = text(opened, ".explained ol");
            opened.page().locator(".explained .row button").first().click();
            assertThat(text(opened, ".explained h3")).contains("lineariz");
            assertThat(text(opened, ".explained ol")).isNotEmpty().isNotEqualTo(story);
        }
    }

    @Test
    void anIdleClusterHasALeaderStartsAnewAndWarnsOfTypedText(Screen screen) throws Exception {
        try (Opened opened = playground(screen)) {
            editor(opened).fill("question: Is it mine?");
            opened.click("lab-store").rested();
            assertThat(text(opened, ".takeover .picture")).containsIgnoringCase("leader");
            assertThat(text(opened, ".takeover .scenario"))
                    .contains("replaces the text that you typed");
            TakeOverTest.click(opened, "n2; n2: Crash");
            opened.click("‹ Back").rested().click("lab-store").rested();
            opened.click("Start anew").rested();
            assertThat(text(opened, ".takeover .scenario pre")).doesNotContain("crash");
            opened.click("Undo").rested();
            assertThat(text(opened, ".takeover .scenario pre")).contains("crash");
        }
    }

    private Opened playground(Screen screen) throws Exception {
        return screen.running(
                        TakeOverTest.written(
                                Playground.part("test"), folder.resolve("playground.html")),
                        "")
                .rested();
    }

    private static Opened editing(Screen screen, Path page) {
        return screen.running(page, "").rested().click("Change it").click("Edit the scenario");
    }

    private static void run(Opened opened, String old, String now) {
        assertThat(editor(opened).inputValue()).contains(old);
        editor(opened).fill(editor(opened).inputValue().replace(old, now));
        opened.press("Control+Enter");
        opened.rested();
    }

    private static Locator editor(Opened opened) {
        return opened.page().locator(".editor textarea");
    }

    private static String text(Opened opened, String selector) {
        return requireNonNull(opened.page().locator(selector).textContent());
    }
}

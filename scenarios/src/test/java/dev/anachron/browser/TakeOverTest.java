package dev.anachron.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.anachron.Sample;
import dev.anachron.cli.Ran;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.page.PageView;
import dev.anachron.page.ReportPage;
import dev.anachron.page.ReportPage.Place;
import dev.anachron.player.FilmText;
import dev.anachron.report.content.Report;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.teach.course.ChallengePage;
import dev.anachron.teach.course.Courses;
import dev.anachron.teach.course.Site;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** A reader takes over a run. */
@ExtendWith(Screens.class)
@Tag("long")
@Sample.OneTestIn(3)
class TakeOverTest {
    private static final Library LIBRARY = new Library();
    private static final String STALE_READ =
            "n3; n3: Cut off from n1, n2; +1 s; c2; c2: Write x = 2 at n1; +1 s; c1; c1: Read x at n3; +0.1 s";

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/course/solutions.csv", delimiter = '|')
    @Sample.OneRowIn(5)
    void anExerciseIsSolvedByClicks(
            String scenario, String clicks, @Nullable String wrong, String right, Screen screen)
            throws Exception {
        try (Opened opened = screen.running(exercise(scenario), "")) {
            assertThat(progress(opened)).isEqualTo("not-reached");
            click(opened, clicks);
            assertThat(progress(opened)).isEqualTo("reached");

            if (wrong != null) {
                choose(opened, wrong);
                assertThat(progress(opened)).isIn("still-broken", "not-serving");
                click(opened, "Undo setting");
            }
            choose(opened, right);
            assertThat(progress(opened)).isEqualTo("solved");
        }
    }

    @Test
    void aFalseRemedyIsAttackedAndATrueOneIsKept(Screen screen) throws Exception {
        try (Opened opened =
                screen.running(written(challenge("monotonic-reads").withCounterattacks()), "")) {
            Page page = opened.page();
            current(opened);
            click(
                    opened,
                    "n3; n3: Cut off from n1, n2; +1 s; c2; c2: Write x = 2 at n2; +1 s; c2: Read x at n2; +0.1 s; c2: Read x at n3; +0.1 s");
            assertThat(progress(opened)).isEqualTo("reached");
            opened.isAccessible();
            choose(opened, "c2.guarantee=read-your-writes");
            assertThat(page.locator(".walkthrough .concept").textContent())
                    .isEqualTo("Your setting stops your attack. Watch this one.");
            assertThat(page.locator(".takeover > .controls").isVisible()).isFalse();
            StringBuilder cards = new StringBuilder();
            while (page.locator(".walkthrough .ways").count() == 0) {
                cards.append(page.locator(".words-of-step").textContent());
                page.locator(".walkthrough .next").click();
            }
            assertThat(cards).contains("c2 asks n3: read x.").doesNotContain("asks:");
            assertThat(page.locator(".walkthrough [data-party=c2]").textContent())
                    .contains("got old 1");
            assertThat(page.locator(".words-of-step").textContent())
                    .contains("an older value after a newer one")
                    .doesNotContain("holds", "; then");
            page.locator(".walkthrough .next").click();
            assertThat(progress(opened)).isEqualTo("countered");
            assertThat(page.locator(".takeover > .controls").isVisible()).isTrue();
            assertThat(page.evaluate("Anachron.resultsText()")).isEqualTo("No results yet.");
            choose(opened, "c2.guarantee=monotonic-reads");
            opened.until("Anachron.resultsText().includes(location.hash)");
            page.reload();
            assertThat(progress(opened)).isEqualTo("solved");
            assertThat(page.locator(".progress").textContent()).doesNotContain("came with a link");

            String link = page.url();
            page.navigate("about:blank");
            page.navigate(link);
            assertThat(progress(opened)).isEqualTo("solved");
            assertThat(page.locator(".progress").textContent()).doesNotContain("came with a link");
            assertThat(page.title()).doesNotContain("seed");

            page.navigate("about:blank");
            page.navigate(link.replaceFirst("#.*", ""));
            assertThat(progress(opened)).isEqualTo("solved");

            page.evaluate("localStorage.clear()");
            page.navigate("about:blank");
            page.navigate(link);
            assertThat(progress(opened)).isEqualTo("solved");
            assertThat(page.locator(".progress").textContent()).contains("came with a link");
            assertThat(page.evaluate("Anachron.resultsText()")).isEqualTo("No results yet.");
        }
    }

    @Test
    void aVoteSaysWhetherItIsGranted(Screen screen) throws Exception {
        try (Opened opened = screen.running(exercise("dethroned-leader"), "")) {
            current(opened);
            click(opened, "n1; n1: Fire; until yes; yes");
            assertThat(opened.page().locator(".takeover .fields").textContent())
                    .matches("VoteReply term=\\d granted");
        }
    }

    @Test
    void anExerciseIsSolvedByKeyboardAlone(Screen screen) throws Exception {
        try (Opened opened = screen.running(exercise("dethroned-leader"), "")) {
            for (String step : STALE_READ.split("; ", -1)) {
                current(opened);
                if (step.startsWith("+")) {
                    opened.press(step.equals("+1 s") ? "S" : "s");
                } else {
                    tabTo(opened, button(opened, step));
                    opened.press("Enter");
                }
            }
            assertThat(progress(opened)).isEqualTo("reached");
            tabTo(opened, opened.page().locator("[data-path$=reads]"));
            opened.press("ArrowDown");

            assertThat(progress(opened)).isEqualTo("solved");
        }
    }

    @Test
    void theVerdictFollowsThePlayheadAndTheRunCanBeKept(Screen screen) throws Exception {
        Path report = screen.pages()
                .made("dethroned-leader", "--variant", "local", "--set", "duration=3s");
        String link;
        String hash;
        try (Opened opened = screen.running(report, "#variant-1@2.2s").ready()) {
            Page page = opened.page();
            Locator verdict = page.locator(".so-far");
            page.locator("html.runs main [data-party=n2]").click();
            current(opened);
            assertThat(verdict.textContent())
                    .contains("up to 2.200 s", "Held so far", "linearizability")
                    .doesNotContain("Violated");

            click(opened, "n2: Crash; +0.1 s");
            assertThat(verdict.textContent()).doesNotContain("Violated");
            assertThat(page.locator(".offers").textContent())
                    .contains("Restart", "Heal")
                    .doesNotContain("Crash", "Pause");

            click(opened, "Undo; +0.1 s; Heal; Why?");
            assertThat(verdict.textContent()).contains("Violated: linearizability");
            page.locator(".explained .when").first().click();
            current(opened);
            assertThat(verdict.textContent()).doesNotContain("Violated");

            hash = page.locator(".takeover .hash").textContent();
            Path saved = folder.resolve("saved.yaml");
            page.waitForDownload(() -> button(opened, "Save").click()).saveAs(saved);
            assertThat(saved).content().contains("for: 300ms");
            assertThat(Ran.of(
                                    "run",
                                    saved.toString(),
                                    "--json",
                                    "--no-report",
                                    "--out",
                                    folder.resolve("out").toString())
                            .out())
                    .contains(hash);
            link = String.valueOf(
                    page.evaluate("Anachron.takenOver.write().then(() => location.hash)"));
        }
        try (Opened opened = screen.running(report, link)) {
            current(opened);
            assertThat(opened.page().locator(".takeover .hash").textContent()).isEqualTo(hash);
            button(opened, "Whole report").click();
            opened.until("!Anachron.experiment.running && Anachron.experiment.isEdited()");
            assertThat(opened.page().locator("body").textContent()).contains(hash);
        }
    }

    @Test
    void withoutAnEngineThePageSaysHowToGetIt(Screen screen) throws Exception {
        Path report = screen.pages().made("small-election");
        Path without = Files.writeString(
                folder.resolve("without.html"),
                Files.readString(report).replace(" data-engine=\"wasm\"", ""));
        try (Opened opened = screen.open(without).ready()) {
            assertThat(opened.page().locator(".no-engine:visible").textContent())
                    .contains("ANACHRON_ENGINE=yes");
        }
    }

    private static void tabTo(Opened opened, Locator wanted) {
        for (int i = 0;
                !requireNonNull(wanted.evaluate("one => one === document.activeElement"))
                        .equals(true);
                i++) {
            assertThat(i).as("presses of Tab to %s", wanted).isLessThan(60);
            boolean later = requireNonNull(wanted.evaluate(
                            "one => (document.activeElement.compareDocumentPosition(one) & 4) > 0"))
                    .equals(true);
            opened.page().keyboard().press(later ? "Tab" : "Shift+Tab");
        }
    }

    static void click(Opened opened, String steps) {
        for (String step : steps.split("; ", -1)) {
            if (step.startsWith("until ")) {
                for (int i = 0;
                        i < 20
                                && button(opened, step.substring("until ".length()))
                                                .count()
                                        == 0;
                        i++) {
                    click(opened, "Next message");
                }
            } else {
                button(opened, step).click();
                current(opened);
            }
        }
    }

    private static Locator button(Opened opened, String name) {
        return opened.page()
                .locator(".takeover")
                .locator("button[data-party='" + name + "'], button[aria-label^='" + name
                        + "'], button:text-is('" + name + "')")
                .first();
    }

    static void choose(Opened opened, String setting) {
        String[] parts = setting.split("=", -1);
        opened.page().locator("[data-path$='" + parts[0] + "']").selectOption(parts[1]);
    }

    private static void current(Opened opened) {
        opened.until("Anachron.takenOver?.run?.isCurrent()");
    }

    static String progress(Opened opened) {
        current(opened);
        opened.until("document.querySelector('.progress').dataset.state !== ''");
        return requireNonNull(opened.page().locator(".progress").getAttribute("data-state"));
    }

    private Path exercise(String scenario) throws Exception {
        return written(challenge(scenario));
    }

    private static ChallengePage challenge(String scenario) throws Exception {
        return ChallengePage.all(
                        Courses.shipped(LIBRARY.names()), Map.of(scenario, LIBRARY.find(scenario)))
                .get(0);
    }

    private Path written(ChallengePage page) throws Exception {
        return written(page.part("test"), folder.resolve(page.file()));
    }

    static Path written(Site.Part part, Path file) throws Exception {
        Report report = Runs.shown(Runs.report(
                part.loaded().scenario(),
                Simulation::run,
                Progress.NONE,
                UnaryOperator.identity(),
                new Runs.Maker("test", part.command())));
        return Files.writeString(
                file,
                ReportPage.html(
                        PageView.of(report, FilmText::of), part.request(), Place.NONE, false));
    }
}

package dev.anachron.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * The pages of the built jar run its engines in Chromium, Firefox and WebKit. Screenshots go to
 * {@code target}.
 */
@Tag("package")
class ThreeBrowsersIT {
    private static final String SETTLED =
            "Anachron.experiment?.wanted === %d && !Anachron.experiment.running";
    private static final String TAKEN_OVER = "Anachron.takenOver?.run?.isCurrent()";
    private static final String TAKE_OVER = "//header//*[contains(@class, 'take')]";

    /** An empty module, packed. It compiles, and fails only when it starts. */
    private static final String NO_ENGINE = "XQAAgAAIAAAAAAAAAAAAGU/r+CfFtIsZ///+nGAA";

    @TempDir
    private static Path folder;

    @BeforeAll
    static void writePages() throws Exception {
        jar("run", "dethroned-leader", "--variant", "local", "--charts", "none", "--out", "run");
        jar("site", "small-election", "--out", "site");
        replace("site/simulator.js", "site/simulator.js", "(textContent = ')[^']+");
        replace("run/report.html", "broken.html", "(data-engine=\"wasm\">)[^<]+");
    }

    @ParameterizedTest
    @EnumSource
    @Sample.OneRowIn(3)
    void thePageComputesWhatTheCommandDoes(WebDriver.Browser kind) throws Exception {
        try (WebDriver browser = WebDriver.start(kind, folder)) {
            browser.open(folder.resolve("run/report.html"));
            turnsAKnob(browser);
            takesOver(browser);
            browser.saveScreenshot(Path.of("target", "take-over-" + kind + ".png"));
        }
    }

    @ParameterizedTest
    @EnumSource
    @Sample.OneRowIn(3)
    void aFailedStartFallsBackOrSaysWhatToDo(WebDriver.Browser kind) throws Exception {
        try (WebDriver browser = WebDriver.start(kind, folder)) {
            // After a failed start, a site falls back to the engine in JavaScript.
            browser.open(folder.resolve("site/small-election.html"));
            takesOver(browser);
            assertThat(browser.value(
                            "document.querySelectorAll('[data-engine=javascript]').length"))
                    .isEqualTo("1");

            // A single page has no other engine, and says what to do.
            browser.open(folder.resolve("broken.html"));
            browser.until("Anachron.experiment");
            browser.click(TAKE_OVER);
            browser.until(
                    "document.body.innerText.includes('could not start in this browser. Reload the page')");
            browser.saveScreenshot(Path.of("target", "no-engine-" + kind + ".png"));
        }
    }

    @ParameterizedTest
    @EnumSource
    @Sample.OneRowIn(3)
    void theEditorKeepsItsText(WebDriver.Browser kind) throws Exception {
        try (WebDriver browser = WebDriver.start(kind, folder)) {
            browser.open(folder.resolve("run/report.html"));
            take(browser, "Change it; Edit the scenario");
            browser.type("//textarea", "# mine\n");
            take(browser, "Run");
            browser.type("//textarea", "mistake: [");
            for (String route : List.of(
                    "reload",
                    "Take over; reload; ‹ Back",
                    "Take over; back",
                    "Take over; Whole report; Undo",
                    "As it was; reload; Undo",
                    "As it was; back")) {
                take(browser, route);
                assertThat(browser.value("document.querySelector('textarea').value"))
                        .as(route)
                        .contains("# mine", "mistake: [");
                assertThat(browser.value("Anachron.experiment.yaml"))
                        .as(route)
                        .contains("# mine")
                        .doesNotContain("mistake: [");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    @Sample.OneRowIn(3)
    void shownAnswersMakeTheNextRoundPractice(WebDriver.Browser kind) throws Exception {
        String atEnd = "Anachron.lesson.number === Anachron.lesson.plan.steps.length";
        try (WebDriver browser = WebDriver.start(kind, folder)) {
            browser.open(folder.resolve("run/report.html"));
            browser.until("window.Anachron?.experiment");
            browser.value("location.hash = '#predict'");
            browser.until("Anachron.lesson");
            while (browser.value(atEnd).equals("false")) {
                browser.press(WebDriver.ARROW_RIGHT);
            }
            assertThat(browser.value("Anachron.resultsText()")).contains(": 0 of ");
            browser.reload();
            browser.until("window.Anachron?.lesson?.number === 0");
            while (browser.value(atEnd).equals("false")) {
                browser.click("//div[@class = 'choices']//button[@class = 'choice' or . = 'Next']");
            }
            assertThat(browser.value("document.querySelector('.words-of-step').textContent"))
                    .contains("You predicted 0 of ");
        }
    }

    private static void take(WebDriver browser, String route) throws Exception {
        for (String step : route.split("; ", -1)) {
            browser.until(Opened.RESTED);
            switch (step) {
                case "reload" -> browser.reload();
                case "back" -> {
                    browser.value(
                            "addEventListener('hashchange', () => { window.arrived = true; }), window.arrived = false");
                    browser.back();
                    browser.until("window.arrived !== false");
                }
                case "Take over" -> browser.click(TAKE_OVER);
                case "‹ Back" -> browser.click("//dialog//button[. = '‹ Back']");
                default -> browser.click("//*[self::button or self::summary][. = '" + step + "']");
            }
        }
        browser.until(Opened.RESTED);
    }

    private static void turnsAKnob(WebDriver browser) throws Exception {
        browser.until(SETTLED.formatted(0));
        browser.click("//summary[. = 'Change it']");
        browser.value("document.getElementById('knob-faults-1-for').focus()");
        browser.press(WebDriver.ARROW_LEFT);
        browser.until(SETTLED.formatted(1));
        assertThat(browser.value("Anachron.experiment.problem")).isEmpty();
        String hash =
                hash("dethroned-leader", "--variant", "local", "--set", "faults.1.for=3750ms");
        assertThat(browser.value("document.body.textContent.includes('" + hash + "')"))
                .isEqualTo("true");
    }

    private static void takesOver(WebDriver browser) throws Exception {
        browser.until("Anachron.experiment");
        browser.click(TAKE_OVER);
        browser.until(TAKEN_OVER);
        for (String name : List.of("n2", "n2: Crash", "+1 s")) {
            browser.click(
                    "//*[contains(@class, 'takeover')]//button[@data-party = '%1$s' or @aria-label = '%1$s' or . = '%1$s']"
                            .formatted(name));
            browser.until(TAKEN_OVER);
        }
        Path saved = Files.writeString(
                folder.resolve("saved.yaml"),
                browser.value("document.querySelector('.takeover .scenario pre').textContent"));
        assertThat(saved).content().contains("crash: n2");
        assertThat(browser.value("document.querySelector('.takeover .hash').textContent"))
                .isEqualTo(hash(saved.toString()));
    }

    private static String hash(String... arguments) throws IOException {
        Ran ran = Ran.of(Stream.concat(
                        Stream.of(
                                "run",
                                "--json",
                                "--no-report",
                                "--out",
                                Files.createTempDirectory(folder, "again").toString()),
                        Stream.of(arguments))
                .toArray(String[]::new));
        return new JsonMapper().readTree(ran.out()).at("/variants/0/traceHash").stringValue();
    }

    private static void replace(String from, String to, String engine) throws IOException {
        Files.writeString(
                folder.resolve(to),
                Files.readString(folder.resolve(from)).replaceFirst(engine, "$1" + NO_ENGINE));
    }

    private static void jar(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-jar",
                Path.of("target/anachron.jar").toAbsolutePath().toString()));
        command.addAll(List.of(arguments));
        Path log = folder.resolve("jar.log");
        int code = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        assertThat(code).as(Files.readString(log)).isZero();
    }
}

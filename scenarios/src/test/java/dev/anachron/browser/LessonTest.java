package dev.anachron.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ReducedMotion;
import dev.anachron.Golden;
import dev.anachron.Sample;
import dev.anachron.library.Library;
import dev.anachron.load.Source;
import dev.anachron.load.course.LessonScript;
import dev.anachron.load.course.Syllabus;
import dev.anachron.report.search.SearchOutcome;
import dev.anachron.result.SiteFolder;
import dev.anachron.search.sweep.Experiment;
import dev.anachron.teach.course.Courses;
import dev.anachron.teach.course.Site;
import dev.anachron.teach.course.SiteMap;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scripted lessons, the questions about a report, and an embedded run. */
@ExtendWith(Screens.class)
@Tag("long")
@Sample.OneTestIn(2)
class LessonTest {

    /**
     * The answer of a read is not on its way yet, and whoever leads from the beginning is no
     * question.
     */
    @ParameterizedTest
    @CsvSource({"gc-pause-lock, register", "sharded-session, one-marker", "shopping-cart, dotted"})
    void everyQuestionIsOpenWhenItIsAsked(String scenario, String variant, Screen screen) {
        Path report = screen.pages().made(scenario, "--variant", variant);
        try (Opened opened = screen.open(report).ready()) {
            opened.page()
                    .evaluate(
                            "document.querySelectorAll('[data-own=true]').forEach(one => one.remove())");
            assertThat(opened.page().evaluate(OPEN_QUESTIONS)).isEqualTo("");
        }
    }

    /** Says which questions have not exactly one right answer that is still to come. */
    private static final String OPEN_QUESTIONS = """
            () => Anachron.stage.films.flatMap(film => {
              Anachron.stage.film = film;
              const asked = Anachron.questions(Anachron.stage);
              return asked.map((question, place) => {
                const many = question.choices.filter(choice => /^[[{]/.test(choice)).length;
                const leading = film.moments.filter(moment => moment.kind === 'leader'
                  && moment.atNanos > question.stop && moment.atNanos < question.at).length;
                const wrong = [
                  question.stop < 0 || question.stop >= question.at ? 'not before its answer' : '',
                  place > 0 && question.stop < asked[place - 1].at ? 'gives another away' : '',
                  question.choices.length < 2 ? 'no choice' : '',
                  new Set(question.choices).size < question.choices.length ? 'twice the same' : '',
                  question.choices.includes(question.right) ? '' : 'no right one',
                  many % question.choices.length ? 'the right one looks different' : '',
                  question.kind === 'leader' && leading > 0 ? 'somebody else leads first' : '',
                  question.kind === 'read' && question.stop > film.operations.invoked[question.row]
                    && place === 0 ? 'may be answered' : '' ].filter(one => one);
                return wrong.map(one => film.variant + ': ' + question.ask + ' ' + one);
              }).flat();
            }).join('; ')""";

    /** Goes through all cards again, and measures them. */
    private static final String FLAWS = """
            () => {
              const lesson = Anachron.lesson;
              const all = selector => Array.from(lesson.root.querySelectorAll(selector));
              const places = new Map();
              let next = Infinity;
              lesson.attempt.own.clear();
              return lesson.plan.steps.flatMap((step, number) => {
                lesson.show(number);
                const under = all('.choice').some(one => one.getBoundingClientRect().bottom > next);
                lesson.attempt.own.set(number, 0);
                lesson.show(number);
                next = all('.next')[0].getBoundingClientRect().top;
                const place = all('.fitted:not([hidden]) .party').map(one => one.style.translate).join();
                places.set(step.film, places.get(step.film) || place);
                return [under && 'a choice in the place of Next', place && place !== places.get(step.film) && 'nodes move',
                  all('.fitted:not([hidden]) .party').some(one => one.title.split(' = ').length > one.textContent.split(' = ').length) && 'a key is missing',
                  /quorum|linearizable/.test(all('.chart text').map(one => one.textContent)) && 'a later term in a chart',
                  ...all('.chart, .step-diagram, .value, .detail').filter(one => one.scrollWidth > one.clientWidth)
                    .map(one => one.textContent + ' is cut')].filter(Boolean).map(flaw => number + ': ' + flaw);
              }).join('; ');
            }""";

    private static NewContextOptions phone() {
        return new NewContextOptions().setViewportSize(390, 664);
    }

    /** The stored file shows whether each card's words fit its picture. */
    @Test
    void theLessonsShowWhatTheySay(Screen screen, @TempDir Path folder) throws Exception {
        Library library = new Library();
        Syllabus course = Courses.shipped(library.names());
        Map<String, LessonScript> scripts = new LinkedHashMap<>();
        for (Syllabus.Lesson lesson : course.lessons()) {
            scripts.put(
                    lesson.scenario(), LessonScript.read(Objects.requireNonNull(lesson.steps())));
        }
        List<String> all = List.copyOf(scripts.keySet());
        List<String> names = Golden.isRewritten() ? all : Sample.of(all, 3);
        try (SiteFolder files = SiteFolder.begin(folder.resolve("site"))) {
            Site site = new Site(
                    files,
                    folder,
                    "test",
                    new SiteMap(course, all, List.of(), List.of(), scripts),
                    "");
            site.write("price-of-distance", Experiment.of(library.find("price-of-distance")));
            for (String name : names) {
                assertThat(site.write(name, Objects.requireNonNull(scripts.get(name))))
                        .as(name)
                        .isEqualTo(SearchOutcome.MET);
            }
            site.finish(List.of(), null);
        }
        List<String> cards = new ArrayList<>();
        List<String> flaws = new ArrayList<>();
        for (String name : names) {
            try (Opened opened = screen.open(
                    folder.resolve("site").resolve(SiteMap.lessonPage(name)), "", phone())) {
                cards.add("# " + name + "\n"
                        + String.join("\n", Student.finishLesson(opened.ready())));
                flaws.add(requireNonNull(opened.page().evaluate(FLAWS)).toString());
            }
        }
        Path stored = Path.of("src/test/resources/browser/lessons.txt");
        if (Golden.isRewritten()) {
            Files.write(stored, cards);
        }
        assertThat(flaws).containsOnly("");
        List<String> lessons =
                List.of(String.join("\n", Files.readAllLines(stored)).split("\n(?=# )", -1));
        assertThat(lessons).hasSameSizeAs(all);
        assertThat(cards)
                .isEqualTo(names.stream()
                        .map(name -> lessons.get(all.indexOf(name)))
                        .toList());
        try (Opened opened =
                screen.open(folder.resolve("site/experiments/price-of-distance.html"))) {
            opened.isAccessible();
        }
    }

    @Test
    void aReportTellsNothingBeforeTheChoice(Screen screen) {
        try (Opened opened =
                screen.open(screen.pages().dethroned(), "#predict", phone()).ready()) {
            List<String> cards = Student.finishLesson(opened);
            String story =
                    requireNonNull(opened.in(1, "> .about").textContent()).strip();
            assertThat(cards)
                    .filteredOn(card -> card.contains(story))
                    .isNotEmpty()
                    .allMatch(card -> card.startsWith("✓") || card.startsWith("✕"));
            assertThat(cards).anyMatch(card -> card.contains("got old "));
            opened.isAccessible();
            opened.page().locator(".choices :text('Close')").click();
            assertThat(opened.page().locator("header .lead").isVisible()).isTrue();
            opened.isAccessible();
        }
    }

    @Test
    void theAnswerIsHiddenWhileThePageLoads(Screen screen, @TempDir Path folder) throws Exception {
        String page = Files.readString(screen.pages().dethroned());
        try (Opened opened = screen.open(
                Files.writeString(
                        folder.resolve("half.html"), page.substring(0, page.indexOf("</main>"))),
                "#predict")) {
            assertThat(opened.page().locator("header .lead").textContent()).isNotBlank();
            assertThat(opened.page().locator("body").innerText()).isBlank();
        }
    }

    @ParameterizedTest
    @CsvSource({"'#predict', 900, 520", "'#embed=local@2.3s', 900, 520", "'#embed@1s', 360, 360"})
    void aFrameShowsTheWholeClusterAndLeavesItsHostAlone(
            String fragment, int width, int height, Screen screen) throws Exception {
        Path notes = Files.writeString(
                screen.pages().dethroned().resolveSibling("notes.html"),
                "<p style='height:1500px'>Notes</p><iframe width=%s height=%s></iframe>"
                        .formatted(width, height));
        try (Opened opened = CourseTest.withLinks(screen.open(notes))) {
            Page page = opened.page();
            page.emulateMedia(
                    new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
            page.evaluate(
                    "to => document.querySelector('iframe').src = to", "report.html" + fragment);
            page.frameLocator("iframe").locator(".walkthrough").waitFor();
            opened.settle();
            assertThat(page.evaluate("scrollY + document.activeElement.tagName"))
                    .isEqualTo("0BODY");
            page.locator("iframe").scrollIntoViewIfNeeded();
            page.frameLocator("iframe").locator(".walkthrough [data-party=n3]").click();
            assertThat(page.frameLocator("iframe")
                            .locator(".walkthrough .fields")
                            .textContent())
                    .contains("term: ");
            opened.settle();
            assertThat(page.frames().get(1).evaluate(Student.ALL_IN_SIGHT)).isEqualTo(true);
        }
    }

    @Test
    void theExampleOfTheManualIsALesson() throws Exception {
        assertThat(LessonScript.read(Source.read("../docs/examples/my-steps.yaml", "steps"))
                        .steps())
                .hasSize(4);
    }
}

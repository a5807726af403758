package dev.anachron.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ReducedMotion;
import dev.anachron.Sample;
import dev.anachron.cli.Ran;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What a browser keeps of a student's way through a course, and how its pages lead to each other.
 */
@ExtendWith(Screens.class)
@Tag("long")
@Sample.OneTestIn(2)
class ProgressTest {
    /** The first choice is right in both of its questions. */
    private static final String FIRST = "lesson-monotonic-reads.html";

    private static final String TITLE = "1. One server, and then three";
    private static final String NONE = "No results yet.";
    private static final int RIGHT = 0;
    private static final int WRONG = 1;

    @TempDir
    private static Path folder;

    @BeforeAll
    static void writeSite() throws Exception {
        Path syllabus = Files.writeString(folder.resolve("syllabus.yaml"), """
                course: Own
                lessons:
                  - { scenario: monotonic-reads, steps: monotonic-reads }
                  - { scenario: one-then-zero, steps: one-then-zero }
                  - { scenario: split-vote, steps: split-vote }
                  - scenario: quorum-overlap
                    questions: [{ ask: "What does R + W > N guarantee?", answer: An overlap. }]
                levels: { first: [monotonic-reads] }
                """);
        Ran ran = Ran.of(
                "site",
                "--out",
                folder.resolve("site").toString(),
                "--syllabus",
                syllabus.toString(),
                "--course-only");
        assertThat(ran.code()).as(ran.err()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"#11&6=1&9=1", "#99&3=7", "#7&6=1", "#11&6=9"})
    void aLinkNeverBecomesTheScore(String fragment, Screen screen) {
        try (Opened opened = site(screen)) {
            visit(opened, FIRST + fragment);
            assertThat(card(opened)).doesNotContain("You predicted");
            assertThat(results(opened)).isEqualTo(NONE);
            assertThat(index(opened)).containsOnly("Begin");

            visit(opened, FIRST);
            finish(opened, RIGHT);
            assertThat(results(opened)).isEqualTo(TITLE + ": 2 of 2");
        }
    }

    @Test
    void aLinkShowsItsAnswersAndLetsTheReaderAnswer(Screen screen) {
        try (Opened opened = site(screen)) {
            visit(opened, FIRST + "#7&6=1&9=1");
            finish(opened, RIGHT);
            opened.page().reload();
            assertThat(card(opened)).contains("This link predicted 0 of 2.", "do not count");
            assertThat(results(opened)).isEqualTo(NONE);
            opened.isAccessible();

            opened.page().getByText("Answer yourself").click();
            finish(opened, RIGHT);
            // The link has shown the second answer.
            assertThat(card(opened)).contains("You predicted 1 of 2.", "practice: 2 of 2");
            assertThat(opened.page().url()).endsWith("#11");
        }
    }

    @Test
    void aQuestionThatWasSkippedInAFinishedRoundStaysWrong(Screen screen) {
        try (Opened opened = site(screen)) {
            visit(opened, FIRST);
            Page page = opened.ready().page();
            Locator choices = page.locator(".walkthrough .choice");
            while (choices.count() == 0) {
                page.locator(".choices .next").click();
            }
            choices.nth(RIGHT).click();
            while (page.locator(".question .ways").count() == 0) {
                page.keyboard().press("ArrowRight");
            }
            visit(opened, FIRST);
            page.reload();
            finish(opened, RIGHT);
            assertThat(results(opened)).isEqualTo(TITLE + ": 1 of 2");
        }
    }

    @Test
    void aQuestionThatWasNeverShownStaysOpen(Screen screen) {
        try (Opened opened = site(screen)) {
            visit(opened, FIRST + "#7");
            finish(opened, RIGHT);
            assertThat(card(opened)).contains("1 of 2, 1 still open.").doesNotContain("practice");
            assertThat(results(opened)).isEqualTo(TITLE + ": 1 of 2, 1 still open");

            visit(opened, FIRST);
            finish(opened, RIGHT);
            assertThat(results(opened)).isEqualTo(TITLE + ": 2 of 2");
        }
    }

    @Test
    void afterASkippedLessonTheNextRoundIsPractice(Screen screen) {
        try (Opened opened = site(screen)) {
            visit(opened, FIRST);
            Page page = opened.ready().page();
            while (page.locator(".question .ways").count() == 0) {
                page.keyboard().press("ArrowRight");
            }
            visit(opened, FIRST);
            finish(opened, RIGHT);
            assertThat(card(opened)).contains("You predicted 0 of 2.", "practice: 2 of 2");
            assertThat(results(opened)).isEqualTo(TITLE + ": 0 of 2");
        }
    }

    @Test
    void theFirstAnswersAreShownAndCopiedUntilTheyAreReset(Screen screen) {
        try (Opened opened = site(screen)) {
            Page page = opened.page();
            visit(opened, FIRST);
            finish(opened, WRONG);
            visit(opened, FIRST);
            page.reload();
            finish(opened, RIGHT);
            assertThat(card(opened))
                    .contains(
                            "You predicted 0 of 2.", "Only your first answer", "practice: 2 of 2");
            assertThat(results(opened)).isEqualTo(TITLE + ": 0 of 2");
            opened.isAccessible();

            reset(page);
            assertThat(results(opened)).isEqualTo(NONE);
            finish(opened, RIGHT);
            assertThat(index(opened)).startsWith("Again (2 of 2)", "Begin");
            assertThat(page.locator("a.main").textContent()).isEqualTo("Continue with lesson 2");
            assertThat(page.locator("a.main").getAttribute("href")).contains("one-then-zero");

            reset(page);
            assertThat(page.locator("a.main").textContent()).isEqualTo("Begin with lesson 1");
            assertThat(index(opened)).containsOnly("Begin");
            assertThat(results(opened)).isEqualTo(NONE);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST, "quorum-overlap.html#predict"})
    void anUnfinishedLessonReopensAsItWasLeft(String lesson, Screen screen) {
        try (Opened opened = site(screen)) {
            Page page = opened.page();
            visit(opened, lesson);
            while (page.locator(".walkthrough .choice").count() == 0) {
                page.locator(".choices .next").click();
            }
            page.locator(".walkthrough .choice").nth(WRONG).click();
            String left = card(opened);
            assertThat(index(opened)).containsOnlyOnce("Continue");
            assertThat(page.locator("a.main").getAttribute("href")).isEqualTo(lesson);

            visit(opened, lesson);
            assertThat(card(opened)).isEqualTo(left);
        }
    }

    @Test
    void resultsOfTheFirstReleaseStayAndAreCopiedInTheOrderOfTheCourse(Screen screen) {
        try (Opened opened = site(screen)) {
            opened.page().evaluate("""
                    () => {
                      localStorage.setItem('anachron-solved', '{"older":[2],"one-then-zero":[1]}');
                      localStorage.setItem('anachron-results', JSON.stringify({
                        'lesson-split-vote.html': { title: '3. Votes', text: '1 of 3', link: '' },
                        'one-then-zero 1': { title: 'Mend it', text: 'solved', link: 'exercises-one-then-zero.html#&seed=2' },
                        'lesson-monotonic-reads.html': { title: '1. Copies', text: '1 of 2', link: '' } }));
                    }""");
            visit(opened, FIRST);
            finish(opened, RIGHT);
            assertThat(card(opened)).contains("You predicted 1 of 2.");
            String copied = results(opened);
            assertThat(copied.lines())
                    .startsWith(
                            "1. Copies: 1 of 2",
                            "Mend it: solved",
                            "exercises-one-then-zero.html#&seed=2",
                            "3. Votes: 1 of 3",
                            "older 2: solved");
            assertThat(index(opened))
                    .containsExactly("Again (1 of 2)", "Begin", "Again (1 of 3)", "Begin");
            assertThat(results(opened)).isEqualTo(copied);
        }
    }

    @Test
    void twoReportsOfOneNameKeepTheirOwnScores(Screen screen) {
        try (Opened opened = screen.open(screen.pages().dethroned(), "#predict").ready()) {
            finish(opened, 0);
            String other = screen.pages().lock().toUri().toString();
            opened.page().route(url -> url.startsWith(other), route -> route.resume());
            opened.page().navigate(other + "#predict");
            finish(opened.ready(), 0);
            assertThat(results(opened).lines()).hasSize(2);
        }
    }

    @Test
    void theCatalogueFindsTheTopicsOfLessonsAndKeepsItsFilter(Screen screen) {
        try (Opened opened = site(screen)) {
            Page page = opened.page();
            visit(opened, "catalogue.html");
            for (String topic : List.of("leader election", "consensus", "FLP")) {
                assertThat(CourseTest.found(page, topic)).as(topic).containsExactly("split-vote");
            }
            assertThat(CourseTest.found(page, "linearizability")).contains("one-then-zero");
            assertThat(CourseTest.found(page, "R + W > N")).containsExactly("quorum-overlap");
            for (String example : requireNonNull(page.locator("#find").getAttribute("placeholder"))
                    .split(",", -1)) {
                assertThat(CourseTest.found(page, example)).as(example).isNotEmpty();
            }

            CourseTest.found(page, "raft");
            page.locator("button:text('first level')").click();
            CourseTest.follow(opened, page.locator(".card:visible"), "monotonic-reads.html");
            page.goBack();
            assertThat(page.locator("[aria-pressed=true]").textContent()).isEqualTo("first level");
            assertThat(page.locator("#find").inputValue()).isEqualTo("raft");
            assertThat(page.locator(".card:visible").count()).isEqualTo(1);
        }
    }

    @Test
    void theManualLeadsToTheCourseAndTheGalleryToItsLessons(Screen screen) {
        try (Opened opened = site(screen)) {
            Page page = opened.page();
            visit(opened, "manual/guide/course.html");
            page.locator("header .course").click();
            page.waitForURL("**/site/index.html");

            visit(opened, "manual/gallery.html");
            assertThat(page.getByText("Open lesson").count()).isEqualTo(4);
            CourseTest.follow(opened, page.getByText("Open lesson 3"), "lesson-split-vote.html");
        }
    }

    private static Opened site(Screen screen) {
        Opened opened = CourseTest.withLinks(screen.open(folder.resolve("site/index.html")));
        opened.page()
                .emulateMedia(
                        new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
        return opened;
    }

    private static void visit(Opened opened, String address) {
        opened.page().navigate("about:blank");
        opened.page().navigate(folder.resolve("site").toUri() + address);
    }

    private static List<String> index(Opened opened) {
        visit(opened, "index.html");
        return opened.page().locator("[data-score]").allTextContents();
    }

    private static String card(Opened opened) {
        return requireNonNull(opened.page().locator(".words-of-step").textContent());
    }

    private static String results(Opened opened) {
        return requireNonNull(opened.page().evaluate("Anachron.resultsText()")).toString();
    }

    private static void finish(Opened opened, int choice) {
        Page page = opened.ready().page();
        Locator choices = page.locator(".walkthrough .choice");
        while (page.locator(".question .ways").count() == 0) {
            (choices.count() > 0 ? choices.nth(choice) : page.locator(".choices .next")).click();
        }
    }

    private static void reset(Page page) {
        page.locator(".reset summary").click();
        page.locator(".reset button").click();
    }
}

package dev.anachron.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import dev.anachron.Sample;
import dev.anachron.cli.Ran;
import dev.anachron.library.Library;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.course.LessonScript;
import dev.anachron.load.course.Syllabus;
import dev.anachron.load.course.Syllabus.Lesson;
import dev.anachron.load.variant.SetOption;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.TreeParser;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.result.SiteFolder;
import dev.anachron.run.Embedded;
import dev.anachron.scenario.Scenario;
import dev.anachron.teach.course.ChallengePage;
import dev.anachron.teach.course.Courses;
import dev.anachron.teach.course.OwnCourse;
import dev.anachron.teach.course.Site;
import dev.anachron.teach.course.SiteMap;
import dev.anachron.teach.manual.Manual;
import dev.anachron.teach.manual.ManualSources;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A site as a student uses it. */
@ExtendWith(Screens.class)
@Tag("long")
@Sample.OneTestIn(2)
class CourseTest {

    private static final Library LIBRARY = new Library();
    private static final String VERSION = "test";

    /** The bars above the knobs need dozens of runs on each page, and have a test of their own. */
    static final String WITHOUT_BARS = "addEventListener('DOMContentLoaded',"
            + " () => { anachron.marked = () => new Promise(() => {}); })";

    private static final String IN_SIGHT = """
            one => {
              const box = one.getBoundingClientRect();
              return [box.top + 2, box.bottom - 2].every(y => one.contains(document.elementFromPoint(box.left + box.width / 2, y)));
            }""";

    @TempDir
    private Path folder;

    @Test
    void theMainButtonLeadsFromTheIndexToTheEndOnAPhone(Screen screen) throws Exception {
        Syllabus all = Courses.shipped(LIBRARY.names());
        Syllabus syllabus = Sample.isActive()
                ? new Syllabus(
                        all.title(),
                        all.lessons().subList(0, 2),
                        all.challenges(),
                        all.levels(),
                        all.choices())
                : all;
        try (Opened opened = withLinks(screen.running(course(syllabus, folder), ""))) {
            Page page = opened.page();
            page.addInitScript(WITHOUT_BARS);
            page.setViewportSize(390, 664);
            List<String> untaught = new ArrayList<>();
            for (Lesson lesson : all.lessons()) {
                LessonScript.read(Objects.requireNonNull(lesson.steps()))
                        .steps()
                        .forEach(step -> untaught.add(step.term().toLowerCase(Locale.ROOT)));
            }
            untaught.remove("partition"); // the first exercise defines it
            for (Lesson lesson : syllabus.lessons()) {
                followMain(opened, SiteMap.lessonPage(lesson.scenario()));
                String cards = Student.finishLesson(opened).toString().toLowerCase(Locale.ROOT);
                assertThat(cards).doesNotContain("longer run");
                untaught.removeIf(cards::contains);
                if (all.challenges().stream()
                        .anyMatch(one -> one.scenario().equals(lesson.scenario()))) {
                    String seen = breakAndMend(opened, lesson.scenario()).toLowerCase(Locale.ROOT);
                    assertThat(seen)
                            .doesNotContain("cluster.", "clients.", "yaml", "{", "appendentries");
                    assertThat(untaught)
                            .as(seen)
                            .noneMatch(term ->
                                    seen.matches("(?s).*\\b" + Pattern.quote(term) + "\\b.*"));
                }
            }
            main(page).click();
            page.waitForURL("**/index.html#questions");
            assertThat(page.locator("[data-challenge].solved").count())
                    .isPositive()
                    .isEqualTo(page.locator("[data-challenge]").count());
            assertThat(page.locator("#questions details:not(:has(a))").count()).isZero();
            opened.isAccessible();
            page.evaluate("localStorage.setItem('anachron-solved', '{\"older\":[2]}')");
            List<String> results = requireNonNull(page.evaluate("Anachron.resultsText()"))
                    .toString()
                    .lines()
                    .toList();
            assertThat(results)
                    .startsWith("1. One server, and then three: 2 of 2")
                    .contains("older 2: solved");
            page.navigate(page.url().replace("index.html#questions", results.get(2)));
            assertThat(TakeOverTest.progress(opened)).isEqualTo("solved");
            opened.isAccessible();
        }
    }

    private static Locator main(Page page) {
        Locator main = page.locator("a.main:visible");
        assertThat(main.evaluate(IN_SIGHT)).as(page.url()).isEqualTo(true);
        return main;
    }

    private static void followMain(Opened opened, String file) {
        follow(opened, main(opened.page()), file);
    }

    /** Goes from a lesson's last card through its exercise, and returns all text of that screen. */
    static String breakAndMend(Opened opened, String scenario) throws Exception {
        String[] row =
                Files.readAllLines(Path.of("src/test/resources/course/solutions.csv")).stream()
                        .filter(line -> line.startsWith(scenario + " "))
                        .findFirst()
                        .orElseThrow()
                        .split(" *\\| *", -1);
        followMain(opened, "break-" + scenario + ".html");
        assertThat(TakeOverTest.progress(opened)).isEqualTo("not-reached");
        TakeOverTest.click(opened, row[1]);
        assertThat(TakeOverTest.progress(opened)).as(scenario).isEqualTo("reached");
        String seen = opened.page().locator(".takeover").textContent();
        TakeOverTest.choose(opened, row[3]);
        assertThat(TakeOverTest.progress(opened)).as(scenario).isEqualTo("solved");
        return requireNonNull(seen);
    }

    static void follow(Opened opened, Locator link, String file) {
        link.click();
        opened.page().waitForURL(url -> url.contains("/" + file));
        opened.ready();
    }

    static List<String> verdicts(Opened opened) {
        opened.until("!Anachron.experiment.running"
                + " && !document.querySelector('.verdict').textContent.includes('Checking')");
        return opened.page().locator(".verdict .attempt").allTextContents();
    }

    @Test
    void aLessonAndItsExercisesLinkToEachOtherAndAForbiddenChangeIsNamed(Screen screen)
            throws Exception {
        Syllabus all = OwnCourse.read();
        Lesson lesson = all.lessons().get(0);
        Path index = course(
                new Syllabus(all.title(), List.of(lesson), List.of(), all.levels(), List.of()),
                folder);
        try (Opened opened = withLinks(screen.running(index, ""))) {
            Page page = opened.page();
            page.addInitScript(WITHOUT_BARS);
            follow(opened, page.locator("[data-exercises]"), Courses.file(lesson));
            Locator text = page.locator(".editor textarea");
            assertThat(verdicts(opened).get(0)).contains("Not solved yet.✕ ");
            assertThat(page.locator(".allowed code:visible").allTextContents())
                    .contains("clients.c2.routing");
            List<String> sets = new ArrayList<>(lesson.exercises().get(0).solution());
            sets.add("duration=6543ms");
            assertThat(page.locator(".cast").textContent())
                    .doesNotContain("Written for the original run");
            String start = text.inputValue();
            text.fill(start.replaceFirst("\nduration: .*", "\nduration: 6500ms"));
            text.press("Control+Enter");
            verdicts(opened);
            assertThat(page.locator(".cast").textContent())
                    .contains("Written for the original run");

            text.fill(start.replaceFirst("\\?", ""));
            page.locator(".problems .notice").first().waitFor();
            opened.isAccessible();

            text.fill(changed(start, sets));
            text.press("Control+Enter");
            assertThat(verdicts(opened).get(0))
                    .contains("this task does not allow your change", "Undo this change: duration");

            assertThat((List<?>) page.evaluate("Anachron.experiment.knobs.map(knob => knob.path)"))
                    .allMatch(path -> lesson.exercises().stream()
                            .anyMatch(exercise -> exercise.allows(path.toString())));

            text.fill(changed(start, lesson.exercises().get(0).solution()));
            page.locator(".editor button:text('Run')").click();
            assertThat(verdicts(opened).get(0)).endsWith("✓ Solved.");
            assertThat(page.locator(".verdict").evaluate(IN_SIGHT)).isEqualTo(true);
            opened.until("Anachron.resultsText().includes('solved')");
            Object link =
                    page.evaluate("new URL(Anachron.resultsText().split('\\n')[1], location).href");
            String solution = text.inputValue();
            page.navigate("about:blank");
            page.navigate(index.resolveSibling(Courses.file(lesson)).toUri().toString());
            opened.until("document.querySelector('.verdict')?.textContent.includes('✓ Solved.')");
            assertThat(verdicts(opened).get(0)).endsWith("✓ Solved.");
            assertThat(text.inputValue()).isEqualTo(solution);

            page.evaluate("localStorage.clear()");
            page.navigate("about:blank");
            page.navigate(requireNonNull(link).toString());
            opened.until("document.querySelector('.verdict')?.textContent.includes('✓ Solved.')");
            text.fill(solution + "# mine\n");
            text.press("Control+Enter");
            assertThat(verdicts(opened).get(0)).contains("came with a link");
            assertThat(page.locator(".tasks .solved").count()).isZero();
            assertThat(page.evaluate("Anachron.resultsText()")).isEqualTo("No results yet.");

            Locator exam = page.locator(".exercises .sayings details").first();
            assertThat(exam.locator("p").isVisible()).isFalse();
            exam.locator("summary").click();
            assertThat(exam.locator("p").isVisible()).isTrue();

            follow(
                    opened,
                    page.getByText("Lesson 1 of 1").first(),
                    SiteMap.lessonPage(lesson.scenario()));
            page.locator(".choices .next").click();
            page.reload();
            assertThat(page.locator(".walkthrough .count").textContent()).startsWith("2 of ");
            opened.isAccessible();
        }
    }

    @Test
    void theCatalogueShowsJustTheScenariosThatMatch(Screen screen) throws Exception {
        Path syllabus = Files.writeString(folder.resolve("syllabus.yaml"), """
                course: Own
                lessons: [{ scenario: one }]
                levels: { first: [three] }
                """);
        Path site = folder.resolve("site");
        Ran ran = Ran.of(
                "site",
                "--out",
                site.toString(),
                "--syllabus",
                syllabus.toString(),
                scenario("one", "Who has the lock?", "A lease ends.", "split-brain"),
                scenario("two", "Is the clock right?", "A story of split brain.", "2pc"),
                scenario("three", "Is the brain locked?", "At least one leader.", "other"));
        assertThat(ran.code()).as(ran.err()).isZero();
        try (Opened opened = withLinks(screen.open(site.resolve("index.html")))) {
            Page page = opened.page();
            assertThat(page.locator(".family").count()).isZero();
            page.navigate(page.url() + "#family-scenarios"); // as in a link of an earlier version
            page.waitForURL("**/catalogue.html#family-scenarios");

            assertThat(found(page, "")).containsExactly("three", "one", "two");
            assertThat(found(page, "split brain")).containsExactly("one", "two");
            assertThat(found(page, "Split-Brain")).containsExactly("one", "two");
            assertThat(found(page, "2PC")).containsExactly("two");
            opened.isAccessible();
            assertThat(found(page, "lease")).containsExactly("one");
            assertThat(found(page, "leases")).containsExactly("one");
            assertThat(found(page, "paxos")).isEmpty();
            assertThat(found(page, "locks")).containsExactly("three", "one");
            assertThat(page.locator(".found").textContent()).isEqualTo("2 scenarios");
            page.locator("button:text('second level')").click();
            assertThat(found(page, "locks")).containsExactly("one");
            assertThat(found(page, "")).containsExactly("one", "two");
        }
    }

    @Test
    void theManualIsSearchedOfflineWithWrittenPagesFirst(Screen screen) throws Exception {
        Map<String, byte[]> sources = Map.of(
                "README.md",
                        "# Start\nA clock has a timeout, and at least a leader.".getBytes(UTF_8),
                "docs/a.md", "<!-- generated -->\n# Retry\nretry retry".getBytes(UTF_8),
                "docs/b.md", "# Guide\n## Locks\nA <b> client retries.".getBytes(UTF_8));
        for (var file : Manual.files(new ManualSources(sources), VERSION).entrySet()) {
            Files.write(folder.resolve(file.getKey()), file.getValue().bytes());
        }
        try (Opened opened =
                withLinks(screen.open(Files.writeString(folder.resolve("blank.html"), "")))) {
            Page page = opened.page();
            page.navigate(page.url().replace("blank.html", "index.html"));
            assertThat(sections(page, "lock")).containsExactly("Guide › Locks");
            opened.isAccessible();
            assertThat(sections(page, "Timeouts")).containsExactly("Start");
            assertThat(sections(page, "lease")).isEmpty();
            assertThat(sections(page, "retry (clock")).isEmpty();
            assertThat(sections(page, "retry")).containsExactly("Guide › Locks", "Retry");
            assertThat(page.locator(".results").textContent()).contains("A <b> client");
            page.keyboard().press("Enter");
            assertThat(page.locator("article mark").textContent()).isEqualTo("retries");
        }
    }

    private static List<String> sections(Page page, String words) {
        page.locator("input").fill(words);
        return page.locator(".results a").allTextContents();
    }

    private String scenario(String name, String question, String story, String tag)
            throws Exception {
        String yaml = "name: " + name + "\nquestion: " + question + "\nstory: " + story
                + "\ntags: [" + tag + "]\nduration: 100ms\ncluster: { protocol: raft, nodes: 1 }\n";
        return Files.writeString(folder.resolve(name + ".yaml"), yaml).toString();
    }

    static List<String> found(Page page, String words) {
        page.locator("#find").fill(words);
        return page.locator(".card:visible").all().stream()
                .map(card -> requireNonNull(card.getAttribute("href")).replace(".html", ""))
                .toList();
    }

    /** Lets the page open the other files of its site. */
    static Opened withLinks(Opened opened) {
        String site = opened.page().url().replaceFirst("[^/]*$", "");
        opened.page().route(url -> url.startsWith(site), Route::resume);
        return opened;
    }

    /** The text with changes, each as {@code path=value}. */
    static String changed(String yaml, List<String> sets) throws Exception {
        Problems problems = new Problems();
        Mapping tree = (Mapping)
                Objects.requireNonNull(TreeParser.parse(new Source("start.yaml", yaml), problems));
        for (String set : sets) {
            tree = Changes.apply(
                    tree, Objects.requireNonNull(SetOption.parse(set, problems)), problems);
        }
        InvalidScenarioException.throwIfAny(problems);
        return TreeWriter.write(tree);
    }

    /**
     * The index of a site with these lessons. The command would leave out exercises in a build
     * without the engine.
     */
    static Path course(Syllabus syllabus, Path folder) throws Exception {
        List<String> names = syllabus.lessons().stream().map(Lesson::scenario).toList();
        Path out = folder.resolve("site");
        Map<String, LessonScript> scripts = new LinkedHashMap<>();
        for (Lesson lesson : syllabus.lessons()) {
            scripts.put(
                    lesson.scenario(), LessonScript.read(Objects.requireNonNull(lesson.steps())));
        }
        Map<String, Source> sources = new LinkedHashMap<>();
        for (String name : names) {
            sources.put(name, LIBRARY.find(name));
        }
        List<ChallengePage> challenges = ChallengePage.all(syllabus, sources);
        try (SiteFolder files = SiteFolder.begin(out)) {
            Site site = new Site(
                    files,
                    folder,
                    VERSION,
                    new SiteMap(
                            syllabus,
                            names,
                            syllabus.lessons().stream()
                                    .filter(one -> !one.exercises().isEmpty())
                                    .map(Lesson::scenario)
                                    .toList(),
                            challenges,
                            scripts),
                    "");
            List<Site.Written> pages = new ArrayList<>();
            for (Lesson lesson : syllabus.lessons()) {
                Source source = LIBRARY.find(lesson.scenario());
                pages.add(site.writing(withFirstVariant(source)).call());
                if (!lesson.exercises().isEmpty()) {
                    site.writing(
                                    Courses.practice(lesson, source, VERSION).part(),
                                    Courses.file(lesson))
                            .call();
                }
            }
            for (ChallengePage page : challenges) {
                site.writing(page.part(VERSION), page.file()).call();
            }
            for (var script : scripts.entrySet()) {
                site.write(script.getKey(), script.getValue());
            }
            site.finish(pages, null);
        }
        return out.resolve("index.html");
    }

    /** The other variants would only take time. */
    private static Site.Part withFirstVariant(Source source) throws Exception {
        Scenario whole = ScenarioLoader.load(source, Overrides.NONE).scenario();

        Overrides some =
                new Overrides(List.of(), null, List.of(whole.variants().get(0).name()));
        Loaded loaded = ScenarioLoader.load(source, some);
        String request = Embedded.of(source, some, whole.name(), VERSION, whole.seed());
        return new Site.Part("lessons", loaded, "anachron run " + whole.name(), request);
    }
}

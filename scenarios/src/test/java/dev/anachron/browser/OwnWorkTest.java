package dev.anachron.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.anachron.Sample;
import dev.anachron.library.Library;
import dev.anachron.load.Source;
import dev.anachron.load.course.Syllabus;
import dev.anachron.load.course.SyllabusReader;
import dev.anachron.teach.course.Courses;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A student's own solution counts in every tab, and a friend's in none. */
@ExtendWith(Screens.class)
@Tag("long")
@Sample.OneTestIn(2)
class OwnWorkTest {
    private static final String NONE = "No results yet.";
    private static final String EDITOR = "exercises-dethroned-leader.html";
    private static final String BREAK_IT = "break-dethroned-leader.html";
    private static final String CUT = "n3; n3: Cut off from n1, n2; +1 s";
    private static final String STALE_READ =
            "c2; c2: Write x = 2 at n1; +1 s; c1; c1: Read x at n3; +0.1 s";
    private static final List<String> REPAIR = List.of("cluster.settings.reads=read-index");

    @TempDir
    private static Path folder;

    @BeforeAll
    static void writeSite() throws Exception {
        List<String> names = new Library().names();
        Syllabus own = SyllabusReader.read(
                Source.read("../docs/examples/my-course.yaml", "a syllabus"), names);
        CourseTest.course(
                new Syllabus(
                        own.title(),
                        own.lessons(),
                        Courses.shipped(names).challenges(),
                        own.levels(),
                        List.of()),
                folder);
    }

    @Test
    void anUnfinishedAttackCountsInANewTab(Screen screen) {
        try (Opened opened = open(screen, BREAK_IT)) {
            TakeOverTest.click(opened, CUT);
            inANewTab(opened, addressOfAttack(opened));
            TakeOverTest.click(opened, STALE_READ);
            TakeOverTest.choose(opened, "reads=read-index");
            assertThat(TakeOverTest.progress(opened)).isEqualTo("solved");
            assertThat(opened.page().locator(".progress").textContent()).doesNotContain("link");
            opened.until("Anachron.resultsText().includes('solved')");

            opened.page().navigate(address("index.html"));
            opened.page().locator(".reset summary").click();
            opened.page().locator(".reset button").click();
            visit(opened, address(BREAK_IT));
            assertThat(TakeOverTest.progress(opened)).as("after a reset").isEqualTo("not-reached");
        }
    }

    @Test
    void aFriendsLinkLeavesAnUnfinishedAttackAlone(Screen screen) {
        String untouched;
        String friends;
        try (Opened friend = open(screen, BREAK_IT)) {
            untouched = addressOfAttack(friend);
            TakeOverTest.click(friend, "n2; n2: Cut off");
            friends = addressOfAttack(friend);
        }
        try (Opened opened = open(screen, BREAK_IT)) {
            TakeOverTest.click(opened, CUT);
            String own = addressOfAttack(opened);
            visit(opened, friends);
            addressOfAttack(opened);
            assertThat(opened.reload().page().locator(".progress").textContent())
                    .contains("came with a link");
            for (String address : List.of(untouched, address(BREAK_IT))) {
                visit(opened, address);
                assertThat(addressOfAttack(opened)).isEqualTo(own);
                assertThat(opened.page().locator(".progress").textContent()).doesNotContain("link");
            }
        }
    }

    @Test
    void aRepairCountsAfterAReloadDuringItsCheck(Screen screen) throws Exception {
        try (Opened opened = open(screen, EDITOR)) {
            verdict(opened);
            opened.page().evaluate("() => { anachron.attempt = () => new Promise(() => {}); }");
            run(opened, CourseTest.changed(text(opened).inputValue(), REPAIR));
            assertThat(opened.page().locator(".verdict").innerText()).contains("Checking");
            assertThat(verdict(opened.reload())).endsWith("✓ Solved.");
            assertThat(results(opened)).contains("solved");

            text(opened).fill("mistake: [");
            assertThat(opened.page().locator(".verdict").innerText()).doesNotContain("Solved");
        }
    }

    @Test
    void aFriendsRepairNeverCountsButTheSameOwnOneDoes(Screen screen) throws Exception {
        String repaired;
        String link;
        try (Opened friend = open(screen, EDITOR)) {
            repaired = CourseTest.changed(text(friend).inputValue(), REPAIR);
            run(friend, repaired);
            link = friend.page().url();
        }
        try (Opened opened = open(screen, EDITOR)) {
            visit(opened, link);
            assertThat(verdict(opened)).contains("came with a link");
            text(opened).fill(repaired + " ");
            visit(opened, address(EDITOR));
            assertThat(verdict(opened)).contains("Not solved yet");
            assertThat(verdict(opened.click("Run").rested()))
                    .contains("✓ Solved.", "came with a link");
            inANewTab(opened, opened.page().url());
            assertThat(verdict(opened)).contains("came with a link");
            assertThat(results(opened)).isEqualTo(NONE);

            run(opened.click("As it was").rested(), repaired);
            assertThat(verdict(opened)).endsWith("✓ Solved.");
        }
    }

    @Test
    void aSolutionThatAnEarlierReleaseStoredStaysTheReadersOwn(Screen screen) throws Exception {
        try (Opened opened = open(screen, EDITOR)) {
            String repaired = CourseTest.changed(text(opened).inputValue(), REPAIR);
            run(opened, repaired);
            verdict(opened);
            opened.page().evaluate("localStorage.removeItem('anachron-origins')");
            inANewTab(opened, address(EDITOR));
            verdict(opened);
            String before = results(opened);
            run(opened, repaired + "# better\n");
            assertThat(verdict(opened)).endsWith("✓ Solved.");
            assertThat(results(opened)).contains("solved").isNotEqualTo(before);
        }
    }

    private static Opened open(Screen screen, String file) {
        Opened opened = CourseTest.withLinks(screen.running(folder.resolve("site/index.html"), ""));
        opened.page().addInitScript(CourseTest.WITHOUT_BARS);
        visit(opened, address(file));
        return opened;
    }

    private static String address(String file) {
        return folder.resolve("site").resolve(file).toUri().toString();
    }

    private static void visit(Opened opened, String address) {
        opened.page().navigate(address("index.html"));
        opened.page().navigate(address);
        opened.rested();
    }

    /** A new tab has neither the session's storage nor the notes of the history. */
    private static void inANewTab(Opened opened, String address) {
        Page page = opened.page();
        page.navigate(address("index.html"));
        page.evaluate("sessionStorage.clear()");
        page.navigate(address);
        opened.rested();
    }

    private static String addressOfAttack(Opened opened) {
        opened.page().evaluate("Anachron.takenOver.write()");
        return opened.page().url();
    }

    private static Locator text(Opened opened) {
        return opened.page().locator(".editor textarea");
    }

    private static void run(Opened opened, String yaml) {
        text(opened).fill(yaml);
        opened.click("Run").rested();
    }

    private static String verdict(Opened opened) {
        return CourseTest.verdicts(opened).getFirst();
    }

    private static String results(Opened opened) {
        return requireNonNull(opened.page().evaluate("Anachron.resultsText()")).toString();
    }
}

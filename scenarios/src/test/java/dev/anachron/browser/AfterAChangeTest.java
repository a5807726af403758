package dev.anachron.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import dev.anachron.Sample;
import dev.anachron.library.Library;
import dev.anachron.load.course.Syllabus.Lesson;
import dev.anachron.teach.course.Courses;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** After a change, a report is whole and agrees with itself, and its link is one of the new run. */
@ExtendWith(Screens.class)
@Tag("long")
class AfterAChangeTest {
    /** The bars above the knobs need dozens of runs, and have a test of their own. */
    private static final String WITHOUT_BARS =
            "() => { anachron.marked = () => new Promise(() => {}); }";

    private static final String SECTIONS =
            "Array.from(document.querySelectorAll('main > section[id], #compared'), part => part.id)";

    /** The sections among these that are gone without a sentence. */
    private static final String VANISHED = """
            ids => {
              const words = { overview: 'no overview', compared: 'not compared', slides: 'slide no longer applies' };
              const notes = Array.from(document.querySelectorAll('main > .absent'), note => note.textContent);
              return ids.filter(id => !document.getElementById(id) && !notes.some(note => note.includes(words[id])));
            }""";

    private static final String DISAGREEMENTS = """
            () => {
              const text = element => (element?.textContent ?? '').replace(/\\s+/g, ' ').trim();
              const has = (words, value) => new RegExp('(?<![\\\\d.,])' + RegExp.escape(value) + '(?![.,]?\\\\d)').test(words);
              const cellsOf = name => Array.from(document.querySelectorAll('#numbers table')).flatMap(table => {
                const headings = Array.from(table.querySelectorAll('thead th'), text);
                const column = headings.indexOf('variant');
                if (column < 0) {
                  return Array.from(table.querySelectorAll('td')).filter(cell => cell.dataset.label.includes(name));
                }
                let variant = '';
                return Array.from(table.querySelectorAll('tr:has(td)')).flatMap(row => {
                  variant = text(row.cells[column]) || variant;
                  return variant === name ? Array.from(row.cells) : [];
                });
              }).concat(Array.from(document.querySelectorAll('#numbers .remarks p:not(.note)')));
              const answer = document.querySelector('.answer .lead');
              const found = [];
              for (const card of document.querySelectorAll('.remedies a')) {
                const name = text(card.querySelector('h2'));
                const mark = card.querySelector('.mark');
                // The table has a sign for the word before a lower bound.
                const value = text(mark.querySelector('b')).replace(/^\\D+/, '');
                const cells = cellsOf(name);
                const row = cells.map(text).join(' | ');
                const isBad = mark.matches('.bad');
                const differs = other => found.push(`${name}: the card has ‘${text(mark)}’, but ${other}`);
                // A card counts stale reads, of which the table has the share in each phase.
                if (text(mark).startsWith(value + ' stale read')) {
                  const shared = cells.some(cell => cell.dataset.label?.includes('stale reads') && cell.querySelector('.harm'));
                  if (shared !== parseFloat(value) > 0) {
                    differs('the shares of stale reads are ' + row);
                  }
                } else if (value !== '' && !has(row, value) && !(parseFloat(value) === 0 && /\\b(none|no outage)\\b/.test(row))) {
                  differs('the table has ' + row);
                }
                if (isBad && !cells.some(cell => cell.querySelector('.harm'))) {
                  differs('the table marks no harm in ' + row);
                }
                const isAnswered = document.querySelector(card.hash).matches('.shown');
                // An author's sentences choose their own numbers, and mark no harm.
                const isDerived = text(answer).includes('with your change');
                if (isAnswered && isDerived && (isBad !== Boolean(answer.querySelector('.wrong'))
                    || (parseFloat(value) > 0 && !has(text(answer), value)))) {
                  differs('the answer is ' + text(answer));
                }
              }
              return found;
            }""";

    /** Whether the current sentence is whole, between the buttons and the player's bar. */
    private static final String IN_SIGHT = """
            () => {
              const box = selector => document.querySelector(selector).getBoundingClientRect();
              const sentence = box('.chosen .why .on');
              return box('.chosen .turns').top >= 0 && sentence.top >= box('.chosen .turns').bottom - 1
                && sentence.bottom <= Math.min(box('.transport').top, box('.chosen .told').bottom) + 1;
            }""";

    static List<String> lessons() throws Exception {
        return Sample.of(Courses.shipped(new Library().names()).lessons().stream()
                .map(Lesson::scenario)
                .toList());
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void atBothEndsOfEveryKnobTheReportIsWholeAndAgrees(String lesson, Screen screen) {
        try (Opened opened = open(screen, screen.pages().made(lesson), "")) {
            Object sections = opened.page().evaluate(SECTIONS);
            List<String> faults = new ArrayList<>();
            List<Locator> knobs = opened.page().locator(".knob").all();
            assertThat(knobs).isNotEmpty();
            for (Locator knob : knobs) {
                for (String end : List.of("Home", "End")) {
                    move(knob, end);
                    opened.rested();
                    String command = opened.page().locator("#command").textContent();
                    assertThat(opened.page().locator(".status.problem").allTextContents())
                            .as(command)
                            .isEmpty();
                    for (String check : List.of(VANISHED, DISAGREEMENTS)) {
                        requireNonNull((List<?>) opened.page().evaluate(check, sections))
                                .forEach(fault -> faults.add(command + ": " + fault));
                    }
                }
                // The next knob's first end runs together with this.
                opened.page().evaluate("Anachron.experiment.turned.clear()");
            }
            assertThat(faults).isEmpty();
        }
    }

    @Test
    void aSlideIsDrawnAgainOrSaysThatItNoLongerApplies(Screen screen) {
        try (Opened opened = open(screen, screen.pages().made("shopping-cart"), "")) {
            Locator slides = opened.page().locator("#slides");
            opened.click("Another seed").rested();
            assertThat(slides.locator("[data-picture=slide-1]").textContent())
                    .contains("may miss their point")
                    .doesNotContain("the jam is lost");

            opened.page().evaluate("""
                    () => Anachron.experiment.edit(
                      Anachron.experiment.yaml.replace(/arrows: .*/, 'arrows: [bob 6900ms]'))""");
            opened.rested();
            Locator absent = opened.page().locator(".absent");
            assertThat(absent.allTextContents())
                    .singleElement()
                    .asString()
                    .startsWith("A slide no longer applies");

            opened.click("As it was").rested();
            assertThat(slides.textContent()).doesNotContain("may miss their point");
            assertThat(absent.count()).isZero();
        }
    }

    @Test
    void aLinkHasNoMomentOfTheOldRun(Screen screen) {
        try (Opened opened = open(screen, screen.pages().dethroned(), "#variant-1@2.5s")) {
            WorkshopTest.turn(opened, "3s");
            opened.until("/@2.50*s&set=/.test(location.hash)");

            opened.click("Another seed").rested();
            opened.until("location.hash.includes('seed=')");
            assertThat(opened.page().url()).doesNotContain("@");
            assertThat(opened.in(1, ".turns span").textContent()).startsWith("1 of");

            opened.in(1, ".tale .why li").last().click();
            opened.page().evaluate("() => { anachron.page = () => new Promise(() => {}); }");
            WorkshopTest.turn(opened, "2s");
            opened.click("Copy link");
            assertThat(opened.page().locator(".workshop .status").textContent())
                    .isEqualTo("Running …");
            assertThat(opened.page().url()).endsWith("%3D2s").doesNotContain("@");
        }
    }

    @Test
    void theCurrentSentenceStaysInSightOnALaptop(Screen screen) {
        NewContextOptions laptop = new NewContextOptions().setViewportSize(1366, 650);
        try (Opened opened = screen.open(screen.pages().dethroned(), "", laptop).ready()) {
            opened.page().locator("a.watch").click();
            for (String name : List.of("Next ›", "‹ Back")) {
                Locator button = opened.in(1, ".turns button:text-is('" + name + "')");
                while (button.isEnabled()) {
                    button.click();
                    assertThat(opened.page().evaluate(IN_SIGHT))
                            .as(opened.in(1, ".turns span").textContent())
                            .isEqualTo(true);
                }
            }
        }
    }

    private static Opened open(Screen screen, Path page, String fragment) {
        Opened opened = screen.running(page, fragment).rested();
        opened.page().evaluate(WITHOUT_BARS);
        return opened.click("Change it");
    }

    /** Moves a slider with this key, or makes the first or the last choice. */
    private static void move(Locator knob, String end) {
        Locator inputs = knob.locator("input");
        if (inputs.count() == 1) {
            inputs.press(end);
        } else {
            (end.equals("Home") ? inputs.first() : inputs.last()).dispatchEvent("change");
        }
    }
}

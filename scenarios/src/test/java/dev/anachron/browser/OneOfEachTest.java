package dev.anachron.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.BoundingBox;
import dev.anachron.Sample;
import dev.anachron.answer.RunTable;
import dev.anachron.answer.Table;
import dev.anachron.page.TableLayout;
import dev.anachron.page.generated.JteruntableGenerated;
import gg.jte.html.OwaspHtmlTemplateOutput;
import gg.jte.output.StringOutput;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A page shows each thing once, and its cards, knobs and table agree. */
@ExtendWith(Screens.class)
@Tag("long")
@Sample.OneTestIn(3)
class OneOfEachTest {
    private static final String CASES = "src/test/resources/dev/anachron/pages/";

    @Test
    void cardsCompareOneNumberAndHarmStandsOut(Screen screen) {
        try (Opened opened = open(CASES + "quorums.yaml", screen)) {
            assertThat(texts(opened, ".remedies .mark"))
                    .hasSize(3)
                    .allMatch(one -> one.matches("\\d+ stale reads.*"));
            assertThat(texts(opened, "#numbers .harm"))
                    .contains("NO")
                    .anyMatch(one -> one.endsWith("%"))
                    .doesNotContain("0 %");
            assertThat(texts(opened, "#numbers .remarks p"))
                    .anyMatch(one -> one.startsWith("In all variants: "));
        }
    }

    @Test
    void aHealthyRunsKnobChangesTheTableInSight(Screen screen) {
        try (Opened opened = open(CASES + "healthy.yaml", screen)) {
            assertThat(texts(opened, ".answer .glance, .variant > h2 .mark, .variant > .charts"))
                    .isEmpty();
            List<String> before = texts(opened, "#numbers td");
            opened.page().locator(".workshop > summary").click();
            choose(opened, "local", 1);

            assertThat(texts(opened, "#numbers td")).isNotEqualTo(before);
            BoundingBox table = opened.page().locator("#numbers").boundingBox();
            assertThat(requireNonNull(table).y + table.height).isBetween(0.0, 720.0);
            assertThat(outcomes(opened)).allMatch(one -> one.contains(" ms "));
            assertThat(opened.page().locator(".outcome-key").isVisible()).isFalse();
        }
    }

    @Test
    void aKnobKeepsItsNumberAndTurningItBackRestoresThePage(Screen screen) {
        try (Opened opened = open(CASES + "there-and-back.yaml", screen)) {
            Locator header = opened.page().locator("header.answer");
            double height = requireNonNull(header.boundingBox()).height;
            opened.page().locator(".workshop > summary").click();
            choose(opened, "read-index", 1);
            assertThat(outcomes(opened))
                    .contains("0 stale reads")
                    .allMatch(one -> one.contains("stale read"));

            choose(opened, "local", 2);
            assertThat(header.boundingBox().height).isEqualTo(height);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dethroned-leader",
                "monotonic-reads",
                CASES + "healthy.yaml",
                CASES + "quorums.yaml"
            })
    void onAPhoneNothingScrollsSidewaysOrCoversTheTable(String scenario, Screen screen) {
        try (Opened opened = open(scenario, screen)) {
            opened.page().setViewportSize(390, 664);
            opened.page()
                    .evaluate(
                            "document.getElementById('numbers').scrollIntoView({ block: 'end' })");
            opened.settle();
            assertThat(opened.page().locator(".transport").isVisible()).isFalse();
            // A table that is too wide has no headings, and labels each cell.
            String labels = requireNonNull(
                            opened.page()
                                    .locator("#numbers :is(thead th, .labelled td):visible")
                                    .evaluateAll(
                                            "cells => cells.map(one => one.dataset.label ?? one.textContent)"))
                    .toString();
            assertThat(labels).contains("stale reads", "read median");

            // Only charts at their full size scroll, so that their type can be read.
            opened.openAllDetails();
            assertThat((List<?>) opened.page().evaluate("""
                    Array.from(document.querySelectorAll('html, .scroll:not(.full-size)'))
                      .filter(one => one.scrollWidth > one.clientWidth)
                      .map(one => one.scrollWidth + ': ' + one.outerHTML.slice(0, 120))""")).isEmpty();
        }
    }

    @Test
    void aStoryIsToldOnceAndPlayingRestsAtEachStep(Screen screen) {
        try (Opened opened = open("dethroned-leader", screen)) {
            assertThat(texts(opened, ".tale .reason")).isEmpty();
            assertThat(texts(opened, "#variant-3 .why li"))
                    .filteredOn(one -> one.contains("waited in vain"))
                    .singleElement()
                    .asString()
                    .contains("messages to n1 and n3 were lost");

            // These steps are 3 ms apart in all, and two share a moment.
            opened.page().evaluate("Anachron.stage.film.tell(5, false)");
            opened.press("Space");
            for (int step = 7; step <= 9; step++) {
                opened.until(
                        "!!document.querySelector('.chosen .why .on:nth-child(" + step + ")')");
            }
        }
    }

    @Test
    void eightWideColumnsFitAPhone(Screen screen) {
        Table wide = new Table(
                Collections.nCopies(8, "longest outage"),
                Collections.nCopies(3, Collections.nCopies(8, "at least 4.1 s")),
                1,
                new Table.Marks(
                        Stream.concat(
                                        Stream.of(Table.Kind.WORDS),
                                        Collections.nCopies(7, Table.Kind.NUMBER).stream())
                                .toList(),
                        Collections.nCopies(3, List.of())));
        StringOutput html = new StringOutput();
        JteruntableGenerated.render(
                new OwaspHtmlTemplateOutput(html),
                null,
                new RunTable(List.of(wide), List.of(), RunTable.Common.NONE),
                1,
                TableLayout.Phone.LABELLED);
        try (Opened opened = open(CASES + "healthy.yaml", screen)) {
            opened.page().setViewportSize(390, 664);
            opened.page()
                    .locator("#numbers")
                    .evaluate("(box, html) => { box.innerHTML = html; }", html.toString());

            assertThat(texts(opened, "#numbers :is(th, td):visible")).hasSize(3 * 8);
            assertThat(opened.page()
                            .locator("#numbers .scroll")
                            .evaluate("box => box.scrollWidth - box.clientWidth"))
                    .isEqualTo(0);
        }
    }

    private static Opened open(String scenario, Screen screen) {
        return screen.running(screen.pages().made(scenario), "").ready();
    }

    private static void choose(Opened opened, String value, int change) {
        opened.page().locator(".knob span:text-is('" + value + "')").click();
        opened.until("!Anachron.experiment.running && Anachron.experiment.wanted === " + change);
    }

    private static List<String> outcomes(Opened opened) {
        opened.until("!document.querySelector('.knob small:empty')");
        return texts(opened, ".knob small");
    }

    private static List<String> texts(Opened opened, String selector) {
        return opened.page().locator(selector).allTextContents();
    }
}

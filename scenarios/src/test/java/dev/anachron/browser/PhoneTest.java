package dev.anachron.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import dev.anachron.Sample;
import dev.anachron.cli.Ran;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Every picture and number can be read on a phone. */
@ExtendWith(Screens.class)
@Tag("long")
@Sample.OneTestIn(2)
class PhoneTest {
    private static final String TOO_SMALL = """
            Array.from(document.querySelectorAll('figure svg text'))
              .filter(text => text.checkVisibility() && parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a < 9)
              .slice(0, 5).map(text => text.textContent)""";

    private static final String NAMES_AFTER_SCROLLING = """
            boxes => boxes.map(box => {
              box.scrollLeft = box.scrollWidth;
              return box.scrollLeft > 0 && Array.from(box.querySelectorAll('span, text'))
                .some(name => name.textContent === 'everyone' && name.checkVisibility()
                  && name.getBoundingClientRect().left >= box.getBoundingClientRect().left);
            })""";

    @Test
    void aReportHidesNoNumberAndCutsNoHeading(Screen screen) {
        try (Opened opened = readable(screen.pages().lock(), screen)) {
            assertThat(opened.page().locator("#slides svg").count()).isPositive();
            assertThat(opened.page().locator("#numbers").innerText()).contains("854 ms");
            assertThat(opened.page().locator("#overview .on-wide text").allTextContents())
                    .contains("clock-jump-")
                    .noneMatch(text -> text.endsWith("…"));
        }
    }

    @Test
    void resultsSideBySideCanBeRead(Screen screen, @TempDir Path folder) {
        Path page = folder.resolve("both.html");
        Ran ran = Ran.of(
                "compare",
                screen.pages().dethroned().resolveSibling("").toString(),
                "--out",
                page.toString());
        assertThat(page).as(ran.err()).exists();
        readable(page, screen).close();
    }

    @Test
    void aSweepsDifferencesHaveUnitsAndOneSeedNoInterval(Screen screen, @TempDir Path folder)
            throws Exception {
        Path scenario = Files.writeString(folder.resolve("two.yaml"), """
                name: two
                duration: 2s
                cluster: { protocol: raft, nodes: 3, disk: { write: 2ms } }
                clients: [{ name: c, workload: register, rate: 50/s }]
                variants:
                  slow: { cluster.disk.write: 4ms }
                sweep: { seeds: 1..1 }
                """);
        Ran ran = Ran.of(
                "sweep", scenario.toString(), "--out", folder.resolve("out").toString());
        assertThat(ran.code()).as(ran.err()).isZero();
        try (Opened opened = readable(folder.resolve("out/report.html"), screen)) {
            assertThat(opened.page()
                            .locator("#beside tr:has(:text-is('latency.write.p50')) td")
                            .first()
                            .textContent())
                    .matches("\\+[\\d.]+ ms");
            assertThat(opened.page()
                            .locator("#beside .scroll")
                            .evaluate("box => box.scrollWidth - box.clientWidth"))
                    .isEqualTo(0);
        }
    }

    @Test
    void aSweepsNumbersStayInColumnsAndItsNamesInSight(Screen screen, @TempDir Path folder)
            throws Exception {
        Path scenario = Files.writeString(folder.resolve("many.yaml"), """
                duration: 1s
                cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
                clients:
                  - { name: near, workload: register, rate: 300/s }
                  - { name: other, workload: register, rate: 300/s, routing: spread }
                variants:
                  everyone: { cluster.settings.read-quorum: 3 }
                sweep: { seeds: 1..1, vary: { network.latency: [1ms, 2ms] } }
                """);
        Ran ran = Ran.of(
                "sweep", scenario.toString(), "--out", folder.resolve("out").toString());
        assertThat(ran.code()).as(ran.err()).isZero();
        try (Opened opened = readable(folder.resolve("out/report.html"), screen)) {
            assertThat(opened.page()
                            .locator("#answer table")
                            .first()
                            .locator("thead")
                            .innerText())
                    .contains("read median", "write median");
            assertThat(opened.page().locator("#answer thead:visible").count())
                    .isEqualTo(opened.page().locator("#answer table").count());
            assertThat(opened.page()
                            .locator("#answer .scroll:first-child, .dot-plot")
                            .evaluateAll(NAMES_AFTER_SCROLLING))
                    .isEqualTo(List.of(true, true));
        }
    }

    private static Opened readable(Path page, Screen screen) {
        Opened opened = screen.open(page, "", new NewContextOptions().setViewportSize(390, 720));
        opened.openAllDetails();
        assertThat((List<?>) opened.page().evaluate(TOO_SMALL)).isEmpty();
        assertThat(opened.page().evaluate("document.documentElement.scrollWidth"))
                .isEqualTo(390);
        return opened;
    }
}

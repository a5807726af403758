package dev.anachron.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The address opens what the page showed: variant, step, knobs and seed. */
@ExtendWith(Screens.class)
@Tag("long")
class LinkTest {
    private static final String CHANGES = "&seed=8&set=faults.1.for%3D2s";
    private static final String SHOWN = """
            [document.querySelector('#command').textContent, document.querySelector('.variant.chosen').id,
              document.querySelector('.chosen .turns span').textContent, document.querySelector('.chosen .why > .on')?.textContent,
              document.querySelector('output.time').textContent, document.querySelector('.workshop .status').textContent].join(' | ')""";

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void eachStepsLinkOpensThatStepOfTheChangedRun(int variant, Screen screen) {
        try (Opened opened = screen.running(screen.pages().dethroned(), "").rested()) {
            Page page = opened.page();
            page.locator(".remedies a[href='#variant-" + variant + "']").click();
            opened.click("Change it");
            WorkshopTest.turn(opened, "2s");
            opened.rested().click("Another seed").rested();
            List<String> links = new ArrayList<>();
            List<Object> shown = new ArrayList<>();
            for (Locator step : opened.in(variant, ".tale .why > li").all()) {
                step.click();
                opened.in(variant, ".share").click();
                opened.settle();
                links.add(page.url());
                shown.add(page.evaluate(SHOWN));
            }
            assertThat(links).hasSizeGreaterThan(5).doesNotHaveDuplicates();
            assertThat(links).allMatch(link -> link.endsWith(CHANGES));
            assertThat(links).anyMatch(link -> link.matches(".*s/\\d+&.*"));
            for (int i = 0; i < links.size(); i++) {
                page.navigate("about:blank");
                page.navigate(links.get(i));
                assertThat(opened.rested().page().evaluate(SHOWN)).isEqualTo(shown.get(i));
                assertThat(page.url()).isEqualTo(links.get(i));
            }
            // Backwards in one page, since two steps can have the same moment.
            for (int i = links.size() - 2; i >= 0; i--) {
                page.navigate(links.get(i));
                assertThat(opened.rested().page().evaluate(SHOWN)).isEqualTo(shown.get(i));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.watch", ".remedies a[aria-current]"})
    void aLinkWithinThePageKeepsTheChanges(String link, Screen screen) {
        try (Opened opened = screen.running(screen.pages().dethroned(), "#variant-2@2.5s" + CHANGES)
                .rested()) {
            opened.page().locator(link).first().click();
            opened.settle();
            Object shown = opened.page().evaluate(SHOWN);
            assertThat(requireNonNull(shown).toString())
                    .contains("--seed 8", "for=2s", "variant-2");
            assertThat(opened.reload().page().evaluate(SHOWN)).isEqualTo(shown);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "#variant-2, variant-2, --seed 7",
        "#numbers, variant-1, --seed 7",
        "#compared, variant-1, --seed 7",
        "#sides, variant-1, --seed 7",
        "#&seed=9, variant-1, --seed 9",
        "#variant-2%402.5s&seed=9, 2.500000s, --seed 9",
        "#variant-1@2.196114s/9&seed=8, 9 of, --seed 8"
    })
    void storedLinksOpen(String link, String place, String seed, Screen screen) {
        try (Opened opened = screen.running(screen.pages().dethroned(), link).rested()) {
            assertThat(requireNonNull(opened.page().evaluate(SHOWN)).toString())
                    .contains(place, seed);
        }
    }

    @Test
    void theScenarioOfALinkWithoutAFormatIsMigrated(Screen screen) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(packed, new Deflater(1, true))) {
            out.write("""
                    lenient: true
                    duration: 1s
                    cluster: { system: zookeeper, nodes: 3, settings: { pipelining: true } }
                    """.getBytes(StandardCharsets.UTF_8));
        }
        String link = "#&yaml="
                + Base64.getUrlEncoder().withoutPadding().encodeToString(packed.toByteArray());
        try (Opened opened = screen.running(screen.pages().dethroned(), link).rested()) {
            assertThat(requireNonNull(opened.page().evaluate("Anachron.experiment.yaml"))
                            .toString())
                    .contains("protocol: raft")
                    .doesNotContain("lenient");
            opened.click("Another seed").rested();
            opened.until("location.hash.includes('&format=5&yaml=')");
        }
    }

    @Test
    void aLinkKeepsThePagesSeedAlthoughItsTextNamesAnother(Screen screen) {
        try (Opened opened = screen.running(screen.pages().dethroned(), "").rested()) {
            opened.page()
                    .evaluate(
                            "(one => one.edit(one.yaml.replace('seed: 7', 'seed: 9')))(Anachron.experiment)");
            opened.rested().page().locator(".seed input").fill("7");
            opened.press("Enter");
            assertThat(opened.rested().reload().page().locator("#command").textContent())
                    .endsWith("--seed 7");
        }
    }

    @Test
    void anUntouchedPageReloadsAtItsTop(Screen screen) {
        try (Opened opened = screen.running(screen.pages().dethroned(), "").rested()) {
            Page page = opened.page();
            page.clock().install();
            page.evaluate("Anachron.stage.changed()");
            page.clock().runFor(1000);
            assertThat(page.url()).doesNotContain("#");
            opened.reload().until("document.documentElement.dataset.unrolled === 'true'");
            assertThat(page.evaluate("scrollY")).isEqualTo(0);
        }
    }

    @Test
    void backReturnsToTheCardBefore(Screen screen) {
        try (Opened opened = screen.running(screen.pages().dethroned(), "").rested()) {
            Object first = opened.page().evaluate(SHOWN);
            opened.page().locator(".remedies a[href='#variant-2']").click();
            opened.page().goBack();
            assertThat(opened.rested().page().evaluate(SHOWN)).isEqualTo(first);
        }
    }

    @Test
    void copyLinkGetsItsLabelBack(Screen screen) {
        try (Opened opened = screen.running(screen.pages().dethroned(), "").rested()) {
            opened.page().clock().install();
            opened.click("Change it").click("Copy link");
            opened.page().locator(".workshop button:text-is('Copied')").waitFor();
            opened.page().clock().runFor(2000);
            assertThat(opened.page().locator(".workshop .tools button").allTextContents())
                    .contains("Copy link");
        }
    }
}

package dev.anachron.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import dev.anachron.cli.Ran;
import dev.anachron.library.Library;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * "How often?" and the results at the knobs are about the variant and the failure that the page
 * shows.
 */
@ExtendWith(Screens.class)
@Tag("long")
class HowOftenTest {
    private static final String RARE = """
            question: Can a leader that is cut off return old values?
            duration: 2s
            cluster: { protocol: raft, nodes: 3, settings: { reads: local } }
            network: { latency: 1ms..5ms }
            clients:
              - { name: reader, workload: { register: { reads: 100% } }, rate: 50/s }
              - { name: writer, workload: { register: { reads: 0%, values: counted } }, rate: 10/s }
            faults:
              - { at: 1s, for: 220ms, partition: [[leader, reader], [others, writer]] }
            """;

    @TempDir
    private Path folder;

    @Test
    void failingSeedsAreThoseOfASweepAndOpenWithAClick(Screen screen) throws Exception {
        String file = Files.writeString(folder.resolve("rare.yaml"), RARE).toString();
        Ran.of("sweep", file, "--out", folder.resolve("sweep").toString());
        try (Opened opened = counted(screen, file)) {
            Locator odds = opened.page().locator(".odds");
            String share = "21 of 100: 21 % (14.2 % to 30 %)";
            assertThat(odds.textContent()).contains("violates linearizable in " + share);
            assertThat(folder.resolve("sweep/report.html"))
                    .content(StandardCharsets.UTF_8)
                    .contains(share);
            opened.click("13 more");
            assertThat(odds.locator("button").allTextContents()).hasSize(21).startsWith("4");
            opened.click("4").rested();
            assertThat(opened.page().locator("#command").textContent()).endsWith("--seed 4");
            assertThat(opened.page().locator(".answer .lead").textContent()).contains("stale");
            assertThat(odds.textContent()).contains(share);
            opened.isAccessible();
        }
    }

    @Test
    void aPromiseThatNoRunTestedIsNotCountedAsKept(Screen screen) throws Exception {
        Path file = Files.writeString(
                folder.resolve("down.yaml"), RARE.replaceFirst("at: 1s.*", "at: 0s, crash: all }"));
        try (Opened opened = counted(screen, file.toString())) {
            assertThat(opened.page().locator(".odds").textContent())
                    .contains("leaves linearizable untested in 100 of 100")
                    .doesNotContain(" 0 of 100");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "split-vote       | equal           | has ‘longest outage > 4s’      | failed",
                "split-vote       | random          | has ‘longest outage >= 500ms’  | kept",
                "shopping-cart    | dotted          | has returned items             | failed",
                "shopping-cart    | last-write-wins | has lost items                 | failed",
                "cap-partition    | strong          | has ‘availability < 0.88’      | failed",
                "dethroned-leader | read-index      | has stale reads                | kept",
                "small-election   | raft            | violates election-safety       | kept"
            })
    void theFailureIsThatOfThePage(String name, String variant, String clause, String state)
            throws Exception {
        Request request = new Request(
                new Library().find(name).text(), name, "0", List.of(), null, List.of(variant));
        JsonNode failures = new JsonMapper()
                .readTree(new Workbench(Workbench.EVENTS_AT_MOST).marked(request))
                .at("/variants/0/mark/failures");
        JsonNode first = failures.at("/all/" + failures.at("/asked/0").asString());
        assertThat(first.path("clause").asString()).isEqualTo(clause);
        assertThat(first.path("state").asString()).isEqualTo(state);
    }

    @Test
    void aCountStopsAndResultsFollowTheCard(Screen screen) {
        try (Opened opened = screen.running(screen.pages().dethroned(), "").rested()) {
            Locator odds = opened.page().locator(".odds");
            // The third seed waits until it is stopped.
            opened.page().evaluate("""
                    () => {
                      const marked = anachron.marked;
                      anachron.marked = (yaml, changes) => changes.seed !== '3' ? marked(yaml, changes)
                        : new Promise((unused, refuse) => changes.signal.addEventListener('abort', refuse));
                    }""");
            opened.click("Change it").click("How often?");
            odds.getByText("Running seed 3 of 100").waitFor();
            opened.click("Stop");
            assertThat(odds.textContent())
                    .contains("Stopped after 2 of 100", "‘local’ has stale reads in 2 of 2");

            Locator key = opened.page().locator(".outcome-key");
            key.getByText("‘local’").waitFor();
            opened.page().locator(".remedies a[href='#variant-2']").click();
            opened.settle();
            assertThat(odds.textContent()).isEmpty();
            assertThat(key.textContent()).doesNotContain("‘local’");
            key.getByText("‘lease-drift’").waitFor();
        }
    }

    private static Opened counted(Screen screen, String file) {
        Opened opened = screen.running(screen.pages().made(file), "").rested();
        opened.click("Change it").click("How often?");
        opened.page().getByText("Seeds 1 to 100:").waitFor();
        return opened;
    }
}

package dev.anachron.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import dev.anachron.Sample;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.course.StartingPoint;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The simulator that was compiled for browsers makes the same runs and pages as this Java, for
 * every scenario of the catalogue. {@code -Danachron.only=chaos,pbs} chooses some, and
 * {@code -Danachron.engine=FILE} another engine.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("package")
class EngineTest {
    private static final Path ENGINE =
            Path.of(System.getProperty("anachron.engine", "target/engine.wasm.lzma"));
    /** Length and hash, as Java has them, of each text: pages of many megabytes need not travel. */
    private static final String SUMS = """
            ([yaml, name]) => anachron.page(yaml, { name, version: 'test' }).then(page =>
              [page.html].concat(page.films).map(text => {
                let hash = 0;
                for (let i = 0; i < text.length; i++) {
                  hash = Math.imul(31, hash) + text.charCodeAt(i) | 0;
                }
                return text.length + ' ' + hash;
              }))""";

    private static final String HTML =
            "([yaml, name]) => anachron.page(yaml, { name, version: 'test' }).then(page => page.html)";

    private Chromium chromium;
    private Page page;

    /** The sample has time for only a few. */
    static List<String> scenarios() {
        List<String> names = new Library().names();
        return Sample.of(names, names.size() / 2);
    }

    @BeforeAll
    void open(@TempDir Path folder) throws Exception {
        assumeTrue(Chromium.missing().isEmpty(), Chromium.missing());
        assumeTrue(Files.exists(ENGINE), "no engine was compiled; see CONTRIBUTING.md");
        Path file = Files.writeString(folder.resolve("page.html"), """
                <!doctype html>
                <script type="text/plain" data-engine="wasm">%s</script>
                <script>%s</script>
                """.formatted(
                        Base64.getEncoder().encodeToString(Files.readAllBytes(ENGINE)), script()));
        chromium = Chromium.start();
        BrowserContext context = chromium.browser().newContext();
        context.setDefaultTimeout(300_000);
        page = context.newPage();
        page.navigate(file.toUri().toString());
    }

    private static String script() throws Exception {
        try (InputStream in =
                EngineTest.class.getResourceAsStream("/dev/anachron/page/js/engine.js")) {
            // The page's limit of time would let the comparison depend on the machine's speed.
            String patient = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replaceFirst("LONGEST_MILLIS = \\d+", "LONGEST_MILLIS = 900000");
            // A module has a scope of its own.
            return "(() => {" + patient + "})();";
        }
    }

    @AfterAll
    void close() {
        if (chromium != null) {
            chromium.close();
        }
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void makesTheSamePage(String name) throws Exception {
        String yaml = new Library().find(name).text();
        Workbench.Page expected = new Workbench(Workbench.EVENTS_AT_MOST)
                .page(new Request(yaml, name, "test", List.of(), null, List.of()));
        List<String> sums = new ArrayList<>(List.of(sum(expected.html())));
        expected.films().forEach(film -> sums.add(sum(film)));
        assertThat(page.evaluate(SUMS, List.of(yaml, name)))
                .as(() -> name + firstDifference(expected.html(), yaml, name))
                .isEqualTo(sums);
    }

    /** Their rows lack a p99, which is NaN. */
    @Test
    void variantsWithEqualNumbersShareTheirRows() throws Exception {
        makesTheSamePage("forgotten-vote");
    }

    /** Its Mermaid text looks for a word before the beginning of a label. */
    @Test
    void aPlaceBeforeATextIsNoError() throws Exception {
        makesTheSamePage("image-and-url");
    }

    private String firstDifference(String expected, String yaml, String name) {
        String actual = String.valueOf(page.evaluate(HTML, List.of(yaml, name)));
        int at = Arrays.mismatch(expected.toCharArray(), actual.toCharArray());
        return at < 0
                ? ": a film differs"
                : ": Java has%n%s%nand the browser%n%s%n"
                        .formatted(around(expected, at), around(actual, at));
    }

    private static String around(String text, int at) {
        return text.substring(Math.max(0, at - 200), Math.min(text.length(), at + 200));
    }

    private static String sum(String text) {
        return text.length() + " " + text.hashCode();
    }

    /** A changed value, a seed and a choice of variants go all the way. */
    @Test
    void answersWithTheResult() throws Exception {
        String name = "dethroned-leader";
        String yaml = new Library().find(name).text();
        List<String> sets = List.of("faults.1.for=2s");
        String expected = new Workbench(Workbench.EVENTS_AT_MOST)
                .result(new Request(yaml, name, "test", sets, 9L, List.of("lease")));
        assertThat(page.evaluate("""
                ([yaml, set]) => anachron.run(yaml, { set, seed: 9, variant: 'lease', version: 'test' })
                  .then(result => JSON.stringify(result))""", List.of(yaml, sets)))
                .isEqualTo(new tools.jackson.databind.json.JsonMapper()
                        .readTree(expected)
                        .toString());
    }

    @Test
    void halfANanosecondIsRoundedAsInJava() throws Exception {
        String yaml = """
                name: halves
                duration: 500ms
                cluster: { protocol: raft, nodes: 3, handler-time: 1003ns }
                faults: [{ at: 1ms, slow: { on: all, times: 1.5 } }]
                """;
        String expected = new Workbench(Workbench.EVENTS_AT_MOST)
                .result(new Request(yaml, "halves", "test", List.of(), null, List.of()));
        assertThat(expected).contains((String) page.evaluate(
                "yaml => anachron.run(yaml).then(result => result.variants[0].traceHash)", yaml));
    }

    /** A site has the engine in JavaScript, too. */
    @Test
    void aBrowserThatCannotUseTheEngineLoadsTheOtherOne(@TempDir Path folder) throws Exception {
        Path javascript = ENGINE.resolveSibling("engine.js.lzma");
        assumeTrue(Files.exists(javascript), "no JavaScript was compiled; see CONTRIBUTING.md");
        Files.writeString(folder.resolve("other.js"), """
                const holder = document.createElement('script');
                holder.type = 'text/plain';
                holder.dataset.engine = 'javascript';
                holder.textContent = '%s';
                document.body.appendChild(holder);
                """.formatted(
                        Base64.getEncoder().encodeToString(Files.readAllBytes(javascript))));
        Path file = Files.writeString(folder.resolve("page.html"), """
                <!doctype html><body>
                <script type="text/plain" data-engine="wasm" data-instead="other.js">AAAA</script>
                <script>%s</script>
                """.formatted(script()));
        String name = "when-chosen";
        String yaml = new Library().find(name).text();
        Page other = page.context().newPage();
        other.navigate(file.toUri().toString());
        Workbench.Page expected = new Workbench(Workbench.EVENTS_AT_MOST)
                .page(new Request(yaml, name, "test", List.of(), null, List.of()));
        assertThat(other.evaluate(SUMS, List.of(yaml, name)))
                .asInstanceOf(InstanceOfAssertFactories.LIST)
                .first()
                .isEqualTo(sum(expected.html()));
        other.close();
    }

    @Test
    void findsTheSameProblems() throws Exception {
        String name = "dethroned-leader";
        String yaml = new Library().find(name).text().replace("duration:", "durration:");
        assertThat(page.evaluate("yaml => anachron.validate(yaml)", yaml))
                .asInstanceOf(InstanceOfAssertFactories.LIST)
                .contains(Map.of(
                        "line",
                        lineOf(yaml, "durration:"),
                        "column",
                        1,
                        "message",
                        "unknown key 'durration'; did you mean 'duration'?"));
    }

    private static int lineOf(String text, String part) {
        return (int) text.substring(0, text.indexOf(part)).lines().count() + 1;
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "story"})
    void answersAReaderWhoTakesOverAsJavaDoes(String name) throws Exception {
        String yaml =
                StartingPoint.forActions(new Library().find("dethroned-leader"), Overrides.NONE);
        List<String> sets = List.of(
                "duration=3s", "faults.+={ at: 1500ms, for: 1s, intercept: { then: hold } }");
        List<String> question = List.of(name, "2500000000", "");
        String expected = new Workbench(Workbench.EVENTS_AT_MOST)
                .takeOver(new Request(yaml, "", "test", sets, null, List.of()), question);

        assertThat(page.evaluate("""
                ([yaml, set, question, expected]) => anachron.takeOver(yaml, { set }, question)
                  .then(answer => JSON.stringify(answer) === JSON.stringify(JSON.parse(expected)))""", List.of(yaml, sets, question, expected))).isEqualTo(true);
    }
}

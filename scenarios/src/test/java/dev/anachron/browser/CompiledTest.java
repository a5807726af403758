package dev.anachron.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Page;
import dev.anachron.library.Library;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The simulator, compiled to JavaScript, answers as Java does. Small runs of several protocols;
 * {@code EngineTest} compares the whole catalogue for WebAssembly.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("package")
class CompiledTest {
    private static final Path ENGINE = Path.of("browser", "target", "engine", "engine.js");

    private final Workbench workbench = new Workbench(Workbench.EVENTS_AT_MOST);
    private Chromium chromium;
    private Page page;

    @BeforeAll
    void load() {
        assumeTrue(Chromium.missing().isEmpty(), Chromium.missing());
        chromium = Chromium.start();
        page = chromium.browser().newPage();
        page.addScriptTag(new Page.AddScriptTagOptions().setPath(ENGINE));
    }

    @AfterAll
    void close() {
        if (chromium != null) {
            chromium.close();
        }
    }

    private String answer(String question) {
        return requireNonNull((String) page.evaluate("question => answer(question)", question));
    }

    @ParameterizedTest
    @ValueSource(strings = {"small-election", "when-chosen", "half-accepted"})
    void runsAsJavaDoes(String scenario) throws Exception {
        String yaml = new Library().find(scenario).text();
        Workbench.Page expected = workbench.page(request(yaml));

        assertThat(answers("run", "0", yaml)).containsExactly(workbench.result(request(yaml)));
        assertThat(answers("page", "0", yaml))
                .startsWith(expected.html(), expected.scenario())
                .containsAll(expected.films());
    }

    @Test
    void findsTheSameProblems() throws Exception {
        String yaml = new Library().find("when-chosen").text().replace("protocol:", "protocoll:");

        assertThat(answers("validate", "0", yaml))
                .containsExactly(workbench.problems(request(yaml)));
    }

    @Test
    void migratesAlike() throws Exception {
        String yaml = Files.readString(
                Path.of("src/test/resources/dev/anachron/load/stored/zookeeper-variants.yaml"));

        assertThat(answers("stored", "0", yaml)).containsExactly(workbench.migrated(request(yaml)));
    }

    @Test
    void checksSolutionsAlike() throws Exception {
        String yaml = new Library().find("when-chosen").text();
        String exercise = "task: Choose one value.\ngoal: { state-machine-safety: holds }\n";

        assertThat(answers("attempt", "2", exercise, yaml, yaml))
                .containsExactly(workbench.attempt(request(yaml), exercise, yaml));
    }

    private static Request request(String yaml) {
        return new Request(yaml, "scenario", "test", List.of(), null, List.of());
    }

    private List<String> answers(String kind, String... rest) {
        String first =
                answer(String.join("\0", kind, "test", "scenario", "", String.join("\0", rest)));
        assertThat(first).startsWith("ok\0");
        return Stream.generate(() -> answer("next"))
                .limit(Integer.parseInt(first.substring("ok\0".length())))
                .toList();
    }
}

package dev.anachron.browser;


import org.junit.jupiter.api.Tag;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.library.Library;
import java.nio.file.Path;
import org.graalvm.polyglot.Context;
import org.graalvm.polyglot.Source;
import org.graalvm.polyglot.Value;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The simulator, compiled to JavaScript, answers as Java does. Small runs of several protocols; {@code EngineTest}
 * compares the whole catalogue in a browser.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long-5")
class CompiledTest {
    private final Context context = Context.newBuilder("js")
            .option("engine.WarnInterpreterOnly", "false")
            .build();
    private Value answer;

    @BeforeAll
    void load() throws Exception {
        // Every browser has these two, but plain JavaScript does not.
        context.eval("js", "globalThis.self = globalThis; globalThis.performance = { now: Date.now }");
        context.eval(
                Source.newBuilder("js", Path.of("target", "engine", "engine.js").toFile())
                        .build());
        answer = context.getBindings("js").getMember("answer");
    }

    @AfterAll
    void close() {
        context.close();
    }

    @ParameterizedTest
    @CsvSource({
        "run, small-election",
        "run, when-chosen",
        "run, half-accepted",
        "page, small-election",
    })
    void answersAsJavaDoes(String kind, String scenario) throws Exception {
        answersAlike(question(kind, scenario, new Library().find(scenario).text()));
    }

    @Test
    void findsTheSameProblems() throws Exception {
        String yaml = new Library().find("when-chosen").text();
        answersAlike(question("validate", "when-chosen", yaml.replace("protocol:", "protocoll:")));
    }

    @Test
    void checksSolutionsAlike() throws Exception {
        String yaml = new Library().find("when-chosen").text();
        String exercise = "task: Choose one value.\ngoal: { state-machine-safety: holds }\n";
        answersAlike(
                String.join("\0", "attempt", "test", "when-chosen", "", "2", exercise, yaml, yaml));
    }

    private void answersAlike(String question) {
        String expected = Answers.answer(question);
        assertThat(expected).startsWith("ok\0");
        assertThat(answer.execute(question).asString()).isEqualTo(expected);
        int texts = Integer.parseInt(expected.substring("ok\0".length()));
        for (int i = 0; i < texts; i++) {
            assertThat(answer.execute("next").asString()).isEqualTo(Answers.answer("next"));
        }
    }

    private static String question(String kind, String name, String yaml) {
        return String.join("\0", kind, "test", name, "", "0", yaml);
    }
}

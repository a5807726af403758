package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.ProblemTable;
import dev.anachron.load.section.Catalogues;
import dev.anachron.load.yaml.Problem;
import dev.anachron.text.Nearest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The table {@code guesses.txt}: scenarios as a new user writes them, with the real protocols. */
class FieldTermsTest {
    @TestFactory
    List<DynamicTest> eachGuessGetsItsHint() throws IOException {
        return new ProblemTable(Path.of("src/test/resources/dev/anachron/load/guesses.txt"))
                .tests(input -> messages(String.join("\n", input.lines())
                        + "\nduration: 5s\nnetwork: { latency: 2ms }\n"));
    }

    @Test
    void nearnessNeverSuggestsTheOpposite() {
        for (String pair : List.of(
                "sync async",
                "limited unlimited",
                "blocking non-blocking",
                "sessions no-sessions",
                "read-committed read-uncommitted",
                "Symmetric asymmetric",
                "min-staleness max-staleness")) {
            String[] words = pair.split(" ", -1);
            assertThat(Nearest.of(words[0], List.of(words[1]))).as(pair).isNull();
            assertThat(Nearest.of(words[1], List.of(words[0]))).as(pair).isNull();
        }
        assertThat(Nearest.of("read-comitted", List.of("read-uncommitted"))).isNull();
    }

    @Test
    void typingMistakesKeepTheirHints() {
        for (String pair : List.of("asyn async", "aall all", "nosessions no-sessions")) {
            String[] words = pair.split(" ", -1);
            assertThat(Nearest.of(words[0], List.of(words[1]))).as(pair).isEqualTo(words[1]);
        }
    }

    private static List<String> messages(String yaml) {
        try {
            return ScenarioLoader.load(
                            new Source("s.yaml", yaml), Overrides.NONE, Catalogues.standard())
                    .notices();
        } catch (InvalidScenarioException e) {
            return e.problems().stream().map(Problem::toString).toList();
        }
    }
}

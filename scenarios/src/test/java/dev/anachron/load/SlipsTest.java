package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.ProblemTable;
import dev.anachron.load.yaml.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The table {@code slips.txt}: each slip in a text or a statement gets its cause, and no more. */
class SlipsTest {
    @TestFactory
    List<DynamicTest> theCauseIsNamed() throws IOException {
        return new ProblemTable(Path.of("src/test/resources/dev/anachron/load/slips.txt"))
                .tests(input -> problems(String.join("\n", input.lines())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"read a, write a-=5", "only if sum >= 1", "append a=1"})
    void whatWouldBeMisreadIsRefused(String statements) {
        String script = "script:\n  - { at: 1ms, client: c1, transaction: [add a=1] }\n"
                + "  - { at: 2ms, client: c1, transaction: [" + statements + "] }\n";
        assertThat(problems(script)).hasSize(1);
    }

    private static List<String> problems(String end) {
        String protocol = end.contains("transaction:") ? "transactions" : "raft";
        String text = "name: s\nduration: 1s\ncluster: { protocol: " + protocol
                + ", nodes: 1 }\nclients: [ { name: c1 } ]\n" + end + "\n";
        try {
            ScenarioLoader.load(new Source("s.yaml", text), Overrides.NONE);
            return List.of();
        } catch (InvalidScenarioException e) {
            return e.problems().stream().map(Problem::toString).toList();
        }
    }
}

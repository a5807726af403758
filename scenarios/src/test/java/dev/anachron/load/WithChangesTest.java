package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A page's editor shows the text of the scenario that ran. */
class WithChangesTest {
    private static final Overrides CHANGES =
            new Overrides(List.of("cluster.nodes=5"), 9L, List.of());

    @Test
    void otherSectionsKeepTheirComments() throws Exception {
        Source source = new Source("a.yaml", """
                cluster:
                  protocol: raft
                  nodes: 3

                # Short.
                duration: 1s  # or 2s
                """);
        assertThat(ScenarioText.withChanges(source, Overrides.NONE)).isEqualTo(source.text());
        assertThat(ScenarioText.withChanges(source, CHANGES))
                .contains("nodes: 5")
                .endsWith("\n\n# Short.\nduration: 1s  # or 2s\nseed: 9\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ duration: 1s, cluster: { protocol: raft, nodes: 3 } }",
                "\"cluster\": { protocol: raft, nodes: 3 }\nduration: 1s",
                "cluster: { protocol: raft }\r\n'duration': 1s\r\nseed: \"4\"\r\n"
            })
    void anyLayoutGivesTheChangedScenario(String text) throws Exception {
        Source source = new Source("a.yaml", text);
        Source written = new Source("a.yaml", ScenarioText.withChanges(source, CHANGES));
        assertThat(ScenarioLoader.load(written, Overrides.NONE).resolvedYaml())
                .isEqualTo(ScenarioLoader.load(source, CHANGES).resolvedYaml());
    }
}

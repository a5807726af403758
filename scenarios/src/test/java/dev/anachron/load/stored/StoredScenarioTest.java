package dev.anachron.load.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each file {@code NAME.yaml} has format 1, and {@code NAME.today.yaml} gives the same runs. */
class StoredScenarioTest {
    private static final Path FOLDER = Path.of("src/test/resources/dev/anachron/load/stored");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "timer",
                "timer-sweep",
                "bounds-and-question",
                "session",
                "zookeeper",
                "zookeeper-variants"
            })
    void oldTextBecomesTodaysText(String name) throws Exception {
        Source today = StoredScenario.of(
                new Source("s.yaml", Files.readString(FOLDER.resolve(name + ".yaml"))));
        assertThat(FOLDER.resolve(name + ".today.yaml")).hasContent(today.text());

        Loaded loaded = ScenarioLoader.load(today, Overrides.NONE);
        assertThat(loaded.notices()).isNotEmpty();
        assertThat(ScenarioLoader.load(new Source("s.yaml", today.text()), Overrides.NONE)
                        .resolvedYaml())
                .isEqualTo(loaded.resolvedYaml());
    }

    @Test
    void aScenarioThatLoadsKeepsItsComments() {
        Source stored = new Source(
                "s.yaml", "duration: 1s # short\ncluster: { protocol: raft, nodes: 1 }\n");
        assertThat(StoredScenario.of(stored)).isEqualTo(stored);
    }
}

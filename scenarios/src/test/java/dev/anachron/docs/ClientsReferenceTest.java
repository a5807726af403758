package dev.anachron.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The examples on the page about clients are whole scenarios, so they can be saved as they are. */
class ClientsReferenceTest {
    private static final Pattern EXAMPLE = Pattern.compile("(?s)```yaml\n(.*?)```");

    @Test
    void theExamplesAreScenarios() throws IOException {
        List<MatchResult> examples = EXAMPLE.matcher(
                        Files.readString(Path.of("../docs/reference/clients.md")))
                .results()
                .toList();
        assertThat(examples).isNotEmpty();
        for (MatchResult example : examples) {
            String yaml = example.group(1);
            assertThatCode(() -> ScenarioLoader.load(new Source("example", yaml), Overrides.NONE))
                    .as(yaml)
                    .doesNotThrowAnyException();
        }
    }
}

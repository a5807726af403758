package dev.anachron.generated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Small scenarios with situations that only {@link LongSearchTest} meets. */
@Tag("long")
class RareScenariosTest {
    static Path[] scenarios() throws IOException {
        try (Stream<Path> files =
                Files.list(Path.of("src/test/resources/dev/anachron/generated"))) {
            return files.sorted().toArray(Path[]::new);
        }
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void noJudgeFindsADefect(Path file) {
        Document scenario = new Document(
                new YAMLMapper().readValue(file, new TypeReference<Map<String, Object>>() {}));

        assertThat(scenario.setup()).isNotNull();
        assertThat(Judges.of(scenario).defects()).isEmpty();
    }
}

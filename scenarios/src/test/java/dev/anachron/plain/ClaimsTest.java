package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Claims of the course texts, each written as a newcomer would. */
@Tag("long")
class ClaimsTest {
    static List<Path> claims() throws IOException {
        try (Stream<Path> files = Files.list(Case.FOLDER.resolve("claims"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("claims")
    void aShortScenarioWithoutRoutingGivesItsResult(Path file) throws Exception {
        String yaml = Files.readString(file);
        assertThat(yaml).doesNotContain("sees:", "routing:", "when-behind:", "asks:", "retry:");
        assertThat(yaml.lines()).hasSizeLessThanOrEqualTo(12);
        for (Case one : Case.all(yaml)) {
            for (long seed = 1; seed <= 5; seed++) {
                assertThat(one.judged(seed).expectations())
                        .as("%s, seed %d", one.variant().name(), seed)
                        .isNotEmpty()
                        .filteredOn(met -> !met.met())
                        .isEmpty();
            }
        }
    }
}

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

/**
 * Plain scenarios of cures and recoveries. Their expectations come from the textbook or the
 * system's manual.
 */
@Tag("long")
class CuresTest {
    static List<Path> cures() throws IOException {
        try (Stream<Path> files = Files.list(Case.FOLDER.resolve("cures"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("cures")
    void aScenarioMeetsItsExpectations(Path file) throws Exception {
        for (Case one : Case.all(Files.readString(file))) {
            assertThat(one.judged(1).expectations())
                    .as(one.variant().name())
                    .isNotEmpty()
                    .allMatch(met -> met.met());
        }
    }
}

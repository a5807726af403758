package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Small scenarios on lost items, lost updates and refusals, with counts and words that a reader can
 * check by hand.
 */
@Tag("long")
class LossCasesTest {
    private static final Path CASES = Path.of("src/test/resources/dev/anachron/audit/counts");

    @TempDir
    private Path out;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "text-siblings",
                "late-write",
                "refusal-after-retry",
                "never-asks-the-storage"
            })
    void theCountsAreAsExpected(String scenario) {
        Ran ran = run(scenario);
        assertThat(ran.out())
                .as(ran.err())
                .containsPattern("(\\d+) of \\1 expectations of the scenario met\\.");
    }

    @Test
    void aRefusalAfterARetryIsWordedAsOneAndTestsMutualExclusion() {
        assertThat(run("refusal-after-retry", "--variant", "base").unwrapped())
                .contains("Refused after 600 ms.", "Held in this run: mutual-exclusion")
                .doesNotContain("An error");
    }

    @Test
    void aRefusalAfterItsClientGaveUpTestsMutualExclusion() {
        assertThat(run("refusal-after-giving-up").unwrapped())
                .contains("Held in this run: mutual-exclusion");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        item-returns            | result.json | did not replace every version with the item | only stale
        item-returns-last-read  | result.json | did not replace every version with the item | only stale
        value-survives-deletion | result.json | did not replace every version with a value  | only stale
        removal-on-its-way      | result.json | that read was only stale                    | did not replace
        still-being-decided     | trace.jsonl | the previous attempt is still being decided | restarted
        participant-gives-up    | trace.jsonl | a participant lost its part                 | restarted
        no-audit                | result.json | No read showed all accounts.                | Only 0
        """)
    void aReasonIsTrue(String scenario, String file, String right, String wrong)
            throws IOException {
        Ran ran = run(scenario);
        assertThat(out.resolve(file)).as(ran.err()).exists();
        assertThat(Files.readString(out.resolve(file))).contains(right).doesNotContain(wrong);
    }

    private Ran run(String scenario, String... more) {
        Stream<String> words = Stream.of(
                "run",
                CASES.resolve(scenario + ".yaml").toString(),
                "--no-report",
                "--out",
                out.toString());
        return Ran.of(Stream.concat(words, Stream.of(more)).toArray(String[]::new));
    }
}

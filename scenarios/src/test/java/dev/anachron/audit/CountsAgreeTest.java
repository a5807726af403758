package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two counts in one output agree, or the output says why they differ. */
@Tag("long")
class CountsAgreeTest {
    @TempDir
    private Path out;

    @Test
    void aCountOutsideTheWindowSaysSo() {
        assertThat(told("two-counts")).contains("% of reads were stale").doesNotContain("74 stale");
        assertThat(told("two-counts", "--set", "about=stale-reads", "--details"))
                .contains("stale reads in the whole run");
    }

    @ParameterizedTest
    @ValueSource(strings = {"unmerged-carts", "kept-but-missing"})
    void missingChangesThatAreNotLostHaveTheirReason(String scenario) {
        assertThat(told(scenario))
                .contains(
                        "No acknowledged write was lost from all replicas",
                        "the last read",
                        " (still on another replica)");
    }

    private String told(String scenario, String... more) {
        String file = "src/test/resources/dev/anachron/audit/stories/" + scenario + ".yaml";
        return Ran.of(Stream.concat(
                                Stream.of("run", file, "--no-report", "--out", out.toString()),
                                Stream.of(more))
                        .toArray(String[]::new))
                .out()
                .replaceAll("\\s+", " ");
    }
}

package dev.anachron.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.cli.ShellFiles;
import dev.anachron.library.CatalogueSearch;
import dev.anachron.load.Heading;
import dev.anachron.result.ReportJson;
import dev.anachron.result.StoredResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What commands print is short, and hides no surprise. {@code TranscriptsTest} has the texts. */
class TerminalTest {
    @TempDir
    private Path folder;

    private String ran(String... words) {
        return Ran.of(Stream.concat(Stream.of(words), Stream.of("--out", folder.toString()))
                        .toArray(String[]::new))
                .out()
                .replace(folder.toString(), "result");
    }

    private static String unwrapped(String text) {
        return text.replaceAll("\\s+", " ").strip();
    }

    @Test
    void aRunEndsWithTheAnswerOfItsPage() throws Exception {
        String out = ran("run", "write-skew", "--charts", "none");
        assertThat(unwrapped(out))
                .containsSubsequence(
                        unwrapped(ReportJson.read(StoredResult.read(folder)).answer()),
                        "expectations of the scenario met",
                        "Report: ");
    }

    @Test
    void anUnmetExpectationOfAnyVariantIsToldWithItsStory() {
        String[] words = {
            "run",
            "dethroned-leader",
            "--no-report",
            "--variant=local",
            "--variant=lease-drift",
            "--set=variants.lease-drift.expect={ linearizable: holds }"
        };
        assertThat(unwrapped(ran(words)))
                .containsSubsequence(
                        "In ‘lease-drift’",
                        "not met expected linearizable to hold, but it is violated",
                        "began to run 60% too slow");
    }

    @Test
    void aSweepNamesThePromiseThatARunNames() {
        String out = ran("sweep", "write-skew", "--seeds", "1..2");
        assertThat(unwrapped(out))
                .contains("the store was not serializable in 2 of 2 runs")
                .doesNotContain("strict serializability");
    }

    @Test
    void theListFitsAHundredColumns() {
        assertThat(Ran.of("list").out().lines()).allMatch(line -> line.length() <= 100);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void bashCompletesTheNamesOfScenarios() throws Exception {
        Path script = Files.writeString(folder.resolve("complete"), ShellFiles.completion() + """

                for command in run sweep show validate blame; do
                  COMP_WORDS=(anachron $command dethroned-l) COMP_CWORD=2 COMP_LINE="${COMP_WORDS[*]}"
                  _complete_anachron 2>/dev/null
                  echo "${COMPREPLY[*]}"
                done
                """);
        Process bash = new ProcessBuilder("bash", script.toString()).start();
        assertThat(new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
                .hasSize(5)
                .containsOnly("dethroned-leader");
    }

    @ParameterizedTest
    @CsvSource({
        "split brain, primaries",
        "2PC, commit",
        "two-phase commit, commit",
        "lock, commit",
        "oracle, commit",
        "prim, primaries"
    })
    void aSearchFindsTheBeginningsOfWords(String query, String name) {
        List<Heading> all = List.of(
                new Heading("primaries", "Whose clock wins?", "", List.of("split-brain")),
                new Heading(
                        "commit",
                        "Does two-phase commit keep its locks?",
                        "Oracle has one primary.",
                        List.of("2pc")));
        assertThat(CatalogueSearch.find(query, all)).extracting(Heading::name).startsWith(name);
    }
}

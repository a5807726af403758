package dev.anachron.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Release e5b532b stored a result, a test and an unfinished sweep of a scenario with every mistake
 * that later releases report. All of them open.
 */
@Tag("slow")
class StoredMistakesTest {
    @TempDir
    private Path folder;

    private Path result;

    @BeforeEach
    void unpack() throws IOException {
        result = Archives.unpacked("mistakes", "result", folder);
    }

    @Test
    void asANewScenarioItIsRefusedForWhatWasMisread() throws IOException {
        Ran ran = Ran.of("validate", copyOfScenario().toString());
        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.out().lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("unknown timer 'Election'"),
                        line -> assertThat(line).contains("'99' is outside the bounds"));
    }

    @Test
    void replayGivesANoticeForEach() {
        Ran ran = ran(1, "replay", result, "--details");
        assertThat(ran.err().lines().filter(line -> line.contains(": notice: ")))
                .hasSize(6);
        assertThat(ran.out()).contains("identical events");
    }

    /** Hashes have changed since, but the clients see the same. */
    @Test
    void theScenarioMeansWhatItMeant() throws IOException {
        Path again = folder.resolve("again");
        ran(0, "run", result.resolve("scenario.yaml"), "--charts", "none", "--out", again);
        for (String history : List.of("base/history.jsonl", "replaced/history.jsonl")) {
            // Later releases add keys at the end of a line.
            assertThat(Files.readAllLines(again.resolve(history)))
                    .zipSatisfy(
                            Files.readAllLines(result.resolve(history)),
                            (now, then) -> assertThat(now)
                                    .startsWith(then.substring(0, then.length() - 1)));
        }
        ran(0, "replay", again);
    }

    @Test
    void everyCommandOpensTheResult() throws IOException {
        ran(1, "check", result);
        ran(1, "compare", result);
        ran(0, "export", result, "--format", "csv");
        ran(0, "export-test", result, "--out", folder.resolve("kept"));
        ran(1, "test", Archives.unpacked("mistakes", "kept-test", folder));
        ran(0, "blame", result.resolve("base/scenario.yaml"));
    }

    @Test
    void whatShrinkWritesRunsAnywhere() throws IOException {
        Path small = folder.resolve("small");
        Path scenario = result.resolve("scenario.yaml");
        ran(0, "shrink", scenario, "--variant", "base", "--runs", 20, "--out", small);
        ran(
                0,
                "validate",
                Files.copy(small.resolve("scenario.yaml"), folder.resolve("small.yaml")));
    }

    @Test
    void theSweepIsResumedAndMerged() throws IOException {
        Path sweep = Archives.unpacked("mistakes", "sweep", folder);
        Path scenario = copyOfScenario();
        Path fresh = folder.resolve("fresh");
        Ran first = Ran.of(words("sweep", scenario, "--seeds", "1..2", "--resume", "--out", fresh));
        // The design has the command, and so the path of the scenario.
        Path design = sweep.resolve("unfinished/design.json");
        Path summary = fresh.resolve("summary.json");
        String command = Files.readAllLines(summary).stream()
                .filter(line -> line.contains("\"command\""))
                .findFirst()
                .orElseThrow();
        Files.write(
                design,
                Files.readAllLines(design).stream()
                        .map(line -> line.contains("\"command\"") ? command : line)
                        .toList());

        Ran ran =
                ran(first.code(), "sweep", scenario, "--seeds", "1..2", "--resume", "--out", sweep);
        assertThat(ran.err()).contains("Anachron 0.1.0 began this sweep");
        assertThat(sweep.resolve("sweep.jsonl"))
                .hasSameTextualContentAs(fresh.resolve("sweep.jsonl"));

        Files.copy(scenario, sweep.resolve("scenario.yaml"), StandardCopyOption.REPLACE_EXISTING);
        ran(first.code(), "merge", sweep, "--out", folder.resolve("merged"));
        ran(0, "validate", sweep.resolve("scenario.yaml"));
    }

    private Path copyOfScenario() throws IOException {
        Path elsewhere = Files.createDirectories(folder.resolve("elsewhere"));
        return Files.copy(result.resolve("scenario.yaml"), elsewhere.resolve("scenario.yaml"));
    }

    private static Ran ran(int code, Object... command) {
        Ran ran = Ran.of(words(command));
        assertThat(ran.code()).as(ran.out() + ran.err()).isEqualTo(code);
        return ran;
    }

    private static String[] words(Object... command) {
        return Stream.of(command).map(String::valueOf).toArray(String[]::new);
    }
}

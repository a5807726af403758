package dev.anachron.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.result.ScenarioHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
@Tag("long")
class StoredMistakesTest {
    @TempDir
    private Path folder;

    private Path result;

    @BeforeEach
    void unpack() throws IOException {
        result = Archives.unpacked("mistakes", "result", folder);
    }

    @Tag("brief")
    @Test
    void asANewScenarioItIsRefusedForWhatWasMisread() throws IOException {
        Ran ran = Ran.of("validate", copyOfScenario().toString());
        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.out().lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("unknown timer 'Election'"),
                        line -> assertThat(line).contains("'99' is outside the bounds"));
    }

    @Tag("brief")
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
    void aSweepIsMergedIntoTodaysFormat() throws IOException {
        Path sweep = folder.resolve("sweep");
        int code = Ran.of(words("sweep", result, "--seeds", "1..2", "--out", sweep))
                .code();
        Files.writeString(
                sweep.resolve("scenario.yaml"),
                Files.readString(result.resolve("scenario.yaml")) + "lenient: true\n");
        ran(code, "merge", sweep, "--out", folder.resolve("merged"));
        assertThat(folder.resolve("merged/scenario.yaml"))
                .content()
                .contains("in format 5.", "9900%")
                .doesNotContain("lenient");
    }

    @Test
    void theUnfinishedSweepIsBegunAgain() throws IOException {
        Path sweep = Archives.unpacked("mistakes", "sweep", folder);
        Path fresh = folder.resolve("fresh");
        int code = Ran.of(words("sweep", result, "--seeds", "1..2", "--out", fresh))
                .code();
        // The design has the command, and so the path of the scenario.
        Path design = sweep.resolve("unfinished/design.json");
        String command = Files.readAllLines(fresh.resolve("summary.json")).stream()
                .filter(line -> line.contains("\"command\""))
                .findFirst()
                .orElseThrow();
        Files.write(
                design,
                Files.readAllLines(design).stream()
                        .map(line -> line.contains("\"command\"") ? command : line)
                        .toList());

        Ran ran = ran(code, "sweep", result, "--seeds", "1..2", "--resume", "--out", sweep);
        assertThat(ran.err()).contains("Anachron 0.1.0 began this sweep", "names an unknown timer");
        assertThat(sweep.resolve("sweep.jsonl"))
                .hasSameTextualContentAs(fresh.resolve("sweep.jsonl"));
    }

    @Test
    void aFileWithTheHeaderIsMigratedWhereverItLies() throws IOException {
        Path copy = copyOfScenario();
        String text = Files.readString(copy);
        ran(
                0,
                "validate",
                Files.writeString(
                        copy,
                        "# Written by Anachron 0.1.0. Another version may give other events.\n"
                                + text));
        ran(2, "validate", Files.writeString(copy, ScenarioHeader.added("0.1.0", text)));
    }

    @Test
    void aMistakeWithoutAnEquivalentIsNamedByCommandsThatRun() throws IOException {
        Path kept = folder.resolve("kept");
        Path scenario = Files.writeString(folder.resolve("minus.yaml"), """
                duration: 1s
                cluster: { protocol: transactions, nodes: 1 }
                clients: [{ name: a }]
                script: [{ at: 1ms, client: a, transaction: [read x, write x=5] }]
                """);
        Path minus = folder.resolve("minus");
        ran(0, "run", scenario, "--charts", "none", "--out", minus);
        String stored = "lenient: true\n" + Files.readString(scenario).replace("x=5", "x-=5");
        Files.writeString(minus.resolve("scenario.yaml"), stored);
        ran(0, "export-test", minus, "--out", kept);

        ran(0, "report", minus, "--out", folder.resolve("page.html"));
        ran(0, "check", minus);
        ran(0, "compare", minus, minus);
        for (Ran refused : List.of(
                ran(2, "replay", minus),
                ran(2, "export", minus, "--format", "csv"),
                ran(2, "test", kept))) {
            assertThat(refused.out() + refused.err())
                    .contains("scenario.yaml:5:54: ")
                    .doesNotContain("lenient");
        }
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

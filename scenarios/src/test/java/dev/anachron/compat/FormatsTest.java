package dev.anachron.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Brief;
import dev.anachron.cli.Ran;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.stored.StoredScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What people made with earlier versions keeps working. There is a folder for each version of the
 * formats, written by the program of that time: scenarios, a result, a sweep, a kept test. When a
 * format changes, add a folder. Its scenarios are a sample with every word that the earlier ones
 * lack.
 */
@Tag("long")
class FormatsTest {
    /** These asked a system what its model answered wrongly, so the line to correct is named. */
    private static final Map<String, String> REFUSED = Map.of(
            "pacelc-card.yaml", "dynamodb: a global table",
            "names-of-levels.yaml", "spanner: its transactions lock");

    @TempDir
    private Path folder;

    static List<String> versions() {
        return List.of("format-1", "a291d62");
    }

    @ParameterizedTest
    @MethodSource("versions")
    void scenariosAreStillRight(String version) throws Exception {
        Path scenarios = unpacked(version, "scenarios");
        try (Stream<Path> files = Files.walk(scenarios)) {
            List<Path> all = files.filter(Files::isRegularFile).toList();
            assertThat(all).hasSizeGreaterThan(70);
            for (Path file : all) {
                Source source =
                        StoredScenario.of(new Source(file.toString(), Files.readString(file)));
                try {
                    ScenarioLoader.load(source, Overrides.NONE);
                } catch (InvalidScenarioException e) {
                    String cause = REFUSED.get(file.getFileName().toString());
                    assertThat(cause).as(e.getMessage()).isNotNull();
                    assertThat(e.problems())
                            .allSatisfy(one -> assertThat(one.toString())
                                    .containsPattern(":\\d+:\\d+: " + cause));
                }
            }
        }
    }

    /** A corrected mistake may change a run: then these commands say so, with exit code 1. */
    @ParameterizedTest
    @MethodSource("versions")
    void aResultCanBeUsed(String version) throws Exception {
        String result = unpacked(version, "result").toString();
        String page = folder.resolve("page.html").toString();
        assertThat(code("replay", result)).isIn(0, 1);
        assertThat(code("run", result + "/scenario.yaml", "--no-report", "--out", out("again")))
                .as("its cure is untested")
                .isEqualTo(3);
        assertThat(code("report", result, "--out", page)).isZero();
        assertThat(Path.of(page)).isNotEmptyFile();
        assertThat(code("compare", result)).isOne();
        assertThat(code("check", result)).isOne();
        assertThat(code("check", result + "/base/history.edn")).isOne();
        assertThat(code("check", result + "/base/history.jsonl")).isOne();
        assertThat(code("export-test", result, "--out", out("kept"))).isZero();
        for (String format : List.of("csv", "jepsen", "perfetto", "porcupine", "shiviz")) {
            assertThat(code("export", result, "--format", format, "--out", out(format)))
                    .as(format)
                    .isZero();
        }
    }

    /** Transactions, sessions and sets that merge. Only the first result has its trace. */
    @Brief(rows = 1)
    @ParameterizedTest
    @ValueSource(strings = {"write-skew", "ephemeral-election", "merged-cart"})
    void resultsOfOtherWorkloadsCanBeUsed(String name) throws Exception {
        String result = unpacked("a291d62", "results").resolve(name).toString();
        assertThat(code("replay", result)).isIn(0, 1);
        assertThat(code("report", result, "--out", out("page.html"))).isZero();
        assertThat(code("check", result)).isIn(0, 1, 3);
        assertThat(code("export", result, "--format", "jepsen", "--out", out("edn")))
                .isZero();
    }

    @Brief(rows = 2)
    @ParameterizedTest
    @MethodSource("versions")
    void aSweepCanBeMerged(String version) throws Exception {
        assertThat(code("merge", unpacked(version, "sweep").toString(), "--out", out("whole")))
                .as("one of its seeds does not meet the expectation")
                .isOne();
    }

    @Brief(rows = 2)
    @ParameterizedTest
    @MethodSource("versions")
    void aKeptTestCanBeRun(String version) throws Exception {
        assertThat(code("test", unpacked(version, "kept-test").toString())).isIn(0, 1, 3);
    }

    private String out(String name) {
        return folder.resolve(name).toString();
    }

    private static int code(String... command) {
        return Ran.of(command).code();
    }

    private Path unpacked(String version, String name) throws IOException {
        return Archives.unpacked(version, name, folder);
    }
}

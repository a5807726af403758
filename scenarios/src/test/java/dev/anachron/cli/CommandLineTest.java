package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.option.SweepArguments;
import dev.anachron.load.yaml.Span;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What people type, and what they meant. */
@Isolated("it has a standard input of its own")
class CommandLineTest {
    private static final String SCENARIO = """
            name: small
            duration: 200ms
            cluster: { protocol: raft, nodes: 3 }
            clients: [{ name: c1, workload: register }]
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "anachron {0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "help             | 0 | Usage: anachron",
                "help run         | 0 | Usage: anachron run",
                "help rnu         | 2 | did you mean 'run'?",
                "dethroned-leader | 2 | did you mean 'anachron run dethroned-leader'?",
                "dethroned-leadr  | 2 | did you mean 'anachron run dethroned-leader'?",
                "mine.yaml        | 2 | did you mean 'anachron run mine.yaml'?",
                "rnu              | 2 | did you mean 'run'?",
                "list --tag Raft  | 0 | dethroned-leader",
                "list --tag rfat  | 0 | did you mean 'raft'?",
                "run a\ufffdb     | 2 | LC_ALL=C.UTF-8",
            })
    void isUnderstood(String arguments, int code, String said) {
        Ran ran = Ran.of(arguments.split(" +"));
        assertThat(ran.code()).isEqualTo(code);
        assertThat(ran.out() + ran.err()).contains(said);
    }

    @Test
    void aScenarioMayComeFromAPipe() {
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream(SCENARIO.getBytes(StandardCharsets.UTF_16)));
        try {
            String out = folder.resolve("out").toString();
            Ran ran = Ran.of("run", "-", "--no-report", "--out", out);
            assertThat(ran.err()).isEmpty();
            assertThat(ran.out()).contains("Result: ");
            assertThat(ran.code()).isZero();
        } finally {
            System.setIn(before);
        }
    }

    @ParameterizedTest
    @CsvSource({"1-3, 1, 3", "1..3, 1, 3", "1 – 3, 1, 3", "-2--1, -2, -1", "7, 7, 7"})
    void seedsAreARange(String written, long first, long last) {
        assertThat(new SweepArguments.SeedsConverter().convert(written))
                .isEqualTo(new Span(first, last));
    }

    @Test
    void aReportGoesIntoAFolderThatIsNotThereYet() throws Exception {
        Path scenario =
                Files.writeString(folder.resolve("small.yaml"), SCENARIO.replace("200ms", "1s"));
        Path report = folder.resolve("new/folder/report.xml");
        Path out = folder.resolve("out");
        assertThat(sweep(scenario, out, report).code()).isZero();
        assertThat(report).content().contains("<testsuite");

        Ran refused = sweep(scenario, folder.resolve("other"), scenario.resolve("report.xml"));
        assertThat(refused.err()).contains("small.yaml is a file, and no folder");
        assertThat(folder.resolve("other")).doesNotExist();
    }

    private static Ran sweep(Path scenario, Path out, Path report) {
        return Ran.of(
                "sweep",
                scenario.toString(),
                "--seeds",
                "1-2",
                "--out",
                out.toString(),
                "--junit",
                report.toString());
    }

    @Test
    void aChangeWithoutEffectIsSaid() throws Exception {
        Path file = Files.writeString(
                folder.resolve("small.yaml"),
                SCENARIO + "variants: { longer: { duration: 300ms } }\n");
        Ran ran = Ran.of(
                "run",
                file.toString(),
                "--set=duration=400ms",
                "--no-report",
                "--json",
                "--out=" + folder.resolve("out"));
        assertThat(ran.err()).startsWith("--set duration=400ms has no effect in longer,");
        assertThat(ran.out()).startsWith("{");
    }
}

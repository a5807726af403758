package dev.anachron.cli.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Main;
import dev.anachron.cli.Ran;
import dev.anachron.run.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No command changes a file that it reads. */
@Tag("long")
class InputsStayTest {
    private static final String SCENARIO = """
        name: tiny-smallest
        duration: 1s
        cluster: { protocol: quorum, nodes: 2, settings: { read-quorum: 1, write-quorum: 1 } }
        clients: [{ name: ann }]
        script:
          - { at: 200ms, client: ann, write: { x: 1 }, asks: n1 }
          - { at: 400ms, client: ann, read: x, asks: n2 }
        faults: [{ at: 100ms, partition: [[n1], [n2]] }]
        """;

    @TempDir
    Path folder;

    @BeforeEach
    void writeScenario() throws IOException {
        Files.writeString(folder.resolve("tiny.yaml"), SCENARIO);
    }

    /** A word that begins with @ is a path in the folder of the test. */
    private Ran ran(String command) {
        return Ran.of(Stream.of(command.split(" ", -1))
                .map(word ->
                        word.startsWith("@") ? folder.resolve(word.substring(1)).toString() : word)
                .toArray(String[]::new));
    }

    @ParameterizedTest(name = "{2}")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege")
    @CsvSource(
            delimiter = ';',
            value = {
                "run; scenario.yaml; run IN --set faults=none --out OUT",
                "run; scenario.yaml; run IN --seed 2 --out OUT",
                "run; scenario.yaml; run IN --on real --out OUT",
                "run; scenario.yaml; shrink IN --out OUT",
                "run; scenario.yaml; hunt IN --runs 5 --out OUT",
                "run; scenario.yaml; explore IN --out OUT",
                "run; scenario.yaml; site IN --out OUT",
                "run; history.edn; check IN --out OUT",
                "run; scenario.yaml; export @r --format csv --out IN",
                "run; scenario.yaml; report @r --out IN",
                "run; scenario.yaml; compare @r @r --out IN",
                "run; scenario.yaml; export-test @r --out OUT",
                "sweep; scenario.yaml; sweep IN --seeds 1..2 --set faults=none --out OUT",
                "sweep; scenario.yaml; sweep IN --seeds 1..2 --junit IN --out @other",
                "sweep; sweep.jsonl; merge @r --out OUT",
                "test; scenario.yaml; test @r --junit IN",
                "test; expected.json; test @r --junit IN"
            })
    void anOutputOverTheInputIsRefused(String kind, String name, String command)
            throws IOException {
        switch (kind) {
            case "run" -> ran("run @tiny.yaml --no-report --out @r");
            case "sweep" -> ran("sweep @tiny.yaml --seeds 1..2 --out @r");
            default -> {
                ran("run @tiny.yaml --no-report --out @first");
                ran("export-test @first --out @r");
            }
        }
        Path input = folder.resolve("r").resolve(name);
        byte[] before = Files.readAllBytes(input);
        Files.createSymbolicLink(folder.resolve("link-" + name), input);
        Files.createSymbolicLink(folder.resolve("link"), folder.resolve("r"));
        for (String in : List.of("@r/" + name, "@link/" + name, "@link-" + name)) {
            for (String out : List.of("@r", "@link")) {
                Ran refused = ran(command.replace("IN", in).replace("OUT", out));
                assertThat(refused.code()).as("%s, %s: %s", in, out, refused).isEqualTo(2);
                assertThat(refused.err())
                        .containsAnyOf(
                                "which this command reads",
                                "another --out",
                                "is a result",
                                "report.json");
                assertThat(input).hasBinaryContent(before);
            }
        }
    }

    @Test
    void anUnchangedRunReplacesItsResultAndKeepsTheFile() throws IOException {
        ran("run @tiny.yaml --no-report --out @r");
        Path input = folder.resolve("r/scenario.yaml");
        String edited = Files.readString(input) + "# my note\n";
        Files.writeString(input, edited);
        Files.delete(folder.resolve("r/trace.jsonl"));
        assertThat(ran("run @r --no-report --out @r").code()).isZero();
        assertThat(input).hasContent(edited);
        assertThat(edited).startsWith("# Written by Anachron " + Version.text());
        assertThat(folder.resolve("r/trace.jsonl")).exists();
    }

    @Test
    void noRemedyReplacesTheFailure() throws Exception {
        ran("run @tiny.yaml --no-report --out @out/tiny-smallest/1");
        assertThat(runInFolder("out/tiny-smallest/1", "faults=none"))
                .contains("stays as it is", "1-changed");
        assertThat(runInFolder("out/tiny-smallest/1-changed", "duration=2s"))
                .contains("1-changed-2");
        ran("export-test @out/tiny-smallest/1 --out @kept");
        assertThat(runInFolder("kept", "faults=none")).contains("1-changed-3");
        assertThat(ran("replay @out/tiny-smallest/1").out())
                .contains("Violated: linearizability", "All events were the same");
    }

    /** The default folder is below the working directory, which only a new process can have. */
    private String runInFolder(String result, String change) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "run",
                        result,
                        "--no-report",
                        "--set",
                        change)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}

package dev.anachron.adapter.microraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The packed adapter with each release, through the command line. */
class MicroRaftIT {
    private static final Path JARS = Path.of(System.getProperty("anachron.adapter"));

    private record Ran(int exitCode, String output) {}

    /** @param release empty for no jar of the library */
    private static Ran anachron(String release, String... words)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-jar",
                System.getProperty("anachron.jar")));
        command.addAll(List.of(words));
        command.addAll(List.of("--with", JARS.resolve("anachron-microraft.jar").toString()));
        if (!release.isEmpty()) {
            command.addAll(List.of(
                    "--with", JARS.resolve("microraft-" + release + ".jar").toString()));
        }
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ran(process.waitFor(), output);
    }

    @ParameterizedTest(name = "{0} with {1}: exit code {2}")
    @CsvSource({
        "four-to-three,        0.9, 0, 2 of 2 expectations met",
        "pre-vote-deadlock,    0.9, 0, 2 of 2 expectations met",
        "removed-voter,        0.9, 0, 2 of 2 expectations met",
        "restarted-followers,  0.7, 1, 0 of 1 expectations met",
        "restarted-followers,  0.9, 0, 1 of 1 expectations met",
        "late-acknowledgement, 0.7, 1, regular violated: c1 read x",
        "late-acknowledgement, 0.9, 0, 1 of 1 expectations met"
    })
    void eachFindingShowsInItsRelease(
            String scenario, String release, int exitCode, String said, @TempDir Path out)
            throws Exception {
        Ran ran = anachron(
                release,
                "run",
                "scenarios/" + scenario + ".yaml",
                "--no-report",
                "--out",
                out.toString());
        assertThat(ran.output()).contains(said).doesNotContain("SLF4J");
        assertThat(ran.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void anotherProcessComputesTheSameRun() throws Exception {
        Ran ran = anachron("0.9", "verify", "scenarios/four-to-three.yaml");
        assertThat(ran.exitCode()).as(ran.output()).isZero();
    }

    @Test
    void aMissingLibraryIsNamed() throws Exception {
        Ran ran = anachron("", "validate", "scenarios/cluster.yaml");
        assertThat(ran.output()).contains("io/microraft/", "is a library missing");
        assertThat(ran.exitCode()).isEqualTo(2);
    }
}

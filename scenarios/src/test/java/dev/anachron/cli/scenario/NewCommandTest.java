package dev.anachron.cli.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code anachron new} writes runs, holds, and breaks where it says so. */
class NewCommandTest {
    @TempDir
    Path folder;

    private String said = "";

    private int anachron(String... words) {
        StringWriter both = new StringWriter();
        PrintWriter to = new PrintWriter(both);
        int code = Main.run(words, to, to);
        said = both.toString();
        return code;
    }

    private int create(String kind, String name) {
        return anachron("new", kind, name, "--out", folder.toString());
    }

    @Test
    void theNewProtocolRunsAsItsScenarioExpects() {
        assertThat(create("protocol", "my-store")).as(said).isZero();
        Path made = folder.resolve("my-store");
        Path source = made.resolve("MyStoreProtocol.java");
        Path scenario = made.resolve("my-store.yaml");
        assertThat(said).contains("anachron run " + scenario + " --with " + source);
        String out = folder.resolve("out").toString();
        int code = anachron(
                "run",
                scenario.toString(),
                "--with",
                source.toString(),
                "--details",
                "--no-report",
                "--out",
                out);
        assertThat(said)
                .contains("3 of 3 expectations of the scenario met.")
                .contains("When n1 restarted, its disk did not have write ")
                .containsOnlyOnce("state-machine-safety violated")
                .doesNotContain("log-matching violated");
        assertThat(code).isZero();
        anachron(
                "run",
                scenario.toString(),
                "--with",
                source.toString(),
                "--details",
                "--no-report",
                "--out",
                out,
                "--variant",
                "base",
                "--set",
                "faults.1.for=3s");
        assertThat(said)
                .as("a node that starts when the run ends still has its disk")
                .contains("2 of 2 expectations of the scenario met")
                .doesNotContainPattern("\n +violated");
    }

    @Test
    void theNewScenarioRunsAndNamesItsSchema() throws Exception {
        assertThat(anachron("new", "scenario", "--out", folder.toString()))
                .as(said)
                .isZero();
        Path scenario = folder.resolve("my-scenario.yaml");
        String[] modeline = Files.readAllLines(scenario).get(0).split("=", 2);
        assertThat(modeline[0]).isEqualTo("# yaml-language-server: $schema");
        assertThat(folder.resolve(modeline[1])).content().contains("election-timeout");
        String out = folder.resolve("out").toString();
        assertThat(anachron("run", scenario.toString(), "--no-report", "--out", out))
                .isZero();
        assertThat(said)
                .contains("4 of 4 expectations of the scenario met.")
                .doesNotContain("notice", "vacuous");
    }

    @Test
    void nothingIsOverwritten() {
        assertThat(create("protocol", "again")).isZero();
        assertThat(create("scenario", "again")).isZero();
        for (List<String> one : List.of(
                List.of("protocol", "again", "there is '" + folder.resolve("again") + "' already"),
                List.of("protocol", "raft", "there is a protocol 'raft' already"),
                List.of("protocol", "My Store", "'My Store' is no name of a protocol"),
                List.of("scenario", "again", "again.yaml' already"),
                List.of("senario", "x", "did you mean 'scenario'?"))) {
            assertThat(create(one.get(0), one.get(1))).isEqualTo(2);
            assertThat(said).contains(one.get(2));
        }
    }
}

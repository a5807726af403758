package dev.anachron.cli.teach;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.cli.Main;
import dev.anachron.result.JsonTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Programs with disks, files, facts and mistakes, under the commands that a course uses. */
@EnabledOnOs(OS.LINUX)
@Sample.OneTestIn(3)
class StudentProgramsTest {
    private static final String RESTART = """
            name: restart
            duration: 1s
            cluster: { protocol: program, nodes: 1, settings: { %s } }
            clients: [{ name: c1 }]
            faults: [{ at: 300ms, for: 50ms, crash: n1 }]
            script:
              - { at: 100ms, client: c1, read: x }
              - { at: 200ms, client: c1, write: { x: 7 } }
              - { at: 500ms, client: c1, read: x }
            expect: { linearizable: holds }
            """;
    private static final String READS = """
            name: reads
            duration: 1s
            cluster: { protocol: program, nodes: 2 }
            clients: [{ name: c1, workload: { register: { reads: 100% } }, rate: 9/s }]
            expect: { availability: ">= 90%" }
            """;

    @TempDir
    Path folder;

    @BeforeEach
    void write() throws IOException {
        Files.copy(
                Path.of("src/test/resources/dev/anachron/program/register.py"),
                folder.resolve("node.py"));
        Files.writeString(folder.resolve("restart.yaml"), RESTART.replace("%s", ""));
        Files.writeString(folder.resolve("reads.yaml"), READS);
        Files.writeString(
                folder.resolve("lab.yaml"),
                "{ lab: l, secret: s, tasks: [{ title: a, scenario: restart.yaml }, { title: b, scenario: reads.yaml }] }");
        Files.createDirectory(folder.resolve("tmp"));
    }

    @AfterEach
    void nothingIsLeft() {
        assertThat(processes()).isEmpty();
        assertThat(folder.resolve("tmp")).isEmptyDirectory();
    }

    /** The whole command line, since Java shows only the beginning of a long one. */
    private List<ProcessHandle> processes() {
        return ProcessHandle.allProcesses()
                .filter(process -> {
                    try {
                        return Files.readString(
                                        Path.of("/proc/" + process.pid() + "/cmdline"),
                                        StandardCharsets.ISO_8859_1)
                                .contains(folder.toString());
                    } catch (IOException e) {
                        return false;
                    }
                })
                .toList();
    }

    /** In a process of its own, for the sake of its working directory. */
    private Process start(String words) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + folder.resolve("tmp"),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of(words.split(" ")));
        return new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
    }

    private String said(String words) throws IOException {
        Process process = start(words);
        return (new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                        + " exit " + process.onExit().join().exitValue())
                .replaceAll("\\s+", " ");
    }

    private String with(String argument, String words) throws IOException {
        return said(words + " --with node.py --with-argument " + argument);
    }

    private String maelstrom(String words) throws IOException {
        return said("maelstrom test --bin node.py --no-report --out m --time-limit 2 " + words);
    }

    @Test
    @Tag("long")
    void theDiskSurvivesACrashUnlessItFails() throws IOException {
        String run = "run restart.yaml --no-report";
        assertThat(with("disk", run)).endsWith("exit 0");
        assertThat(with("memory", run)).endsWith("exit 1");
        assertThat(with("disk", run + " --set cluster.settings.disk-limit=3B"))
                .contains("limit of 3 bytes");
        Files.writeString(
                folder.resolve("restart.yaml"),
                RESTART.replace("%s", "")
                        .replace(
                                "faults: [",
                                "faults: [{ at: 0s, disk: { on: n1, lost: 100% } }, "));
        assertThat(with("disk", run)).contains("linearizable").endsWith("exit 1");
    }

    @Test
    @Tag("long")
    void filesNeedPrivateFolders() throws IOException {
        assertThat(with("file", "grade lab.yaml --student a")).contains("20 of 20 points");
        assertThat(with("file", "grade lab.yaml --student a --trusted"))
                .contains("10 of 20 points", "'state.json'", "private-folders: true");
        assertThat(with("file", "verify restart.yaml")).endsWith("exit 1");
        Files.delete(folder.resolve("state.json"));
        Files.writeString(
                folder.resolve("restart.yaml"), RESTART.replace("%s", "private-folders: true"));
        assertThat(with("file", "grade lab.yaml --student a --trusted"))
                .contains("20 of 20 points")
                .doesNotContain("Note");
        assertThat(folder.resolve("state.json")).doesNotExist();
        assertThat(folder.resolve("out/grade/a/first-failure")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "exit, giving up",
        "rubbish, debug: got it",
        "flood, floods",
        "hang, hangs",
        "bad-fact, did you mean 'commit'"
    })
    @Tag("long")
    @Sample.OneRowIn(3)
    void aMisbehavingNodeFailsOnlyItsTask(String how, String cause) throws Exception {
        assertThat(with(how, "grade lab.yaml --student a --out g"))
                .contains("10 of 20 points", "at 0.201000s, n1 failed", cause)
                .endsWith("exit 1");
        JsonNode results = JsonTree.of(Files.readString(folder.resolve("g/results.json")));
        assertThat(results.at("/score").asInt()).isEqualTo(10);
        assertThat(results.at("/tests/0/output").asString()).contains(cause);
        assertThat(DocumentBuilderFactory.newInstance()
                        .newDocumentBuilder()
                        .parse(folder.resolve("g/junit.xml").toFile())
                        .getElementsByTagName("failure")
                        .item(0)
                        .getTextContent())
                .contains(cause);
        assertThat(folder.resolve("g/first-failure/report.html")).exists();
    }

    @Test
    @Tag("long")
    void codeThatDoesNotCompileGetsAResult() throws IOException {
        Files.writeString(folder.resolve("Raft.java"), "class {");
        assertThat(said("grade lab.yaml --student a --out g --with Raft.java")).endsWith("exit 2");
        assertThat(folder.resolve("g/results.json")).content().contains("does not compile");
    }

    @Test
    @Tag("long")
    void theResultOfANodeThatExitsCanBeShrunk() throws IOException {
        assertThat(maelstrom("-w lin-kv --node-count 2 --rate 40 exit"))
                .contains("Invalid", "Result: m");
        assertThat(with("exit", "shrink m/scenario.yaml"))
                .contains("1 operation")
                .endsWith("exit 0");
    }

    @Test
    @Tag("long")
    void aHuntReadsRolesAndKeepsOddValues() throws IOException {
        assertThat(with("leader", "hunt restart.yaml --nodes 2 --runs 3"))
                .contains("election-safety is violated");
        assertThat(with("colours", "hunt restart.yaml --runs 3"))
                .contains("\\u001b")
                .doesNotContain("\u001b")
                .endsWith("exit 1");
    }

    @Test
    @Tag("long")
    void nodesStartAtDifferentTimesAndKeepTheirNames() throws IOException {
        assertThat(maelstrom("-w unique-ids --node-count 3 --rate 10")).endsWith("Valid. exit 0");
        for (String nodes : List.of("3", "2,4")) {
            assertThat(with(
                            "memory",
                            "hunt m/scenario.yaml --faults loss --runs 4 --nodes " + nodes))
                    .contains("No finding in 4 runs");
        }
        // The first run starts its nodes, and the second forks them.
        assertThat(with("random", "verify m/scenario.yaml")).contains("same three times");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "unique-ids --node-count 3 --rate 40 --availability total slow | Valid. exit 0",
                "unique-ids --node-count 1 ok | expected 'init_ok'",
                "unique-ids --node-count 1 --rate 0 | Undecided",
                "lin-kv --node-count 1 --key-count 1 --rate 40 extra | has the field 'key'",
                "lin-kv --node-count 1 --key-count 1 --rate 40 refuse | Valid. exit 0",
                "lin-kv --node-count 1 --key-count 1 --rate 40 --availability total refuse | Invalid. exit 1"
            })
    @Tag("long")
    @Sample.OneRowIn(3)
    void theVerdictIsMaelstroms(String words, String verdict) throws IOException {
        assertThat(maelstrom("-w " + words)).contains(verdict);
    }

    @Test
    @Tag("long")
    void anInterruptedHuntLeavesNothing() throws Exception {
        Process hunt = start("hunt reads.yaml --runs 1000 --with node.py --with-argument daemon");
        Set<ProcessHandle> seen = new HashSet<>();
        while (seen.size() < 60 && hunt.isAlive()) {
            seen.addAll(processes());
        }
        assertThat(hunt.isAlive()).isTrue();
        hunt.toHandle().destroy();
        hunt.waitFor();
    }

    @Test
    @Tag("long")
    void controlCharactersReachNeitherTerminalNorPictures() throws IOException {
        assertThat(with("colours", "run restart.yaml --svg --out c"))
                .contains("\\u001b")
                .doesNotContain("\u001b");
        assertThat(folder.resolve("c/charts/timeline.svg"))
                .content()
                .contains("\\u001b")
                .doesNotContain("\u001b");
    }
}

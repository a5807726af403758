package dev.anachron.cli.teach;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that answers nothing gets no points, however the lab is written. */
class UnearnedPointsTest {
    @TempDir
    static Path folder;

    @BeforeAll
    static void handIn() throws IOException {
        Files.writeString(folder.resolve("Silent.java"), """
                import dev.anachron.spi.*;

                public final class Silent implements Protocol {
                    public String name() { return "mine"; }

                    public Node create(NodeContext context) { return (from, message, out) -> {}; }
                }
                """);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            seeds: 1          | mine | expect: { availability: ">= 95%" } | 1 | 0 of 10 points
            seeds: 0          | mine | expect: { availability: ">= 95%" } | 2 | expected at least 1
            seeds: 4294967296 | mine | expect: { availability: ">= 95%" } | 2 | and at most 1000000
            points: -5        | mine | expect: { availability: ">= 95%" } | 2 | expected at least 0
            seeds: 1          | mine | ``                                 | 2 | expects nothing of the student's code
            seeds: 1          | raft | expect: { availability: ">= 50%" } | 2 | never runs the student's code
            seeds: 1          | mine | expect: { availability: ">= 0%" }  | 1 | Your nodes served no operation
            seeds: 1          | mine | expect: { availability: "< 50%" }  | 1 | 0 of 10 points
            seeds: 1          | mine | variants: { a: { cluster.protocol: raft, expect: { availability: ">= 50%" } } } | 2 | expects nothing
            seeds: 1          | mine, versions: { all: { protocol: raft, nodes: n1 } } | expect: { availability: ">= 50%" } | 2 | never runs
            """)
    void silenceEarnsNothing(String task, String protocol, String expect, int code, String said)
            throws IOException {
        Files.writeString(
                folder.resolve("task.yaml"),
                "name: task\nduration: 1s\ncluster: { nodes: 1, protocol: " + protocol + " }\n"
                        + "clients: [{ name: c1, workload: register, rate: 20/s, timeout: 300ms }]\n"
                        + expect + "\n");
        Path lab = Files.writeString(
                folder.resolve("lab.yaml"),
                "lab: A lab\nsecret: boats\ntasks: [{ title: It answers, scenario: task.yaml, "
                        + task + " }]\n");
        String source = folder.resolve("Silent.java").toString();
        Ran ran = Ran.of("grade", lab.toString(), "--with", source, "--student", "alice");
        assertThat(ran.out() + ran.err()).contains(said);
        assertThat(ran.code()).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            n2      | availability: ">= 10%"     | 0 | 10 of 10 points
            primary | availability: ">= 10%"     | 1 | The runs show nothing about your nodes: no fault touched anything
            n2      | latency.read.p99: "< 1s"   | 1 | The runs show nothing about your nodes: latency.read.p99 needs 100 reads
            """)
    void anUntestedExpectationEarnsNothing(String target, String expect, int code, String said)
            throws IOException {
        Files.writeString(
                folder.resolve("task.yaml"),
                "name: task\nduration: 1s\ncluster: { nodes: 2, protocol: backup-store }\n"
                        + "clients: [{ name: c1, workload: register, rate: 20/s }]\n"
                        + "faults: [{ at: 500ms, for: 100ms, crash: " + target + " }]\n"
                        + "expect: { " + expect + " }\n");
        Path lab = Files.writeString(
                folder.resolve("lab.yaml"),
                "lab: A lab\nsecret: boats\ntasks: [{ title: A crash, scenario: task.yaml, seeds: 2 }]\n");
        String source = "../docs/labs/backup-store/step-1/BackupStore.java";
        Ran ran = Ran.of("grade", lab.toString(), "--with", source, "--student", "alice");
        assertThat(ran.unwrapped() + ran.err()).contains(said);
        assertThat(ran.code()).isEqualTo(code);
    }
}

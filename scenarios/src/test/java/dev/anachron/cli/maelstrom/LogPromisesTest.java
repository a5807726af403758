package dev.anachron.cli.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What may be expected of a log, whose one node here keeps it in memory. */
@Tag("long")
class LogPromisesTest {
    private static final String NODE = "src/test/resources/dev/anachron/program/challenges.py";
    private static final String CLUSTER = """
            duration: 3s
            cluster: { protocol: program, nodes: 1, settings: { workload: kafka } }
            """;
    private static final String SCRIPT = CLUSTER + """
            clients: [{ name: c1 }]
            script:
              - { at: 100ms, client: c1, send: { x: 7 } }
              - { at: 200ms, client: c1, poll: { x: 0 } }
            """;
    private static final String WORKLOAD = CLUSTER + """
            network: { latency: 100ms }
            clients: [{ name: c1, workload: kafka, rate: 20/s }]
            """;

    @TempDir
    Path folder;

    @BeforeEach
    void needsPython() {
        assumeTrue(Files.exists(Path.of("/usr/bin/python3")), "the node needs Python");
    }

    private Ran ran(String command, String yaml, String... more) throws IOException {
        Path file = Files.writeString(folder.resolve("log.yaml"), yaml);
        return Ran.of(Stream.concat(
                        Stream.of(
                                command,
                                file.toString(),
                                "--with",
                                NODE,
                                "--with-argument",
                                "alone",
                                "--out",
                                folder.resolve(command).toString()),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    private Ran run(String yaml) throws IOException {
        return ran("run", yaml, "--no-report");
    }

    private static String said(Ran ran) {
        return (ran.out() + ran.err()).replaceAll("\\s+", " ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"linearizable", "read-your-writes", "nothing-lost", "durability"})
    void anotherPromiseIsRefused(String promise) throws IOException {
        String expect = "expect: { " + promise + ": holds }\n";
        String refusal = ":11: '" + promise
                + "' does not apply to logs, which these clients use; expected ordered-logs";
        assertThat(said(run(SCRIPT + expect))).contains("log.yaml:7" + refusal);
        assertThat(said(run(WORKLOAD + expect))).contains("log.yaml:5" + refusal);
    }

    @Test
    void aStoredScenarioLosesSuchAnExpectation() throws IOException {
        Ran ran = run("# Written by Anachron 0.1.0. Another version may give other events.\n"
                + SCRIPT + "expect: { linearizable: holds, ordered-logs: holds }\n");
        assertThat(said(ran))
                .contains("'linearizable' does not apply to this data, and is left out");
        assertThat(ran.code()).isZero();
    }

    @Test
    void aQuestionForcesNoModelOnALog() throws IOException {
        assertThat(said(run(SCRIPT + "about: linearizable\n")))
                .contains("nothing to measure")
                .doesNotContain("Violated");
    }

    @Test
    void aHuntJudgesALogByItsOwnPromise() throws IOException {
        assertThat(said(ran("hunt", WORKLOAD, "--runs", "1", "--promise", "linearizable")))
                .contains("'linearizable' does not apply to logs");
        assertThat(said(ran("hunt", WORKLOAD, "--runs", "1")))
                .contains("ordered-logs")
                .doesNotContain("linearizab");
    }

    @Test
    void aMessageThatWasPolledCanStillBeLost() throws IOException {
        String yaml =
                SCRIPT + "final-reads: { heal: 1s, wait: 1s }\nexpect: { ordered-logs: holds }\n";
        assertThat(run(yaml).code()).isZero();
        Ran crashed = run(yaml + "faults: [{ at: 300ms, for: 100ms, crash: n1 }]\n");
        assertThat(said(crashed)).contains("Lost write: 7 at offset");
        assertThat(crashed.code()).isOne();
    }

    @Test
    void clientsThatNeedTheirAnswersAreNotToldToBeOpen() throws IOException {
        for (Ran ran : List.of(run(WORKLOAD), ran("sweep", WORKLOAD, "--seeds", "2"))) {
            assertThat(said(ran)).contains("Not sent").doesNotContain("arrivals");
        }
    }
}

package dev.anachron.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run and the check of its histories both take the connections of a client as one session. */
class OpenClientHistoriesTest {
    @TempDir
    private Path folder;

    private void assertVerdict(String scenario, String promise, boolean holds) throws IOException {
        Path file = Files.writeString(
                folder.resolve("open.yaml"),
                scenario + "expect: { " + promise + ": " + (holds ? "holds" : "violated") + " }\n");
        Path result = folder.resolve("result");
        Ran run = Ran.of("run", file.toString(), "--no-report", "--out", result.toString());
        assertThat(run.code()).as(run.out() + run.err()).isZero();
        for (String name : new String[] {"history.edn", "history.jsonl"}) {
            assertThat(result.resolve(name)).content().contains("c~2");
            Ran check = Ran.of("check", result.resolve(name).toString(), "--level", promise);
            assertThat(check.code()).as(check.out()).isEqualTo(holds ? 0 : Exit.NOT_MET);
        }
    }

    @Test
    void theOnlyClientReadsLessThanItHasAdded() throws IOException {
        assertVerdict("""
                duration: 2s
                cluster: { protocol: gossip, nodes: 3 }
                network: { latency: 40ms }
                clients: [{ name: c, workload: counter, rate: 10/s, arrivals: open, routing: roaming }]
                """, "read-your-writes", false);
    }

    @ParameterizedTest
    @CsvSource({
        "session, read-your-writes, true",
        "session, monotonic-reads, true",
        "eventual, read-your-writes, false",
        "eventual, monotonic-reads, false"
    })
    void aRoamingClientNeedsTheLevelSession(String level, String promise, boolean holds)
            throws IOException {
        assertVerdict("""
                duration: 3s
                cluster: { protocol: raft, nodes: 3 }
                network: { latency: { uniform: 2ms..10ms } }
                clients:
                  - { name: c, workload: register, rate: 100/s, arrivals: open, routing: roaming,
                      consistency: { reads: %s } }
                """.formatted(level), promise, holds);
    }

    @ParameterizedTest
    @CsvSource({"c, c~2, 1", "c, d, 0", "host~a, host~b, 0", "c~1, c~2, 0"})
    void otherNamesAreClientsOfTheirOwn(String writer, String reader, int code) throws IOException {
        Path file = Files.writeString(folder.resolve("history.edn"), """
                {:process 0, :client "%1$s", :type :invoke, :f :write, :value 1}
                {:process 0, :client "%1$s", :type :ok, :f :write, :value 1}
                {:process 1, :client "%2$s", :type :invoke, :f :read, :value nil}
                {:process 1, :client "%2$s", :type :ok, :f :read, :value nil}
                {:process 0, :client "%1$s", :type :invoke, :f :read, :value nil}
                {:process 0, :client "%1$s", :type :ok, :f :read, :value 1}
                """.formatted(writer, reader));
        Ran check = Ran.of("check", file.toString(), "--level", "read-your-writes");
        assertThat(check.code()).as(check.out()).isEqualTo(code);
    }
}

package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.check.staleness.UnacknowledgedMisses;
import dev.anachron.cli.Ran;
import dev.anachron.report.Judged;
import dev.anachron.subject.Promise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Input takes the nouns that output has, and the notes explain the signs of the table. */
class VocabularyTest {
    private static final String STALE = """
            question: Can a leader that is cut off return old values?
            duration: 5s
            cluster: { protocol: raft, nodes: 3, settings: { reads: local } }
            clients:
              - { name: reader, workload: { register: { reads: 100% } }, rate: 50/s }
              - { name: writer, workload: { register: { reads: 0%, values: counted } }, rate: 10/s }
            faults: [{ at: 1s, for: 2s, partition: [[leader, reader], [others, writer]] }]
            """;

    @Test
    void theTerminalHasTheWordsOfTheField() throws Exception {
        assertThat(Shown.of(STALE).details())
                .contains(
                        "Violated: linearizability.",
                        "longest outage",
                        "without confirming its leadership",
                        "Rerun without",
                        "- A p99 of fewer than 100 requests is left out.")
                .doesNotContain("lower bound", "Broke", "was told", "unchecked");
        assertThat(Shown.of(STALE, "cluster.settings.reads=read-index").details())
                .contains("marks a lower bound");
    }

    /**
     * By acknowledgements alone, 263 of 268 reads are stale in 'local', and 8 of 13 in
     * 'lease-drift'.
     */
    @Test
    @Tag("long")
    void aNoteOnUnacknowledgedWritesNeedsAReadThatMissedOnlySuchWrites() throws Exception {
        assertThat(Shown.ofClosedDethronedLeader().report().variants())
                .extracting(one -> UnacknowledgedMisses.count(one.dossier()))
                .containsExactly(5L, 0L, 0L, 5L, 0L);
    }

    @Test
    void expectTakesNouns() throws Exception {
        Judged run = Shown.of(
                        STALE
                                + "expect: { linearizability: violated, sequential consistency: holds, causal-consistency: holds }")
                .report()
                .main();
        assertThat(run.expectations().stream()
                        .filter(one -> one.met())
                        .map(one -> one.expectation().subject()))
                .containsExactly(Promise.LINEARIZABLE, Promise.SEQUENTIAL, Promise.CAUSAL);
    }

    @Test
    void levelTakesNouns(@TempDir Path folder) throws IOException {
        String file = Files.writeString(
                        folder.resolve("h.txt"), "P1: W(x)a\nP2:        R(x)NIL R(x)a")
                .toString();
        assertThat(Ran.of("check", file, "--level", "linearizability").code()).isEqualTo(1);
        assertThat(Ran.of("check", file, "--level", "sequential consistency").code())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "reads=read-index, cluster.settings.reads",
        "cluster.reads=lease, cluster.settings.reads",
        "latency=1ms, network.latency",
        "arrivals=open, clients.NAME.arrivals"
    })
    void aMisplacedKeyGetsItsWholePath(String set, String path) {
        assertThatThrownBy(() -> Shown.of(STALE, set))
                .hasMessageContaining("did you mean '" + path + "'");
    }
}

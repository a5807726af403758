package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The short output of a sweep keeps every harm, and blames no setting that others equal. */
@Tag("long")
class SweepHarmsTest {
    private static final String RAFT = """
            duration: 4s
            measure: { from: 1s }
            cluster: { protocol: raft, nodes: 3 }
            network: { latency: 5ms }
            clients: [{ name: c, workload: register, rate: 30/s }]
            """;
    private static final String CRASH = "faults: [{ at: 2s, for: 1s, crash: leader }]\n";
    private static final String BANK = """
            duration: 3s
            measure: { from: 2s }
            cluster: { protocol: transactions, nodes: 1, settings: { initially: 1000, isolation: read-committed } }
            clients: [{ name: c, workload: { bank: { accounts: 2, audits: 0% } }, rate: 60/s }]
            """;

    @TempDir
    private Path folder;

    private String sweep(String yaml, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("e.yaml"), yaml);
        Stream<String> usual =
                Stream.of("sweep", file.toString(), "--seeds", "1..2", "--out", folder + "/out");
        return Ran.of(Stream.concat(usual, Stream.of(options)).toArray(String[]::new))
                .unwrapped();
    }

    @Test
    void lostUpdatesAndAbortsAreTold() throws IOException {
        assertThat(sweep(BANK + "variants: { safe: { cluster.settings.isolation: serializable } }"))
                .containsPattern("In ‘base’, \\d+ updates were lost in 2 runs\\.")
                .containsPattern("updates +attempts")
                .containsPattern("safe +held +0 +[1-9][\\d.]* ");
    }

    @Test
    void settingsWithTheSameOutageShowTheSameCell() throws IOException {
        assertThat(sweep(RAFT + CRASH + """
                about: unavailable-for
                variants: { long: { duration: 5s }, calm: { faults: [] }, quiet: { faults: [], duration: 5s } }
                """))
                .containsPattern(
                        "base +(\\d+ ms \\(.*?\\)) +1 +(\\d+ ms \\(writes of c\\)) long +\\1 +1 +\\2 calm +0 ms +0 +none quiet +0 ms +0 +none")
                .contains("In ‘base’, the longest outage was", "In ‘calm’, there was no outage.");
    }

    @Test
    void unequalWindowsAndDeadlinesAreTold() throws IOException {
        assertThat(
                        sweep(
                                RAFT + CRASH
                                        + "variants: { late: { measure.from: 3500ms }, lax: { measure.deadline: 1s } }"))
                .contains("measured over different times", "have different deadlines");
    }

    @Test
    void anUndecidedPromiseIsTold() throws IOException {
        assertThat(sweep("""
                duration: 4s
                measure: { from: 1s }
                cluster: { protocol: quorum, nodes: 3 }
                network: { latency: 5ms }
                clients: [{ name: a, workload: counter, rate: 20/s }, { name: b, workload: counter, rate: 20/s }]
                faults: [{ at: 2s, for: 1s, partition: [[n1, a], [n2, n3, b]] }]
                about: writes-follow-reads
                """))
                .containsPattern("Undecided: writes-follow-reads in 2 of 2")
                .containsPattern("undecided[a-z -]* in 2 of 2 runs\\.");
    }

    @Test
    void theAnswerSaysWhichRunsItLacks() throws IOException {
        assertThat(sweep(RAFT + "variants: { big: { cluster.nodes: 9 } }", "--events", "3000"))
                .contains("The numbers leave out 2 runs that did not finish.")
                .containsPattern("big +- +in 2 of 2 runs");
    }

    @Test
    void aStoredSweepWithoutSharesKeepsItsStaleness() throws IOException {
        sweep("""
                duration: 4s
                measure: { from: 1s }
                cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
                network: { latency: 1ms..50ms }
                clients: [{ name: a, workload: register, rate: 30/s, sees: [n1] }, { name: b, workload: register, rate: 30/s, sees: [n3] }]
                """);
        Path lines = folder.resolve("out/sweep.jsonl");
        Files.writeString(
                lines,
                Files.readString(lines)
                        .replace("\"requests\":{", "\"unknown\":{")
                        .replaceAll("\"stale-share[^\"]*\":[^,}]*,", ""));

        assertThat(Ran.of("merge", folder + "/out", "--out", folder + "/stored").unwrapped())
                .containsPattern("reads were stale in 2 runs, by up to \\d+ ms\\.");
    }

    @Test
    void aSlowSettingBetweenTheFirstAndTheLastIsTold() throws IOException {
        assertThat(
                        sweep(
                                RAFT
                                        + "sweep: { vary: { cluster.settings.reads: [local, read-index, lease] } }"))
                .contains("At reads = read-index, the median read took 20 ms.");
    }

    @Test
    void theBestOfAVariedNumberIsToldAlsoBetweenTheFirstAndTheLast() throws IOException {
        assertThat(sweep(RAFT.replace("5ms", "5ms..30ms") + CRASH + """
                about: unavailable-for
                sweep: { vary: { cluster.settings.election-timeout: [55ms..60ms, 150ms..300ms, 900ms..1s] } }
                """))
                .containsSubsequence(
                        "At 55ms..60ms, the", "At 150ms..300ms, the", "At 900ms..1s, the");
    }

    @Test
    void aVariedNumberIsToldForTheVariantThatBreaksThePromise() throws IOException {
        assertThat(sweep("""
                duration: 2s
                cluster: { protocol: raft, nodes: 3, settings: { preferred: 1 } }
                clients:
                  - { name: a, workload: { register: { reads: 100% } }, rate: 30/s, sees: n1 }
                  - { name: b, workload: register, rate: 30/s }
                faults: [{ at: 700ms, for: 1s, partition: [[n1, a], [n2, n3, b]] }]
                about: linearizable
                variants: { lease: { cluster.settings.reads: lease }, local: { cluster.settings.reads: local } }
                sweep: { vary: { network.latency: [1ms, 2ms] } }
                """)).contains("In ‘local’ at 1ms, the store was not linearizable");
    }

    @Test
    void theAskedNumberIsInTheAnswer() throws IOException {
        assertThat(sweep(RAFT + "about: latency.write.p99")).contains("The p99 write latency was");
        assertThat(sweep(RAFT + "about: stale-share")).contains("No read was stale.");
    }

    @Test
    void withoutReadsNoneIsCalledFresh() throws IOException {
        assertThat(sweep(RAFT.replace("register", "{ register: { reads: 0% } }") + CRASH))
                .contains("After the crash: much as before.")
                .doesNotContain("stale", "fresh");
    }

    @Test
    void aFaultThatMatchedNobodyMakesNoPhase() throws IOException {
        assertThat(sweep(RAFT + "faults: [{ at: 10ms, for: 2s, crash: leader }]"))
                .contains("matched none")
                .doesNotContain("During the crash");
    }
}

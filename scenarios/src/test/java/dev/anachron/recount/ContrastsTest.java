package dev.anachron.recount;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An answer compares like with like, and a heading denies the faults that did not happen. */
class ContrastsTest {
    private static final String RAFT = """
            duration: 6s
            cluster: { protocol: raft, nodes: 3 }
            clients: [{ name: c, workload: register, rate: 20/s }]
            """;

    private static final String WITH_CONTROL = RAFT + """
            faults: [{ at: 2s, for: 1s, crash: majority }]
            variants: { five: { cluster.nodes: 5 }, calm: { faults: none } }
            """;

    @TempDir
    private Path folder;

    @Test
    void theTimeAfterAHandOverIsNotBeforeTheFaults() throws IOException {
        String text = run("""
                duration: 6s
                cluster: { protocol: raft, nodes: 3, settings: { preferred: 1 } }
                network: { latency: 1ms, remote: 40ms, regions: { us: [n1, n2, c], eu: [n3] } }
                clients: [{ name: c, workload: register, rate: 20/s }]
                faults: [{ at: 1s, transfer: n3 }, { at: 5s, for: 500ms, pause: n2 }]
                """);

        assertThat(text).containsPattern("Before the faults 4\\.\\d ms");
    }

    @Test
    void aRestartEndsThePhaseOfItsCrash() throws IOException {
        String text = run(RAFT + """
                faults: [{ at: 1s, crash: [n1, n2] }, { at: 2s, restart: [n1, n2] }, { at: 4s, for: 1s, delay: { by: 30ms } }]
                """);

        assertThat(text)
                .containsSubsequence(
                        "During the crash 40 %", "During the delay", "Between or after the faults");
    }

    @Test
    void aPriceComparesNoPauseWithACrash() throws IOException {
        String text = run(RAFT + """
                faults: [{ at: 1s, for: 1s, crash: majority }, { at: 3s, for: 2500ms, pause: all }]
                variants:
                  crashed: { faults: [{ at: 1s, for: 1s, crash: majority }] }
                  paused: { faults: [{ at: 3s, for: 2s, pause: all }] }
                """);

        assertThat(text)
                .contains("In ‘crashed’, the longest outage")
                .doesNotContain("During the pause,");
    }

    @Test
    void theBestVariantIsComparedWithTheWorst() throws IOException {
        String text = run(RAFT + """
                question: What does distance cost?
                variants: { near: { network.latency: 5ms }, far: { network.latency: 20ms } }
                """);

        assertThat(text)
                .contains("In ‘far’, the median read took 80 ms")
                .doesNotContain("In ‘near’");
    }

    @Test
    void aControlLeavesTheSharedFaultInTheHeading() throws IOException {
        assertThat(run(WITH_CONTROL))
                .containsSubsequence(
                        "crash of majority at 2s for 1s",
                        "base 3 nodes five 5 nodes calm no faults");
    }

    @Test
    void aControlThatRunsAloneSaysThatItHasNoFaults() throws IOException {
        assertThat(run(WITH_CONTROL, "--variant", "calm"))
                .containsSubsequence("no faults", "During the crash");
        assertThat(sweep(WITH_CONTROL, "--variant", "calm"))
                .containsSubsequence("no faults", "During the crash");
    }

    @Test
    void aSweepGivesThePriceThatARunGives() throws IOException {
        assertThat(sweep(WITH_CONTROL))
                .containsPattern(
                        "During the crash, \\d+ % of the \\w+ were answered, instead of 100 %");
    }

    @Test
    void aSweepWordsNoSettingThatLacksItsSubject() throws IOException {
        String text = sweep(RAFT + """
                about: latency.read.p50
                variants: { writing: { clients.c.workload: { register: { reads: 0% } } } }
                """);

        assertThat(text)
                .contains("In ‘base’, the median read took")
                .doesNotContain("no run measured");
    }

    private String run(String yaml, String... options) throws IOException {
        return printed("run", yaml, Stream.concat(Stream.of("--no-report"), Stream.of(options)));
    }

    private String sweep(String yaml, String... options) throws IOException {
        return printed(
                "sweep", yaml, Stream.concat(Stream.of("--seeds", "1..2"), Stream.of(options)));
    }

    private String printed(String command, String yaml, Stream<String> options) throws IOException {
        Path file = Files.writeString(folder.resolve("e.yaml"), yaml);
        Stream<String> words = Stream.of(
                command, file.toString(), "--out", folder.resolve(command).toString());
        return Ran.of(Stream.concat(words, options).toArray(String[]::new))
                .out()
                .replaceAll("\\s+", " ");
    }
}

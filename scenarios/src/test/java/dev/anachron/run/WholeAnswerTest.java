package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The end of a run names the deciding setting, covers a question of unknown subject, and suggests a
 * next step.
 */
class WholeAnswerTest {
    private static final String CUT_OFF = """
        question: What happens?
        duration: 4s
        cluster: { protocol: raft, nodes: 3 }
        network: { latency: 1ms..5ms }
        clients:
          - { name: w, workload: { register: { reads: 0% } }, rate: 20/s }
          - { name: r, workload: { register: { reads: 100% } }, rate: 50/s }
        faults: [{ at: 1s, for: 2s, partition: [[leader, r], [others, w]] }]
        """;

    @TempDir
    private Path folder;

    private Ran run(String scenario, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("mine.yaml"), scenario);
        Ran ran = Ran.of(Stream.concat(
                        Stream.of("run", file.toString(), "--no-report", "--out", folder + "/out"),
                        Stream.of(options))
                .toArray(String[]::new));
        assertThat(ran.out()).as(ran.err()).contains("Result:");
        return ran;
    }

    private String answer(String scenario) throws IOException {
        return run(scenario).answer();
    }

    @Test
    void localReadsAreNamedBesideTheMechanism() throws IOException {
        assertThat(run(CUT_OFF + "variants: { fast: { cluster.settings.reads: local } }")
                        .unwrapped())
                .containsSubsequence(
                        "In ‘fast’ (reads: local;",
                        "In ‘fast’, 86 of 195 reads were stale",
                        "still believed that it was the leader");
    }

    @Test
    void eventualWritesAreNamed() throws IOException {
        assertThat(run(CUT_OFF.replace("[[leader, r], [others, w]]", "[[leader, w], [others, r]]")
                                + "variants: { fast: { clients.w.consistency: { writes: eventual } } }")
                        .unwrapped())
                .containsPattern(
                        "In ‘fast’ \\(w: consistency writes eventual.* In ‘fast’, 33 acknowledged writes were lost")
                .doesNotContain("No acknowledged write was lost");
    }

    @Test
    void aBugIsNamed() throws IOException {
        assertThat(run("""
            duration: 4s
            cluster: { protocol: raft, nodes: 3 }
            network: { latency: 1ms..5ms, loss: 10% }
            clients: [{ name: w, workload: counter, rate: 20/s }]
            variants: { buggy: { cluster.settings.bugs: [no-sessions] } }
            """).unwrapped())
                .contains("In ‘buggy’ (bugs: no-sessions", "executed more than once");
    }

    @Test
    void staleReadsDoNotHideWhatBecameOfWritesAndService() throws IOException {
        String stale = CUT_OFF.replace("nodes: 3", "nodes: 3, settings: { reads: local }");
        assertThat(run(stale).unwrapped())
                .containsPattern("Lost writes 0, .*longest outage \\d+ ms .* were stale");
        assertThat(answer(stale + "about: stale-reads")).doesNotContain("lost", "outage");
    }

    @Test
    void anOutageDoesNotHideThatNothingWasLost() throws IOException {
        assertThat(answer(CUT_OFF))
                .contains(
                        "The longest outage took 2 s (reads of r).",
                        "No read was stale, and no acknowledged write was lost.");
    }

    @Test
    void aLongOutageIsAResultAndNeedsNoHint() throws IOException {
        assertThat(run(
                                CUT_OFF + "variants: { other: { cluster.settings.reads: log } }",
                                "--details")
                        .out())
                .doesNotContain("anachron list");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        reads: lease          | reads: read-index              | lease             | dethroned-leader   | lease-check: on-answer
        pre-vote: false       | pre-vote: true                 | pre-vote          | pre-vote-rules     | No variant broke
        heartbeat: 20ms       | election-timeout: 160ms..200ms | raft availability | timeout-and-outage | No variant broke
        """)
    void theHintFindsFittingScenarios(
            String setting, String change, String words, String found, String said)
            throws IOException {
        String out = run(
                        CUT_OFF.replace("What happens?", "What does a pause cost?")
                                        .replace(
                                                "nodes: 3",
                                                "nodes: 3, settings: { " + setting + " }")
                                        .replace(
                                                "partition: [[leader, r], [others, w]]",
                                                "pause: leader")
                                + "variants: { cure: { cluster.settings." + change + " } }",
                        "--details")
                .out();
        assertThat(out).contains(said);
        assertThat(out.lines()).contains("  anachron list " + words);
        assertThat(Ran.of(("list " + words).split(" ", -1)).out()).contains(found);
    }
}

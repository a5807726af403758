package dev.anachron.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.cli.Ran;
import dev.anachron.lab.Anachron;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run says each thing once, and gives a cause only for the read or wait that it names. */
@Tag("long")
class ShortOutputTest {
    private static final String CASES = "src/test/resources/dev/anachron/summary/";

    @TempDir
    private Path folder;

    private Ran run(String scenario) {
        return Ran.of(
                "run", scenario, "--no-report", "--out", folder.resolve("out").toString());
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            wide-and-repeated         | In all variants: lost writes 0, leader changes 1.           | longest wait
            first-election-counted    | Lost writes 0, longest outage 507 ms                        | elections
            back-in-time-unnamed      | A read went back in time.                                   | 998 ms
            wrong-clock               | The clock of n2 was 500 ms behind.                          | was 0 ms behind
            fault-unnamed             | n3 was cut off from n1, and lacked the write.               | The oldest answer
            cause-of-another-read     | by up to 2.1 s. The decisive fault was the partition        | every 100 ms
            symptom-as-cause          | The decisive fault was the partition                        | again and again
            not-read-only             | quorum paris 0 % > 2 s 0 % > 2 s                            | but no write
            advice-against-the-remedy | read-your-writes base NO NO NO pinned held held held        | 'routing: roaming'
            count-and-cause           | Cause of the stalest read: n3 was cut off                   | success rate
            restart-outlier           | n3 had been down, and answered before it had                | got messages late
            retry-timer               | n3 took over 1.9 s later                                    | retry timer
            three-latencies-one-name  | The p99 latency of sent and unsent writes was 394 ms        | p99 write latency
            who-wins                  | n2 lost the election of term 2                              | elections
            who-wins                  | n3 won the election of term 2                               | requests
            broken-bound              | In ‘estimate’, 227 of 387 reads were stale, by up to 3.6 s. | In ‘base’ (
            kept-by-luck              | Held in this run: linearizability.                          | sequential
            kept-by-luck              | read median stale reads write median 17 ms 0 % 17 ms        | counts as an outage
            slow-read                 | answered 1, after 402 ms.                                   | answered 1, after 2
            region-target             | 'us' is a region; expected region:us                        | unknown target
            """)
    void aCaseSaysWhatIsTrueAndNoMore(String name, String said, String unsaid) {
        Ran ran = run(CASES + name + ".yaml");
        assertThat((ran.out() + ran.err()).replaceAll("\\s+", " "))
                .contains(said)
                .doesNotContain(unsaid);
    }

    @Test
    void theDetailsSayWhichStaleReadsCount() {
        assertThat(Ran.of(
                                "run",
                                CASES + "broken-bound.yaml",
                                "--details",
                                "--no-report",
                                "--out",
                                folder + "/out")
                        .unwrapped())
                .contains("missed a committed but unacknowledged write")
                .doesNotContain("Not sent");
    }

    @Test
    void aVariantWithoutAStoryIsDescribedByItsChanges() throws IOException {
        Path file = Files.writeString(folder.resolve("a.yaml"), """
                name: a
                duration: 1s
                cluster: { protocol: raft, nodes: 3 }
                clients: [{ name: c, workload: register, rate: 20/s }]
                variants:
                  five: { cluster.nodes: 5 }
                """);
        assertThat(run(file.toString()).out())
                .containsOnlyOnce("base  3 nodes")
                .containsOnlyOnce("five  5 nodes")
                .doesNotContain("unacknowledged", "lower bound");
    }

    @Test
    void aNameIsPrintedInItsOwnScript() throws IOException {
        Path file = Files.writeString(
                folder.resolve("a.yaml"),
                "{ name: Кворум, duration: 1s, cluster: { protocol: raft, nodes: 3 } }");
        assertThat(run(file.toString()).out()).startsWith("Кворум · seed 1");
    }

    @Test
    void noTwoMeasuresShareALabel() {
        assertThat(Measures.ALL.stream().map(Measure::label)).doesNotHaveDuplicates();
    }

    @Test
    void aTestInJavaCanNameASystem() {
        Anachron.cluster("etcd", 3).clients(1, "register", "20/s").assertHolds("linearizable");
    }
}

package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.report.Judged;
import dev.anachron.subject.Promise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No result shows a measure or promise that the system's profile would refuse to expect. */
class OmittedResultsTest {
    private static final String COUCHDB = """
            duration: 2s
            cluster: { system: couchdb, nodes: 3 }
            network: { latency: 1ms..10ms }
            clients: [{ name: c, count: 4, workload: register, rate: 50/s, consistency: { reads: r=1, writes: w=1 } }]
            """;

    private static final String BANK = """
            duration: 1s
            cluster: { system: SYSTEM, nodes: 3, settings: { isolation: serializable } }
            clients: [{ name: c, count: 3, workload: bank, think: 5ms }]
            """;

    @Test
    void conflictingRevisionsOfCouchDbAreNoLostWrites(@TempDir Path folder) throws IOException {
        String file = Files.writeString(folder.resolve("couch.yaml"), COUCHDB).toString();
        String out = folder.resolve("out").toString();

        Ran run = Ran.of("run", file, "--no-report", "--details", "--out", out);
        Ran sweep = Ran.of("sweep", file, "--seeds", "1..2", "--out", out + "-sweep");

        assertThat(run.out() + sweep.out()).contains("stale").doesNotContain("durability", "lost");
    }

    @Test
    void withSiblingsTheModelCanCountLosses() throws Exception {
        Judged judged =
                Case.all(COUCHDB, "cluster.settings.versions=dotted").getFirst().judged(1);

        assertThat(judged.measure("lost-writes")).isZero();
        assertThat(judged.verdicts()).containsKey(Promise.DURABILITY);
    }

    @Test
    void cockroachDbHasNoVerdictOnStrictSerializability() throws Exception {
        Judged judged =
                Case.all(BANK.replace("SYSTEM", "cockroachdb")).getFirst().judged(1);

        assertThat(judged.verdicts())
                .containsKey(Promise.SERIALIZABLE)
                .doesNotContainKey(Promise.STRICT_SERIALIZABLE);
    }

    @Test
    void spannerCountsAbortsOnlyWithLocks() throws Exception {
        String yaml = BANK.replace("SYSTEM", "spanner");

        assertThat(aborts(yaml, "snapshots")).isNaN();
        assertThat(aborts(yaml, "locks")).isNotNaN();
    }

    private static double aborts(String yaml, String method) throws Exception {
        return Case.all(yaml, "cluster.settings.serializable-by=" + method)
                .getFirst()
                .judged(1)
                .measure("aborts");
    }
}

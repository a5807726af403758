package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bound on staleness is met if reads were made and none was stale. */
class StalenessBoundTest {
    private static final String SCENARIO = """
            name: fresh-cache
            question: Is a cached value ever more than 500 ms old?
            duration: 1s
            cluster: { protocol: cache, nodes: [origin, edge], settings: { ttl: 500ms, invalidate: true } }
            clients: [ { name: w, sees: origin }, { name: r, sees: edge } ]
            script:
              - { at: 100ms, client: w, write: { x: 1 } }
              - { at: 200ms, client: r, read: x }
              - { at: 300ms, client: w, write: { x: 2 } }
              - { at: 400ms, client: r, read: x }
            expect: { staleness.max: "<= 500ms", staleness.p50: "<= 1ms", staleness.versions.max: "= 0" }
            """;

    @TempDir
    private Path folder;

    private Ran run(String scenario) throws IOException {
        Path file = Files.writeString(folder.resolve("fresh-cache.yaml"), scenario);
        String out = folder.resolve("result").toString();
        return Ran.of("run", file.toString(), "--no-report", "--out", out);
    }

    @Test
    void isMetWithoutAStaleRead() throws IOException {
        assertThat(run(SCENARIO).out()).contains("3 of 3 expectations of the scenario met");
        assertThat(Files.readString(folder.resolve("result/result.json")))
                .containsIgnoringWhitespaces("""
                        "stalenessMillis": { "staleReads": 0, "p50": null, "p99": null, "max": null }
                        """);
    }

    @Test
    void isUntestedWithoutReads() throws IOException {
        Ran ran = run(SCENARIO.replace("read: x", "write: { y: 1 }"));
        assertThat(ran.code()).isEqualTo(Exit.UNDECIDED);
        assertThat(ran.out()).containsIgnoringWhitespaces("nothing to measure");
    }
}

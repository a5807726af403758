package dev.anachron.cli.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code run} and {@code replay} say about a result that is there already. */
@Tag("long")
class EarlierResultTest {
    @TempDir
    Path folder;

    private Ran run(String... options) throws IOException {
        Path scenario = Files.writeString(folder.resolve("s.yaml"), """
                name: s
                duration: 600ms
                cluster: { protocol: raft, nodes: 3 }
                faults: [{ at: 400ms, for: 1us, partition: [[n1], [n2]] }]
                variants: { local: { cluster.settings.reads: local } }
                """);
        return Ran.of(Stream.concat(
                        Stream.of("run", scenario.toString(), "--out", result().toString()),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private Path result() {
        return folder.resolve("result");
    }

    @Test
    void runNamesTheFilesThatItRemoves() throws IOException {
        assertThat(run("--charts", "none").err()).doesNotContain("removed");
        assertThat(run("--no-report").err()).contains("removed report.html, report.json;");
        assertThat(run("--no-report").err()).doesNotContain("removed");
        assertThat(run("--no-report", "--variant", "base").err())
                .contains("removed base/, local/;");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"notes.txt", "base/notes.txt", "charts/mine.png", "local/charts/latency.txt"
            })
    void runKeepsTheFilesOfTheUser(String path) throws IOException {
        run("--no-report");
        Path own = result().resolve(path);
        Files.createDirectories(Objects.requireNonNull(own.getParent()));
        Files.writeString(own, "mine");
        Ran ran = run("--no-report");
        assertThat(ran.err().contains("holds '" + path + "', which is no part of a result"))
                .isEqualTo(!path.contains("/"));
        assertThat(ran.code()).isEqualTo(path.contains("/") ? 0 : 2);
        assertThat(own).hasContent("mine");
    }

    @Test
    void checkFindsAResultInAFolder() throws IOException {
        Path scenario = Files.writeString(folder.resolve("s.yaml"), """
                name: s
                duration: 200ms
                cluster: { protocol: quorum, nodes: 3 }
                clients: [{ name: c, workload: register }]
                variants: { one: { clients.c.consistency: one } }
                """);
        Ran.of("run", scenario.toString(), "--no-report", "--out", result().toString());
        assertThat(Ran.of("check", folder.toString()).out())
                .contains("Only variant base was judged")
                .doesNotContain("auto");
        Path other = folder.resolve("other");
        Ran.of("run", scenario.toString(), "--no-report", "--out", other.toString());
        assertThat(Ran.of("check", folder.toString()).err())
                .contains("there are 2 runs in this folder; expected one of them: " + other + ", "
                        + result());
    }

    /** The stored run had a fault without effect, as a restart of a running node was. */
    @Test
    void replayExplainsThatARestartNowStopsARunningNode() throws IOException {
        run("--no-report");
        Path stored = result().resolve("scenario.yaml");
        Files.writeString(
                stored,
                Files.readString(stored)
                        .replaceFirst("(?s)for: 1us.*?n2\\s*]\\s*]", "restart: n1"));
        assertThat(Ran.of("replay", result().toString(), "--details").out())
                .contains("another run from")
                .doesNotContain("releases");
    }
}

package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Small scenarios whose right answers follow from their scripts; they expect these answers. */
@Tag("long")
class AnswersTest {
    private static final Path SCENARIOS = Path.of("src/test/resources/dev/anachron/cli/answers");

    @TempDir
    private Path folder;

    static List<Path> scenarios() throws IOException {
        try (Stream<Path> files = Files.list(SCENARIOS)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void itIsRight(Path scenario) {
        Ran ran = Ran.of("run", scenario.toString(), "--no-report", "--out", folder.toString());
        assertThat(ran.code()).as(ran.out() + ran.err()).isZero();
    }

    @Test
    void aGroupOfClientsIsShrunk() throws IOException {
        Path group = Files.writeString(folder.resolve("group.yaml"), """
                name: group
                question: Does a client miss what another one wrote?
                duration: 1s
                cluster: { protocol: transactions, nodes: 1, settings: { isolation: read-committed, initially: 100 } }
                clients:
                  - { name: c, count: 3, workload: { bank: { accounts: 3 } }, rate: 30/s, retry: 20ms }
                expect: { constant-total: violated }
                """);
        Ran ran = Ran.of(
                "shrink",
                group.toString(),
                "--runs",
                "60",
                "--out",
                folder.resolve("out").toString());
        assertThat(ran.code()).as(ran.out() + ran.err()).isZero();
        assertThat(ran.out()).contains("count: 3");
    }
}

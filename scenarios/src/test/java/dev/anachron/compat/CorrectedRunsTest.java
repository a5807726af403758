package dev.anachron.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A stored run differs from a new one after a protocol or a checker was corrected. Here a change to
 * the stored scenario or verdict has that effect.
 */
class CorrectedRunsTest {
    private static final String SCENARIO = """
            name: corrected
            duration: 200ms
            cluster: { protocol: transactions, nodes: 1, settings: { isolation: snapshot-isolation } }
            clients: [{ name: c1 }, { name: c2 }]
            script:
              - { at: 1ms, client: c1, transaction: [read x, read y, write x=1] }
              - { at: 1ms, client: c2, transaction: [read x, read y, write y=2] }
            variants:
              slow: { network.latency: 2ms }
            """;

    @TempDir
    private Path folder;

    private String result;

    @BeforeEach
    void store() throws IOException {
        Path scenario = Files.writeString(folder.resolve("corrected.yaml"), SCENARIO);
        result = out("result");
        Ran ran = Ran.of("run", scenario.toString(), "--charts", "none", "--out", result);
        assertThat(ran.code()).as(ran.err()).isZero();
    }

    @Test
    void replayShowsTheFirstDifferentEventAndTheChangedVerdicts() throws IOException {
        correctTheProtocol();
        Ran ran = Ran.of("replay", result, "--details");
        assertThat(ran.code()).isOne();
        assertThat(ran.out())
                .contains("base: differs", "identical events", "serializable violated → holds");
    }

    @Test
    void replayNeedsNoTrace() throws IOException {
        correctTheProtocol();
        Files.delete(Path.of(result, "base", "trace.jsonl"));
        Ran ran = Ran.of("replay", result, "--details");
        assertThat(ran.code()).isOne();
        assertThat(ran.out()).contains("cannot be read", "serializable violated → holds");
    }

    @Test
    void replayShowsTheVerdictsThatAnotherVersionGaveForTheSameRun() throws IOException {
        edit(
                "result.json",
                text -> text.replace("\"invalid\"", "\"valid\"")
                        .replaceFirst("(\"anachron\" *: *)\"[^\"]*\"", "$1\"0.0.1\""));
        Ran ran = Ran.of("replay", result, "--details");
        assertThat(ran.code()).as("the hashes decide").isZero();
        assertThat(ran.out()).contains("base: same", "serializable holds → violated");
    }

    @Test
    void everyCommandOpensTheResult() throws IOException {
        correctTheProtocol();
        assertThat(Ran.of("report", result, "--out", out("page.html")).code()).isZero();
        assertThat(Ran.of("check", result).code()).isOne();
        assertThat(Ran.of("compare", result).code()).isOne();
        assertThat(Ran.of("export-test", result, "--out", out("kept")).code()).isZero();
        assertThat(Ran.of("test", out("kept")).code()).isOne();
        for (String format : List.of("csv", "jepsen", "perfetto", "shiviz")) {
            Ran ran = Ran.of("export", result, "--format", format);
            assertThat(ran.code()).as(ran.err()).isZero();
            assertThat(ran.err()).contains("its run comes out differently now");
        }
    }

    private void correctTheProtocol() throws IOException {
        edit("scenario.yaml", text -> text.replace("snapshot-isolation", "serializable"));
    }

    private void edit(String name, UnaryOperator<String> change) throws IOException {
        Path file = Path.of(result, name);
        Files.writeString(file, change.apply(Files.readString(file)));
    }

    private String out(String name) {
        return folder.resolve(name).toString();
    }
}

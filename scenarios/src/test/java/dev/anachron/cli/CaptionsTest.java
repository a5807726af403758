package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Notes of a scenario's author on single moments, and values that are texts. */
@Tag("long")
class CaptionsTest {
    private static final String YAML = """
            name: told
            question: Does the reader get an old price?
            duration: 3s
            base: local
            cluster:
              protocol: raft
              nodes: [A, B, C]
              settings: { reads: local, election-timeout: 900ms..1000ms }
            network: { latency: 10ms }
            clients: [ { name: writer }, { name: reader } ]
            script:
              - { at: 300ms, client: writer, write: { price: 100 € }, note: "T0: A leads" }
              - { at: 900ms, client: writer, write: { price: "=1+1" }, asks: B }
              - { at: 1300ms, client: reader, read: price, asks: A, note: "T2: <b>Who</b> knows?" }
              - { at: 1500ms, note: "T3: It is over" }
            faults:
              - { at: 50ms, timeout: A }
              - { at: 600ms, partition: [[A, reader], [B, C, writer]], note: "T1: A is cut off" }
              - { at: 700ms, timeout: B }
            expect: { stale-reads: "= 1" }
            variants:
              asks: { cluster.settings.reads: read-index, script.4: none, expect: { stale-reads: "= 0" } }
            """;

    @TempDir
    private Path folder;

    private Path result;
    private Ran ran;

    @BeforeEach
    void run() throws IOException {
        Path scenario = Files.writeString(folder.resolve("told.yaml"), YAML);
        result = folder.resolve("result");
        ran = Ran.of(
                "run",
                scenario.toString(),
                "--details",
                "--charts=none",
                "--out",
                result.toString());
        assertThat(ran.code()).as(ran.err()).isZero();
    }

    /** Among the sentences of the story, which tells of the second write and of the read itself. */
    @Test
    void aStoryTellsTheCaptionsInTheirPlaces() {
        assertThat(moments("local", "asks"))
                .containsSubsequence(
                        "0.300 s  T0: A leads. Done after 41 ms.",
                        "0.600 s  T1: A is cut off.",
                        "0.600 s  A network partition of A and reader from B, C and writer began.",
                        "0.941 s  writer received the acknowledgement of its write price=\"=1+1\".",
                        "1.300 s  T2: <b>Who</b> knows?",
                        "1.300 s  reader asked A for price.",
                        "1.500 s  T3: It is over.");
    }

    @Test
    void aRunInWhichAllGoesWellTellsItsSteps() {
        assertThat(moments("asks", "\nvariant"))
                .containsExactly(
                        "0.300 s  T0: A leads. Done after 41 ms.",
                        "0.600 s  T1: A is cut off.",
                        "0.900 s  writer asked for write price=\"=1+1\". Done after 41 ms.",
                        "1.300 s  T2: <b>Who</b> knows? No answer for 1 s, then it gave up.");
    }

    private Stream<String> moments(String from, String to) {
        String out = ran.out();
        int start = out.indexOf("\n" + from);
        return out.substring(start, out.indexOf(to, start + from.length() + 1))
                .lines()
                .filter(line -> line.startsWith("    "))
                .map(String::strip);
    }

    @Test
    void thePageTellsThemAsTheyWereWritten() throws IOException {
        String captions = Files.readString(result.resolve("report.html"))
                .lines()
                .filter(line -> line.contains("<b class=\"caption\">"))
                .collect(Collectors.joining("\n"));
        assertThat(captions)
                .contains("<b class=\"caption\">T0: A leads.</b> Done after 41 ms.")
                .contains("<b class=\"caption\">T2: &lt;b&gt;Who&lt;/b&gt; knows?</b>");
    }

    /** A cell that begins with one of these signs would be computed by a spreadsheet. */
    @Test
    void aTextIsNoFormulaInASpreadsheet() {
        String csv = Ran.of("export", "--format=csv", result.toString()).out();
        assertThat(csv).contains(",write,price,\"\"\"=1+1\"\"\",").contains("\"\"\"100 €\"\"\"");
        assertThat(csv.lines().flatMap(line -> Stream.of(line.split(","))))
                .noneMatch(cell -> cell.matches("\"?[=+@-].*"));
    }

    @Test
    void theResultCanBeRunAgain() {
        assertThat(Ran.of("replay", result.toString()).code()).isZero();
    }
}

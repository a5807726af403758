package dev.anachron.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.OneJudge;
import dev.anachron.cli.Ran;
import dev.anachron.cli.terminal.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of a run lead to its verdicts, even if others saw what was aborted. */
class TransactionsOfRunsTest {
    private static final Pattern WRITE = Pattern.compile("\\[:w (\"\\w+\" -?\\d+)]");
    private static final Pattern READ = Pattern.compile("\\[:r (\"\\w+\" (?!10])-?\\d+)]");

    @TempDir
    private Path folder;

    private Path run(String clients) throws IOException {
        Path scenario = Files.writeString(folder.resolve("dirty.yaml"), """
                name: dirty
                duration: 3s
                cluster: { protocol: transactions, nodes: 1, settings: { isolation: read-uncommitted, initially: 10 } }
                """ + clients + """
                expect: { read-committed: violated }
                """);
        Path result = folder.resolve("result");
        assertThat(Ran.of("run", scenario.toString(), "--no-report", "--out", result.toString())
                        .code())
                .isEqualTo(Exit.OK);
        return result;
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
            clients: [ { name: T1, timeout: 20ms }, { name: T2 } ]
            script:
              - { at: 10ms, client: T1, transaction: [write x=1, wait 100ms, write y=1] }
              - { at: 15ms, client: T2, transaction: [read x] }
              - { at: 40ms, client: T1, transaction: [read z] }
            """, """
            clients: [ { name: T1, timeout: 70ms }, { name: T2 } ]
            script:
              - { at: 10ms, client: T1, transaction: [write x=1, wait 20ms, write x=2, wait 100ms, write y=1] }
              - { at: 15ms, client: T2, transaction: [read x] }
              - { at: 50ms, client: T2, transaction: [read x] }
            """, "clients: [ { count: 4, name: c, workload: bank } ]\n"})
    void bothFilesLeadToTheVerdictsOfTheRun(String clients) throws Exception {
        Path result = run(clients);
        OneJudge.agrees(result);
        String history = Files.readString(result.resolve("history.edn"));
        assertThat(WRITE.matcher(history).results().map(found -> found.group(1)))
                .containsAll(READ.matcher(history)
                        .results()
                        .map(found -> found.group(1))
                        .toList());
        Path plume = folder.resolve("plume.txt");
        Ran.of("export", result.toString(), "--format", "plume", "--out", plume.toString());
        assertThat(Ran.of("check", plume.toString(), "--level", "read-committed")
                        .code())
                .isEqualTo(Exit.NOT_MET);
    }

    /**
     * A power cut takes a commit that its client was told of, and the store uses its versions
     * again.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            append x=1           | append x=2           | read x  | violated | [:r "x" [2]]
            write x=1, write y=1 | write x=2, write y=2 | read z  | holds    | [[:w "x" 2] [:w "y" 2]]
            write p1=1           | write p2=1           | read p* | violated | [[:r "p1" nil] [:r "p2" 1]]
            """)
    void theHistoryHasWhatClientsWereTold(
            String lost, String next, String last, String verdict, String told) throws Exception {
        Path scenario = Files.writeString(
                folder.resolve("cut.yaml"), """
                name: cut
                duration: 1s
                cluster: { protocol: transactions, nodes: 1, disk: { sync: 5s } }
                clients: [ { name: a } ]
                script:
                  - { at: 100ms, client: a, transaction: [%s] }
                  - { at: 500ms, client: a, transaction: [%s] }
                  - { at: 600ms, client: a, transaction: [%s] }
                faults: [ { at: 200ms, for: 100ms, power-cut: n1 } ]
                expect: { strict-serializable: %s }
                """.formatted(lost, next, last, verdict));
        Path result = folder.resolve("result");
        Ran ran = Ran.of("run", scenario.toString(), "--no-report", "--out", result.toString());
        assertThat(ran.code()).as(ran.out()).isEqualTo(Exit.OK);
        assertThat(result.resolve("history.edn")).content().contains(told);
        OneJudge.agrees(result);
    }

    @Test
    void aPhantomIsToldFromAWriteSkew() {
        String result = folder.resolve("result").toString();
        Ran.of("run", "phantom-reservation", "--no-report", "--out", result);
        assertThat(Ran.of("check", result, "--level", "repeatable-read").code()).isEqualTo(Exit.OK);
        assertThat(Ran.of("check", result).unwrapped())
                .contains("serializability violated: phantom (G2)");
        assertThat(Ran.of("check", result, "--model", "list-append").unwrapped())
                .as("from history.edn")
                .contains("serializability violated: phantom (G2)");
        assertThat(Ran.of("check", result, "--level", "constant-total").err())
                .contains("constant-total is a promise about banks");
    }

    /** The story of such a finding has no transaction to tell of. */
    @Test
    void aNumberThatIsNotMetHasAReport() throws IOException {
        Path scenario = Files.writeString(folder.resolve("two.yaml"), """
                name: two
                duration: 300ms
                cluster: { protocol: transactions, nodes: 1, settings: { isolation: snapshot-isolation } }
                clients: [ { name: c1, retry: 20ms }, { name: c2, retry: 20ms } ]
                script:
                  - { at: 10ms, client: c1, transaction: [read x, wait 5ms, write x=1] }
                  - { at: 10ms, client: c2, transaction: [read x, wait 5ms, write x=2] }
                expect: { aborts: "= 0", elections: "= 3" }
                """);
        Path result = folder.resolve("result");
        Ran ran =
                Ran.of("run", scenario.toString(), "--charts", "none", "--out", result.toString());
        assertThat(ran.code()).isEqualTo(Exit.NOT_MET);
        assertThat(result.resolve("report.html")).isNotEmptyFile();
    }

    @Test
    void aDamagedFileIsNamedWithItsLine() throws IOException {
        Path history = run("clients: [ { count: 4, name: c, workload: bank } ]\n")
                .resolve("history.jsonl");
        List<String> lines = new ArrayList<>(Files.readAllLines(history));
        lines.set(2, lines.get(2).replace("\"did\"", "\"done\""));
        Files.write(history, lines);
        Ran ran = Ran.of("check", history.toString());
        assertThat(ran.code()).isEqualTo(Exit.USAGE);
        assertThat(ran.err()).contains("history.jsonl:3: this is not a transaction");
    }
}

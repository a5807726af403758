package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Brief;
import dev.anachron.cli.scenario.ExampleSheet;
import dev.anachron.cli.terminal.Headline;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.document.ScenarioReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A newcomer guesses, and the message shows the way. */
@Tag("long")
class GuessesTest {
    @TempDir
    Path folder;

    /** A small scenario in which these lines replace those with the same key. */
    private static String scenario(String... lines) {
        Map<String, String> byKey = new LinkedHashMap<>();
        Stream.concat(
                        Stream.of(
                                "duration: 2s",
                                "cluster: { protocol: raft, nodes: 3 }",
                                "clients: [{ name: c, workload: register, rate: 5/s, sees: [n1, n3] }]"),
                        Stream.of(lines))
                .forEach(line -> byKey.put(line.substring(0, line.indexOf(':')), line));
        return String.join("\n", byKey.values());
    }

    private String file(String... lines) throws IOException {
        return Files.writeString(folder.resolve("s.yaml"), scenario(lines)).toString();
    }

    private String at(String path) {
        return folder.resolve(path).toString();
    }

    @Brief(rows = 3)
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            cluster: { protocol: raft, nodes: 3, regions: { eu: [n1] } } | belongs under 'network', for example regions: {
            cluster: { protocol: quorum, nodes: 3, w: 2 }       | settings: { read-quorum: 1, write-quorum: 1
            cluster: { system: mongodb, nodes: 3, settings: { concern: 1 } } | 'consistency.writes' is one of w:1, w:majority
            faults: [{ at: 1s, clock: { on: n1, skew: 1s } }]   | clock: { on: n1, jump:
            cluster: { protocol: cassandra, nodes: 3 }          | expected system: cassandra
            clients: [{ name: c, max-staleness: 1s }]           | belongs under 'cluster.settings'
            clients: [{ name: c, script: [] }]                  | belongs at the top level, for example script: [
            clients: [{ name: c, region: eu }]                  | 'regions' belongs under 'network'
            clients: [{ name: c, workload: register, keys: 2 }] | belongs under 'clients.workload.register'
            clients: [{ name: c, duration: 1s }]                | expected one of name, count
            clients: [{ name: c, consistency: { x: strong } }]  | script: [{ at: 1s
            clients: [{ name: c, workload: { register: { keys: [a, b] } } }] | for example keys:
            cluster: { protocol: quorum, replicas: 3 }          | 'nodes' is missing
            clients: 3                                          | for example clients: [{
            faults: [{ at: 1s, type: crash }]                   | 'crash' is itself a key
            about: latency                                      | latency.read.p99
            about: latency.read.p90                             | latency.read.p99
            about: availability@c                               | only for all clients together
            measure: latency.read.p99                           | belongs under 'about'
            expect: { max-staleness: "< 1s" }                   | for example staleness.max
            expect: { linearizable: { x: holds, y: holds } }    | for example linearizable: holds
            sweep: { vary: { cluster.nodes: [2, 3] } }          | (when the sweep sets cluster.nodes=2)
            sweep: { vary: { cluster.settings.election-timeout: 150ms..300ms } } | has no range
            network: { latency: { empirical: { file: two.csv, unit: ms } } }     | column: … }
            network: { latency: { empirical: { file: cut.csv, column: rtt } } }  | ends before the column 'rtt'
            """)
    void theMessageIsShortAndDoesNotGuess(String line, String advice) throws IOException {
        Files.writeString(folder.resolve("two.csv"), "1,7,4096\n2,3,4096\n");
        Files.writeString(folder.resolve("cut.csv"), "id,note,rtt\n1,2ms\n");
        Ran ran = Ran.of("validate", file(line));
        String said = (ran.out() + ran.err()).replace(folder.toString(), "");
        assertThat(said).contains(advice).doesNotContain("did you mean");
        assertThat(said.lines()).allMatch(one -> one.length() < 350);
    }

    @Tag("brief")
    @Test
    void theExamplesOfAllSectionsMakeAValidScenario() throws IOException {
        String[] lines = ScenarioReader.DECLARED.stream()
                .filter(key -> !key.example().isEmpty())
                .map(key -> key.name() + ": " + key.example())
                .toArray(String[]::new);
        assertThat(Ran.of("validate", file(lines)).out()).contains(": ok");
    }

    @Test
    void everyLineOfTheSheetLoads() throws IOException {
        String sheet = String.join("\n", ExampleSheet.lines());
        List<String> entries = List.of(sheet.replaceAll("(?m)^(#.*)?\n", "").split("\n(?! )", -1));
        String lists = String.join(
                "\n", entries.stream().filter(one -> one.startsWith("clients:")).toList());
        for (String entry : entries) {
            String[] needs = entry.split("# with ", -1);
            String client = "clients: [{ name: c, "
                    + (needs.length > 1 ? needs[1] : "workload: register") + " }]";
            String file = file(
                    "duration: 10s",
                    entry.startsWith("cluster:") ? client : lists,
                    "faults: [{ at: 1s, crash: n1 }]",
                    entry);
            if (entry.contains("regions: {")) {
                file = file("clients: [{ name: writer }, { name: reader }]", entry);
            } else if (entry.contains("# with protocol: ")) {
                file = file("cluster: { nodes: 3, " + needs[1] + " }", entry);
            }
            assertThat(Ran.of("validate", file).out()).as(entry).contains(": ok");
        }
        assertThat(Ran.of("help", "validate").out().lines()).containsSequence(ExampleSheet.lines());
    }

    @Test
    void errorsShowOnlyTheirOwnExamplesAndEachOnce() throws IOException {
        assertThat(Ran.of("run", file("faults: [{ at: 1s, disk: { nodes: n1, latency: 1s } }]"))
                        .err())
                .containsOnlyOnce("slow: 80ms")
                .doesNotContain("crash:", "cluster:");
    }

    @Test
    void replayTakesAnyPartOfAResultOrSaysWhatToType() throws IOException {
        Ran.of(
                "run",
                file("variants: { five: { cluster.nodes: 5 } }"),
                "--no-report",
                "--out",
                at("out/1"));
        Files.writeString(folder.resolve("out/1/report.html"), "<html>");
        for (String part : List.of("report.html", "five", "five/scenario.yaml")) {
            assertThat(Ran.of("replay", at("out/1/" + part)).out()).contains("five: same");
        }
        Files.copy(
                folder.resolve("out/1/result.json"),
                Files.createDirectory(folder.resolve("mail")).resolve("result.json"));
        assertThat(Ran.of("replay", at("mail/result.json")).err())
                .contains("anachron run SCENARIO --seed 1");
        assertThat(Ran.of("replay", at("out")).err()).contains("anachron replay", at("out/1"));
        assertThat(Ran.of("replay", at("out/1/typo")).err()).contains("no such file");
        assertThat(Ran.of("replay", at("s.yaml")).err()).contains("type: anachron run");
        assertThat(Ran.of("replay", "split-vote").err()).contains("type: anachron run split-vote");
    }

    @ParameterizedTest
    @CsvSource({"1000000/s, true", "'1000000/s, arrivals: closed', false", "20/s, false"})
    void aRunThatCannotFitIsWarnedOfBeforeItBegins(String rate, boolean warned)
            throws InvalidScenarioException {
        String text = scenario(
                "duration: 3600s",
                "network: { latency: 20ms }",
                "clients: [{ name: c, workload: register, rate: " + rate + " }]");
        StringWriter said = new StringWriter();
        PrintWriter writer = new PrintWriter(said);
        new Headline(new Terminal(writer, writer, false), false)
                .begins(ScenarioLoader.load(new Source("s.yaml", text), Overrides.NONE)
                        .scenario());
        assertThat(said.toString().contains("more memory")).isEqualTo(warned);
    }

    @Test
    void aSweepSaysItsSizeFirst() throws IOException {
        assertThat(Ran.of("sweep", file(), "--seeds", "1..2", "--out", at("out"))
                        .err())
                .startsWith("sweeping 2 seeds with 1 run each, roughly 20 requests");
    }

    @Test
    void aNameAloneMakesAScenario() {
        Ran.of("new", "mine", "--out", at(""));
        assertThat(folder.resolve("mine.yaml")).exists();
    }

    @Test
    void helpBeginsWithThreeCommands() {
        assertThat(Ran.of("help").out().lines().skip(1).limit(3))
                .allMatch(line -> line.startsWith("  anachron "));
        assertThat(Ran.of("help", "run").out()).startsWith("Usage:");
    }
}

package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.engine.Simulation;
import dev.anachron.generated.ScenarioGenerator;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.content.Report;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code run} prints one screen, from which no harm or price is missing.
 * {@code -Danachron.screens=500} tries more scenarios.
 */
@Tag("long")
class OneScreenTest {
    private static final String RAFT = """
            question: What does it cost?
            duration: 6s
            cluster: { protocol: raft, nodes: 3, settings: { preferred: 1 } }
            """;

    /**
     * Without one of the first two crashes the outage is shorter. Without the last one there is
     * none.
     */
    private static final String MANY_FAULTS = """
            duration: 6s
            cluster: { protocol: primary-backup, nodes: 5, settings: { replication: async } }
            clients: [{ name: w, workload: { register: { reads: 0%, keys: 3 } }, rate: 80/s }]
            faults:
              - { at: 1000ms, crash: n5 }
              - { at: 1100ms, crash: n4 }
              - { at: 1200ms, for: 3s, pause: n3 }
              - { at: 1300ms, for: 1s, partition: [[n1, w], [n2]] }
              - { at: 1500ms, crash: n1 }
            """;

    @TempDir
    Path folder;

    private Ran run(String scenario, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("own.yaml"), scenario);
        return named(file.toString(), options);
    }

    private Ran named(String name, String... options) {
        return Ran.of(Stream.concat(
                        Stream.of(
                                "run",
                                name,
                                "--no-report",
                                "--out",
                                folder.resolve("out").toString()),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private static void assertFits(Ran ran, int lines) {
        assertThat(ran.err()).doesNotContain("events");
        assertThat(ran.out().lines().toList())
                .as(ran.out())
                .hasSizeLessThanOrEqualTo(lines)
                .allMatch(line -> line.length() <= 80 || line.startsWith("Result: "));
    }

    @Test
    void theFirstCommandFitsFiftyLinesAndAsksItsQuestionOnce() {
        Ran ran = named("dethroned-leader");

        assertFits(ran, 50);
        assertThat(ran.out())
                .containsOnlyOnce("Can a leader that was voted out")
                .containsOnlyOnce("3 nodes")
                .doesNotContain("sequential", "A request counts as", "p99");
        assertThat(named("dethroned-leader", "--details").out())
                .contains("sequential,", "A request counts as", "p99", "committed write x=3");
    }

    @Test
    void theScenariosForBeginnersFitFiftyLines() throws IOException {
        String guide = Files.readString(Path.of("../docs/guide/first-scenario.md"));
        String examples = Files.readString(Path.of("../README.md"))
                + guide.substring(guide.indexOf("## Choose each step"));
        List<String> scenarios = Pattern.compile("(?s)```yaml\\R(.*?)```")
                .matcher(examples)
                .results()
                .map(block -> block.group(1))
                .toList();

        assertThat(scenarios).hasSizeGreaterThan(1);
        for (String scenario : scenarios) {
            assertFits(run(scenario), 50);
        }
    }

    @Test
    void aShortPauseHasItsPriceInItsPhase() throws IOException {
        String clients =
                "clients: [{ name: c, workload: { register: { reads: 100% } }, rate: 100/s }]\n";
        String pause = "variants: { paused: { faults: [{ at: 2s, for: 120ms, pause: n1 }] } }";

        assertThat(run(RAFT + clients + pause).unwrapped())
                .containsPattern("During the pause +base +4.1 ms +0 % +paused +66 ms");
        assertThat(run(RAFT + clients + "variants: { five: { cluster.nodes: 5 } }")
                        .out())
                .doesNotContain("p99");
    }

    @Test
    void aP99IsShownIfItIsAskedAbout() throws IOException {
        Ran ran = run(RAFT + """
                about: latency.write.p99
                clients: [{ name: c, workload: register, rate: 100/s }]
                variants: { five: { cluster.nodes: 5 } }
                """);

        assertThat(ran.out()).contains("write p99");
    }

    @Test
    void aWriterHasItsPriceInTheRowOfTheReader() throws IOException {
        Ran ran = run(RAFT + """
                clients:
                  - { name: reader, workload: { register: { reads: 100% } }, rate: 50/s, consistency: eventual, sees: [n3] }
                  - { name: writer, workload: { register: { reads: 0% } }, rate: 20/s }
                variants: { fast: { clients.writer.consistency: { writes: eventual } } }
                """);

        assertThat(ran.unwrapped())
                .containsPattern(
                        "write median +base [^%]*% +\\d+ ms +4.7 ms +fast [^%]*% +\\d+ ms +2.3 ms");
    }

    @Test
    void aNoteIsPrintedOnlyIfItChangesTheReading() throws IOException {
        String clients = "clients: [{ name: c, workload: register, rate: 50/s }]\n";

        assertThat(run(RAFT + clients).out()).doesNotContain("Measured");
        assertThat(run(RAFT + clients, "--details").out())
                .contains("Measured after the first election.");
        assertThat(run(RAFT + clients + "measure: { from: 2s }").out())
                .contains("Measured from 2 s to 6 s");
    }

    @Test
    void harmlessFaultsDoNotPushTheDecisiveOneOutOfTheStory() throws IOException {
        assertThat(run(MANY_FAULTS).unwrapped()).containsPattern("1\\.500 s +n1 crashed");
    }

    @Test
    void theRerunIsTheOneThatHelpedMost() throws IOException {
        assertThat(run(MANY_FAULTS).unwrapped())
                .contains("Rerun without the crash at 1.500 s: there was no outage.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ all: { cluster.settings.read-quorum: 3, cluster.settings.write-quorum: 3 } }",
                "{ calm: { faults: none }, reads: { cluster.settings.read-quorum: 3 }, writes: { cluster.settings.write-quorum: 3 } }",
                "{ a-short-partition-with-a-long-name: { faults.1.for: 1s }, hints: { cluster.settings.hints: true }, late: { faults.1.at: 2s } }"
            })
    void everyHarmOfEveryClientInEveryVariantIsOnTheScreen(String variants) throws Exception {
        assertShowsAllHarm(
                ScenarioLoader.load(new Source("case.yaml", """
                duration: 5s
                cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
                clients:
                  - { name: east, workload: register, rate: 40/s, sees: [n1] }
                  - { name: west, workload: register, rate: 30/s, sees: [n3] }
                faults: [{ at: 1s, for: 2s, partition: [[n1, n2, east], [n3, west]] }]
                variants:
                """ + "  " + variants), Overrides.NONE)
                        .scenario());
    }

    @Test
    void aFailoverIsToldByItsElection() throws IOException {
        Ran ran = run("""
                duration: 5s
                cluster: { protocol: raft, nodes: 3 }
                clients: [{ name: c, count: 2, workload: register, rate: 20/s }]
                faults: [{ at: 2s, for: 1s, crash: leader }]
                """);

        assertThat(ran.unwrapped())
                .containsSubsequence(
                        "crashed.", "No node led for", "became leader", "not served on time");
    }

    @Test
    void variantsSayWhichRequestsAndTimesAreTheirOwn() throws IOException {
        Ran ran = run(RAFT + """
                clients:
                  - { name: a, workload: register, rate: 50/s }
                  - { name: b, workload: { register: { reads: 100% } }, rate: 20/s }
                faults: [{ at: 1s, for: 2s, pause: n1 }]
                variants: { other: { faults.1.for: 900ms, clients.b.workload: register } }
                """);

        assertThat(ran.unwrapped())
                .contains("pause of n1 at 1s for 900ms")
                .containsPattern("b +4.1 ms +0 % +other +a .* b +4.1 ms +0 % +4.7 ms");
    }

    static LongStream numbers() {
        return LongStream.rangeClosed(1, Long.getLong("anachron.screens", 25));
    }

    /**
     * {@link CatalogueResultsTest} does the same for the catalogue, whose scenarios have many
     * variants.
     */
    @ParameterizedTest
    @MethodSource("numbers")
    void everyHarmOfTheFullTableIsOnTheScreen(long number) {
        Scenario scenario;
        try {
            scenario = ScenarioGenerator.numbered(number).load().scenario();
        } catch (InvalidScenarioException refused) {
            scenario = Assumptions.abort("the generator also writes invalid scenarios");
        }
        assertShowsAllHarm(scenario);
    }

    private static void assertShowsAllHarm(Scenario scenario) {
        Report report = Runs.compose(
                scenario,
                Judgement.check(Runs.simulate(scenario, Simulation::run, Progress.NONE)),
                new Runs.Maker("", ""));

        assertThat(Screen.missingHarms(report)).as(Screen.of(report)).isEmpty();
    }
}

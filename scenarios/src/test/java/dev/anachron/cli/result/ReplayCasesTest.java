package dev.anachron.cli.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replay shows its failure, and a scenario or history that may be misread says so. */
@Tag("long")
class ReplayCasesTest {
    private static final Path CASES = Path.of("src/test/resources/dev/anachron/replays");

    @TempDir
    Path folder;

    private String result() {
        return folder.resolve("result").toString();
    }

    private String run(String name, String... options) {
        Ran ran = Ran.of(Stream.concat(
                        Stream.of(
                                "run",
                                CASES.resolve(name + ".yaml").toString(),
                                "--no-report",
                                "--out",
                                result()),
                        Stream.of(options))
                .toArray(String[]::new));
        return (ran.out() + ran.err()).replaceAll("\\s+", " ");
    }

    @Test
    void aReplayShowsStoryAndTableBeforeItsComparison() {
        run("rare", "--seed", "8");
        Ran replay = Ran.of("replay", result());
        assertThat(replay.code()).isZero();
        assertThat(replay.out())
                .containsSubsequence(
                        "got a stale read",
                        "Violated: linearizability",
                        "no outage",
                        "All events were the same");
        assertThat(Ran.of("blame", result()).out()).contains("needed");
        assertThat(Ran.of("compare", "--twin", result(), "--set", "cluster.settings.heartbeat=49ms")
                        .out())
                .contains("linearizable", "One seed proves no cure", "anachron sweep")
                .doesNotContain("durability", "lost-writes");
    }

    /** An edited scenario stands for an upgrade that changes the events. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "own-input | 50/s | 40/s | Other events, but linearizable is still violated. | false",
                "own-input | reads: local | reads: read-index | no longer violated. | true",
                "restart-leader | 100/s | 20/s | Other events, but the expectation on availability is still violated. | false"
            })
    void theOutcomeComesFirst(String name, String was, String is, String outcome, boolean gone)
            throws IOException {
        run(name);
        Path scenario = Path.of(result(), "scenario.yaml");
        Files.writeString(scenario, Files.readString(scenario).replace(was, is));
        Ran replay = Ran.of("replay", result());
        assertThat(replay.code()).isEqualTo(1);
        assertThat(replay.out().lines().dropWhile(line -> !line.isEmpty()).limit(2))
                .as("the first line after the heading")
                .anyMatch(line -> line.endsWith(outcome));
        assertThat(replay.out().contains("other seeds: anachron sweep")).isEqualTo(gone);
        assertThat(replay.out()).doesNotContain("identical events");
        assertThat(Ran.of("replay", result(), "--details").out()).contains("identical events");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "restart-leader | struck the running n1, while the crashed n3 stayed down | faults.4.restart=n3",
                "asks-replica | alice asked n2 at 1.100 s, but n1 answered | clients.alice.consistency={reads: eventual}",
                "redis-no-replica | no replica can be promoted | cluster.nodes=4"
            })
    void aMisleadingScenarioGetsANotice(String name, String notice, String remedy) {
        assertThat(run(name)).contains(notice);
        assertThat(run(name, "--set", remedy))
                .contains("Result:")
                .doesNotContain(notice, "stayed down");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "pause-every | faults.1.for=3s | pauses gc: { on: leader, retarget: true, pause: 3s, every: 10s }",
                "pause-every | random={crash: 1} | random faults need 'nemesis'",
                "redis-no-replica | cluster.settings={} | includes 3 watchers without data; expected nodes: 6"
            })
    void aRefusalLeadsToWhatWasMeant(String name, String change, String advice) {
        assertThat(run(name, "--set", change)).containsOnlyOnce(advice);
    }

    @Test
    void oneLateLineKeepsTheTimesAndCharts() {
        assertThat(Ran.of("check", CASES.resolve("one-late-line.edn").toString(), "--out", result())
                        .out())
                .contains("at 100.000 s")
                .doesNotContain("cannot be used", "excerpt");
        assertThat(Path.of(result(), "charts", "latency.png")).exists();
        assertThat(Path.of(result(), "charts", "staleness.png")).exists();
    }

    @Test
    void anIncompleteProofIsCalledAnExcerptUnlessAWeakerModelHasAWholeOne() throws IOException {
        Path small = CASES.resolve("short-proof.edn");
        assertThat(Ran.of("check", small.toString()).out())
                .contains("since each implies")
                .doesNotContain("excerpt");

        // Weaker models are judged unasked only in a short history.
        String earlier = """
                {:process 9, :type :invoke, :f :read, :value nil}
                {:process 9, :type :ok, :f :read, :value nil}
                """.repeat(25);
        Path longer =
                Files.writeString(folder.resolve("longer.edn"), earlier + Files.readString(small));
        assertThat(Ran.of("check", longer.toString(), "--level", "linearizable")
                        .out()
                        .split("\\R\\R"))
                .filteredOn(paragraph -> paragraph.contains("excerpt"))
                .singleElement()
                .asString()
                .startsWith("linearizability violated");
    }
}

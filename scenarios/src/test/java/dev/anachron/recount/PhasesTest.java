package dev.anachron.recount;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.comparison.ComparisonTable;
import dev.anachron.comparison.ResultTables;
import dev.anachron.comparison.Row;
import dev.anachron.engine.Simulation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each fault has its phase, and a variant without faults is a control, whichever part of the
 * scenario runs.
 */
class PhasesTest {
    private static final String CLUSTER = """
            name: e
            duration: 6s
            cluster: { protocol: raft, nodes: 3 }
            clients: [{ name: c, workload: register, rate: 20/s }]
            """;

    private static final String RIVALS = CLUSTER + """
            faults: [{ at: 1s, for: 1s, crash: leader }]
            variants:
              more: { faults: [{ at: 1s, for: 1s, crash: leader }, { at: 4s, for: 1s, pause: leader }] }
              calm: { faults: none }
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            faults: [{ at: 2s, for: 1s, pause: n1 }, { at: 4s, for: 1s, crash: n2 }] | before, pause, crash, after               | the same
            faults: [{ at: 2s, for: 1s, crash: n1 }, { at: 4s, for: 1s, crash: n2 }] | before, crash at 2 s, crash at 4 s, after | the same
            faults: [{ at: 2s, for: 2s, pause: n1 }, { at: 3s, for: 2s, crash: n2 }] | before, pause and crash, after            | the same
            faults: [{ at: 1s, for: 300ms, pause: n1 }, { at: 2s, for: 300ms, pause: n2 }, { at: 3s, for: 300ms, pause: n3 }, { at: 4s, for: 300ms, crash: n1 }] | before, during, after                     | the same
            faults: [{ at: 2s, crash: leader }]                                  | before, crash                             | the same
            faults: [{ at: 0s, for: 3s, loss: { share: 5% } }]                   | message loss, after                       | the same
            faults: [{ at: 0s, loss: { share: 5% } }]                            | all                                       | all
            faults: [{ at: 0s, loss: { share: 5% } }, { at: 2s, for: 1s, pause: n1 }] | before, pause, after                      | the same
            faults: [{ at: 2s, for: 2s, gc: { on: leader, every: 500ms, pause: 100ms } }] | before, garbage collection, after         | the same
            faults: [{ at: 2s, crash: [n1, n2] }, { at: 4s, restart: [n1, n2] }] | before, crash, after                      | all
            faults: [{ at: 2s, rolling-restart: { on: all, every: 1s, down: 500ms } }] | before, rolling restart, after            | all
            faults: [{ at: 2s, transfer: n2 }]                                   | before, after                             | all
            faults: [{ at: 2s, transfer: n2 }, { at: 4s, for: 1s, pause: n1 }]   | before, pause, after                      | all
            faults: [{ at: 2s, every: 1s, for: 3s, crash: leader }]              | before, during, after                     | all
            faults: [{ when: { event: commit, nth: 20 }, until: election, crash: leader }] | before, crash, after                      | all
            nemesis: { from: 2s, havoc: 3s, kinds: { partition: {} } }           | before, during, after                     | all
            """)
    void faultsDivideTheirRunAndItsControl(String faults, String phases, String ofControl)
            throws InvalidScenarioException {
        ComparisonTable table = table("variants: { hit: { " + faults + " } }");

        assertThat(phases(table, "hit")).isEqualTo(phases);
        assertThat(phases(table, "base")).isEqualTo(ofControl.replace("the same", phases));
    }

    @Test
    void variantsThatShareNoFaultAreCutByTheirOwn() throws InvalidScenarioException {
        ComparisonTable table = table("""
                variants:
                  down: { faults: [{ at: 2s, for: 1s, crash: leader }] }
                  asleep: { faults: [{ at: 1s, for: 2s, pause: leader }] }
                """);

        assertThat(Stream.of("down", "asleep", "base").map(name -> phases(table, name)))
                .containsExactly("before, crash, after", "before, pause, after", "all");
    }

    @Test
    void oneVariantOrOneShardHasTheRowsOfTheWhole() throws IOException {
        List<String> sweep = rows("--seeds", "1..1");
        assertThat(sweep).hasSize(9).noneMatch(row -> row.contains("pause"));

        for (String variant : List.of("more", "calm")) {
            assertThat(ran("run", folder.resolve(variant), "--variant", variant, "--no-report")
                            .out())
                    .containsSubsequence("Before the crash", "During the crash", "After the crash")
                    .doesNotContain("During the pause");
            assertThat(rows("--seeds", "1..1", "--variant", variant)).hasSize(3).isSubsetOf(sweep);
        }
        Path first = sweep("--seeds", "1..2", "--shard", "1/2");
        Path second = sweep("--seeds", "1..2", "--shard", "2/2");
        Ran.of("merge", first.toString(), second.toString(), "--out", folder + "/merged");
        assertThat(Files.readAllLines(folder.resolve("merged/table.csv")))
                .hasSize(10)
                .containsAll(rows("--seeds", "1..2"));
    }

    private List<String> rows(String... options) throws IOException {
        return Files.readAllLines(sweep(options).resolve("table.csv")).stream()
                .skip(1)
                .toList();
    }

    private Path sweep(String... options) throws IOException {
        Path out = Files.createTempDirectory(folder, "sweep");
        ran("sweep", out, options);
        return out;
    }

    private Ran ran(String command, Path out, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("e.yaml"), RIVALS);
        return Ran.of(Stream.concat(
                        Stream.of(command, file.toString(), "--out", out.toString()),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private static ComparisonTable table(String variants) throws InvalidScenarioException {
        Scenario scenario = ScenarioLoader.load(
                        new Source("e.yaml", CLUSTER + variants), Overrides.NONE)
                .scenario();
        return ResultTables.of(Runs.compose(
                        scenario,
                        Judgement.check(Runs.simulate(scenario, Simulation::run, Progress.NONE)),
                        new Runs.Maker("", "")))
                .requests();
    }

    private static String phases(ComparisonTable table, String variant) {
        return table.rows().stream()
                .filter(row -> row.setting().variant().equals(variant))
                .map(Row::phase)
                .map(phase -> phase.fault().isEmpty() ? phase.key() : phase.fault())
                .collect(Collectors.joining(", "));
    }
}

package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.library.Library;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.report.content.Report;
import dev.anachron.result.Rendering;
import dev.anachron.result.ResultFiles;
import dev.anachron.store.TraceStores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** It does not show in a result whether the events were kept in memory or in a file. */
@Tag("long")
class SpilledRunTest {
    private static final int ALL = Integer.MAX_VALUE;
    private static final int SOME = 1_000;

    /** The charts are in the page; as pictures they would be the same numbers, drawn again. */
    private static final Rendering PAGE = new Rendering(true, List.of(), false, false);

    @TempDir
    private Path folder;

    /** They have many more events than others, but of the same kinds. */
    private static final List<String> MORE_OF_THE_SAME =
            List.of("client-driven", "pbs", "pbs-replicas", "raft-election-timeouts");

    static List<String> scenarios() {
        return Sample.of(new Library()
                .names().stream()
                        .filter(name -> !MORE_OF_THE_SAME.contains(name))
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void everyEventComesBackFromTheFile(String scenario) throws Exception {
        Loaded loaded = ScenarioLoader.load(new Library().find(scenario), Overrides.NONE);
        try (TraceStores memory = new TraceStores(folder, ALL);
                TraceStores file = new TraceStores(folder, 0)) {
            List<Simulated> kept = simulate(loaded, memory);
            List<Simulated> spilled = simulate(loaded, file);
            for (int i = 0; i < kept.size(); i++) {
                assertThat(spilled.get(i).run().trace().text())
                        .as(kept.get(i).variant().name())
                        .isEqualTo(kept.get(i).run().trace().text());
            }
        }
        assertNothingIsLeft();
    }

    /** Each kind of store, and one with many events. */
    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        "async-failover, async",
        "chaos, correct",
        "dethroned-leader, local",
        "gc-pause-lock, no-fencing",
        "pbs-versions, n5-r1-w1",
        "roblox-2021, heartbeats-wait",
        "sharded-session, one-marker"
    })
    void everyFileHasTheSameBytes(String scenario, String variant) throws Exception {
        Loaded loaded = ScenarioLoader.load(
                new Library().find(scenario), new Overrides(List.of(), null, List.of(variant)));
        SortedMap<String, byte[]> kept = files(loaded, ALL);
        assertThat(kept).containsKey("report.html");
        for (int inMemory : new int[] {0, SOME}) {
            SortedMap<String, byte[]> spilled = files(loaded, inMemory);
            assertThat(spilled.keySet()).isEqualTo(kept.keySet());
            spilled.forEach((path, bytes) -> assertThat(bytes).as(path).isEqualTo(kept.get(path)));
        }
        assertNothingIsLeft();
    }

    private void assertNothingIsLeft() throws Exception {
        try (Stream<Path> left = Files.list(folder)) {
            assertThat(left).isEmpty();
        }
    }

    private static List<Simulated> simulate(Loaded loaded, TraceStores stores) throws Exception {
        return Runs.simulate(loaded.scenario(), Runs.Simulator.keeping(stores), Progress.NONE);
    }

    private SortedMap<String, byte[]> files(Loaded loaded, int inMemory) throws Exception {
        try (TraceStores stores = new TraceStores(folder, inMemory)) {
            List<Simulated> runs = simulate(loaded, stores);
            Report report = Runs.compose(
                    loaded.scenario(),
                    Runs.watched(Judgement.check(runs)),
                    new Runs.Maker("0", "run"));
            SortedMap<String, byte[]> files = new TreeMap<>();
            var written = ResultFiles.ofRuns(report, ResultWriter.texts(loaded));
            written.putAll(ResultFiles.ofPage(report, "", PAGE));
            for (var file : written.entrySet()) {
                files.put(file.getKey(), file.getValue().bytes());
            }
            return files;
        }
    }
}

package dev.anachron.cli.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.terminal.Terminal;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.protocol.Protocols;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.story.Stories;
import dev.anachron.result.Rendering;
import dev.anachron.result.ResultFiles;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.scenario.Scenario;
import dev.anachron.spi.Protocol;
import dev.anachron.store.TraceStores;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A story of every protocol is the same with the trace in memory, partly on disk, and on disk. */
@Tag("long")
class SameBytesWithAnyHeapTest {
    private static final Path SAMPLES = Path.of("src/test/resources/dev/anachron/audit");
    private static final Rendering PAGE = new Rendering(true, List.of(), false, false);
    private static final Map<String, String> STORIES = Map.ofEntries(
            Map.entry("cache", "stories/story-no-invalidate"),
            Map.entry("clocks", "coordination/one-counter"),
            Map.entry("generals", "coordination/three-generals"),
            Map.entry("gossip", "cases/crdt-item-lost"),
            Map.entry("lab-store", "copies/unsent-delete"),
            Map.entry("lock", "coordination/late-release"),
            Map.entry("multi-primary", "two-additions-at-once"),
            Map.entry("paxos", "consensus/paxos-own-value"),
            Map.entry("pbft", "consensus/pbft-no-certs"),
            Map.entry("primary-backup", "consensus/longest-log"),
            Map.entry("quorum", "cases/versions-used-twice"),
            Map.entry("raft", "consensus/raft-accept-stale-term"),
            Map.entry("transactions", "transactions/read-skew"),
            Map.entry("zab", "coordination/server-behind"));

    @TempDir
    private Path folder;

    static List<String> protocols() {
        return Protocols.ALL.stream().map(Protocol::name).toList();
    }

    @ParameterizedTest
    @MethodSource("protocols")
    void pageAndTerminalAreTheSame(String protocol) throws Exception {
        assertThat(STORIES).containsKey(protocol);
        String yaml = Files.readString(SAMPLES.resolve(STORIES.get(protocol) + ".yaml"));
        Scenario scenario = ScenarioLoader.load(new Source("story.yaml", yaml), Overrides.NONE)
                .scenario();
        try (TraceStores memory = new TraceStores(folder, Integer.MAX_VALUE)) {
            Report kept = report(scenario, memory);
            Judged first = kept.variants().get(0);
            assertThat(first.variant().setup().cluster().protocol().name()).isEqualTo(protocol);
            assertThat(first.findings()).anyMatch(new Stories(first)::hasStory);
            Map<String, String> expected = outputs(kept);
            assertThat(expected.keySet()).contains("report.html", "report.json");
            for (int room : new int[] {0, (int) first.run().trace().events().size() - 1}) {
                try (TraceStores disk = new TraceStores(folder, room)) {
                    Map<String, String> actual = outputs(report(scenario, disk));
                    assertThat(expected.keySet())
                            .filteredOn(
                                    name -> !Objects.equals(expected.get(name), actual.get(name)))
                            .as("outputs of %s that differ with room for %d events", protocol, room)
                            .isEmpty();
                }
            }
        }
    }

    static Report report(Scenario scenario, TraceStores stores) {
        return Runs.report(
                scenario,
                Runs.Simulator.keeping(stores),
                Progress.NONE,
                UnaryOperator.identity(),
                new Runs.Maker("0", "run"));
    }

    static Map<String, String> outputs(Report report) throws IOException {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        LongTranscript transcript = new LongTranscript(new Terminal(out, out, false), report);
        transcript.print();
        Map<String, String> outputs = new TreeMap<>(Map.of("terminal", text.toString()));
        for (var file : ResultFiles.ofPage(Runs.shown(report), "", PAGE).entrySet()) {
            outputs.put(file.getKey(), new String(file.getValue().bytes(), UTF_8));
        }
        return outputs;
    }
}

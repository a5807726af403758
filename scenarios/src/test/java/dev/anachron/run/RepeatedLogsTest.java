package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.result.TraceLine;
import dev.anachron.result.TraceLines;
import dev.anachron.run.replay.TraceDivergence;
import dev.anachron.spi.Fact;
import dev.anachron.store.TraceStores;
import dev.anachron.subject.Promise;
import dev.anachron.trace.TraceEvent.Noted;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that goes through its log again does not fill the trace with it. */
class RepeatedLogsTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"raft, 3", "paxos, 3", "zab, 3", "pbft, 4", "primary-backup, 3"})
    void aRestartNotesOnlyTheEndsOfWhatItRepeats(String protocol, int nodes) throws Exception {
        String yaml = """
                name: restarts
                duration: 1600ms
                cluster: { protocol: PROTOCOL, nodes: NODES }
                network: { latency: 1ms }
                clients: [{ name: c, workload: { register: { reads: 0% } }, rate: 150/s }]
                faults:
                  - { at: 1000ms, for: 20ms, crash: n3 }
                  - { at: 1150ms, for: 20ms, crash: n3 }
                  - { at: 1300ms, for: 20ms, crash: n3 }
                about: state-machine-safety
                """.replace("PROTOCOL", protocol).replace("NODES", "" + nodes);
        try (TraceStores file = new TraceStores(folder, 0)) {
            Judged judged = judged(yaml, file);
            List<Noted> applied = judged.run()
                    .trace()
                    .of(Noted.class)
                    .filter(noted ->
                            noted.node().name().equals("n3") && noted.fact() instanceof Fact.Apply)
                    .toList();
            long entries = applied.stream().map(Noted::fact).distinct().count();

            assertThat(applied.stream().mapToLong(Noted::omitted).sum()).isGreaterThan(entries);
            assertThat((long) applied.size()).isLessThan(entries + 3 * 64);
            assertThat(judged.verdicts())
                    .allSatisfy(
                            (promise, verdict) -> assertThat(verdict.status().text())
                                    .as(promise.key())
                                    .isNotEqualTo("invalid"));
            assertThat(judged.verdicts())
                    .hasEntrySatisfying(
                            Promise.STATE_MACHINE_SAFETY,
                            verdict -> assertThat(verdict.status().text()).isEqualTo("valid"));
        }
    }

    @Test
    void aStoredTraceWithEveryFactIsTheSameRun() throws Exception {
        String whole =
                "chosen 1; apply 1; chosen 2; apply 2; chosen 3; apply 3; chosen 4; apply 4; commit 4";
        String brief = "chosen 1; apply 1; chosen 3 (after 1 more, as before); chosen 4;"
                + " apply 4 (after 2 more, as before); commit 4";

        assertThat(TraceDivergence.of(lines(whole), lines(brief))).isEmpty();
        assertThat(TraceDivergence.of(lines(brief), lines(whole))).isEmpty();
        assertThat(TraceDivergence.of(lines(whole.replace("apply 3; ", "")), lines(brief)))
                .isPresent();
        assertThat(TraceDivergence.of(lines(whole.replace("apply 4", "apply 5")), lines(brief)))
                .isPresent();
    }

    private static TraceLines lines(String facts) {
        return new ArrayDeque<>(Stream.of(facts.split("; ", -1))
                .map(fact -> new TraceLine(0, "n1", "· " + fact))
                .toList())::poll;
    }

    private static Judged judged(String yaml, TraceStores stores) throws Exception {
        return Judgement.check(Runs.simulate(
                        ScenarioLoader.load(new Source("restarts", yaml), Overrides.NONE)
                                .scenario(),
                        Runs.Simulator.keeping(stores),
                        Progress.NONE))
                .get(0);
    }
}

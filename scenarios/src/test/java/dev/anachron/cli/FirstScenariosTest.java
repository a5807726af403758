package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.scenario.Scenario;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The two scenarios that the README begins with. {@code -Danachron.seeds=50} tries more seeds. */
@Tag("long")
class FirstScenariosTest {
    @TempDir
    Path folder;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("anachron.seeds", 2));
    }

    private String run(String scenario, long seed) {
        Ran ran = Ran.of(
                "run", scenario, "--seed", "" + seed, "--no-report", "--out", folder.toString());
        assertThat(ran.code()).as(ran.out()).isZero();
        assertThat(ran.out()).doesNotContain("left out  ", " +");
        return ran.out().replace('\n', ' ');
    }

    private static Run simulated(String scenario, String variant, long seed, String... sets)
            throws Exception {
        Scenario loaded = ScenarioLoader.load(
                        new Library().find(scenario),
                        new Overrides(List.of(sets), seed, List.of(variant)))
                .scenario();
        return Simulation.run(loaded.variants().get(0).setup(), seed);
    }

    private static List<Operation> operations(String scenario, String variant, long seed)
            throws Exception {
        return simulated(scenario, variant, seed).history().operations();
    }

    private static long number(Value value) {
        return value instanceof Value.Int whole ? whole.number() : 0;
    }

    /**
     * Each number is written once, so a read is stale if another was applied after its own and
     * before it began.
     */
    private static List<Operation> stale(Run run) {
        Map<Long, Long> appliedNanos = new LinkedHashMap<>();
        run.trace()
                .events()
                .of(TraceEvent.Noted.class)
                .filter(one -> one.fact() instanceof Fact.Apply)
                .forEach(one -> Pattern.compile("write x=(\\d+)")
                        .matcher(one.fact().text())
                        .results()
                        .forEach(found -> appliedNanos.putIfAbsent(
                                Long.parseLong(found.group(1)), one.atNanos())));
        List<Long> inLog = List.copyOf(appliedNanos.keySet());
        return run.history().operations().stream()
                .filter(read -> read.ok()
                        && read.isRead()
                        && inLog.stream()
                                .skip(inLog.indexOf(number(read.value())) + 1)
                                .map(appliedNanos::get)
                                .anyMatch(nanos -> nanos < read.invokedNanos()))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theAnswerOnTheDethronedLeaderIsTrue(long seed) throws Exception {
        List<Operation> stale = stale(simulated("dethroned-leader", "local", seed));
        NodeId server = stale.get(0).servedBy();
        assertThat(stale)
                .allMatch(one -> Objects.equals(one.servedBy(), server)
                        && one.client().owner().name().equals("c1"));
        assertThat(run("dethroned-leader", seed))
                .contains(server
                        + " did not know that it had been voted out, and told c1 an old value "
                        + stale.size() + " times");
        assertThat(stale(simulated("dethroned-leader", "read-index", seed))).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theAnswerOnMonotonicReadsIsTrue(long seed) throws Exception {
        assertThat(run("monotonic-reads", seed))
                .contains("Yes. c2 saw a new number at one replica");
        for (String variant : List.of("roaming", "sticky")) {
            List<Operation> reads = operations("monotonic-reads", variant, seed).stream()
                    .filter(one -> one.ok() && one.isRead())
                    .toList();
            boolean goesBack = reads.stream()
                    .anyMatch(first -> reads.stream()
                            .anyMatch(later -> first.precedes(later)
                                    && number(later.value()) < number(first.value())));
            assertThat(goesBack).isEqualTo(variant.equals("roaming"));
        }
    }

    @Test
    void aSkippedRequestLeavesNoGapInCountedValues() throws Exception {
        String writer = "clients.c2={ name: c2, rate: 500/s, arrivals: closed,"
                + " workload: { register: { keys: 1, reads: 0%, values: counted } } }";
        assertThat(simulated("dethroned-leader", "local", 7, writer).history().operations().stream()
                        .flatMap(one -> one.command() instanceof Command.Write write
                                ? Stream.of(number(write.value()))
                                : Stream.empty()))
                .startsWith(1L, 2L, 3L, 4L);
    }

    @Test
    void onlyTheOwnSeedCanRefuteSometimes(@TempDir Path other) throws Exception {
        String file = Files.writeString(
                        other.resolve("never.yaml"),
                        "{ duration: 1s, cluster: { protocol: raft, nodes: 1 }, clients: [{ name: c, workload: register }], expect: { linearizable: sometimes violated } }")
                .toString();
        assertThat(run(file, 2))
                .contains(
                        "0 of 1 expectations of the scenario met, 1 expected only with some seeds");
        String out = other.resolve("out").toString();
        assertThat(Ran.of(
                                "run",
                                folder.resolve("scenario.yaml").toString(),
                                "--no-report",
                                "--out",
                                out)
                        .code())
                .isZero();
        assertThat(Ran.of("run", file, "--seed", "1", "--no-report", "--out", out)
                        .code())
                .isOne();
        assertThat(Ran.of("sweep", file, "--seeds", "2..3", "--out", out + "2").code())
                .isOne();
    }
}

package dev.anachron.bench;

import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.search.explore.Bounds;
import dev.anachron.search.explore.Bounds.Order;
import dev.anachron.search.explore.Explored;
import dev.anachron.search.explore.Explorer;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * All that can happen to three Raft nodes with two timeouts and a crash. The score is states a
 * second.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@Fork(
        value = 3,
        jvmArgsAppend = {"-XX:+UseSerialGC", "-Xms2g", "-Xmx2g"})
public class ExploreBenchmark {
    private static final int STATES = 517_658;

    private final Bounds bounds =
            new Bounds(2, 1, Integer.MAX_VALUE, Integer.MAX_VALUE, Order.BREADTH);
    private String yaml = "";

    @Setup
    public void load() throws Exception {
        yaml = ScenarioLoader.load(new Library().find("small-election"), Overrides.NONE)
                .drawnYaml();
    }

    @Benchmark
    @OperationsPerInvocation(STATES)
    public Explored states() {
        Explored explored = Explorer.explore(yaml, 0, bounds, (states, open, depth) -> {});
        if (explored.states() != STATES) {
            throw new IllegalStateException("these are " + explored.states() + " states by now");
        }
        return explored;
    }
}

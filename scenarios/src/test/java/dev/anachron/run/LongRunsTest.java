package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.anachron.engine.Simulation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.scenario.Scenario;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The runs whose cost is most apt to grow faster than their duration. Each limit is about twice
 * today's allocation, which does not depend on the machine's speed. A scan for each operation takes
 * many times as much.
 */
@Tag("long")
class LongRunsTest {
    private static final Path SCENARIOS = Path.of("../sim-core/bench/durations");
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        quorum-counter | 16 |  55 |  450
        dotted-writers |  6 |  35 |   40
        vector-cart    | 16 | 140 | 2700
        gossip-cart    | 16 | 100 | 1050
        gossip-text    | 10 | 130 |  700
        """)
    void simulatingAndJudgingStayWithinTheirMegabytes(
            String name, int seconds, long simulating, long judging)
            throws IOException, InvalidScenarioException {
        Scenario scenario = ScenarioLoader.load(
                        new Source(name, Files.readString(SCENARIOS.resolve(name + ".yaml"))),
                        new Overrides(List.of("duration=" + seconds + "s"), null, List.of()))
                .scenario();
        long before = megabytes();
        List<Simulated> runs = Runs.simulate(
                scenario, (setup, seed) -> Simulation.of(setup, seed).run(), Progress.NONE);
        long simulated = megabytes();
        Runs.report(
                scenario, runs, Progress.NONE, UnaryOperator.identity(), new Runs.Maker("", ""));
        assertThat(megabytes() - simulated).as("judging").isBetween(1L, judging);
        assertThat(simulated - before).as("simulating").isBetween(1L, simulating);
    }

    private static long megabytes() {
        return THREADS.getCurrentThreadAllocatedBytes() / 1_000_000;
    }
}

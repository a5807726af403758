package dev.anachron.cli.bench;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.library.UnknownScenarioException;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Setup;

import java.util.List;

/**
 * A scenario for measurements that never changes.
 *
 * @param name a single word
 * @param what a short description
 * @param seed the seed, which with the set-up gives the same run everywhere
 */
public record Benchmark(String name, String what, Setup setup, long seed) {
    private static final int RAFT_NODES = 5;
    private static final int RAFT_CLIENTS = 16;

    /** All benchmarks, from the engine alone to the best-known scenario. */
    public static List<Benchmark> all() {
        return List.of(
                new Benchmark(
                        "ping-pong",
                        "five nodes with twenty messages under way, and nothing else",
                        Loads.pingPong(SimTime.seconds(5)),
                        1),
                new Benchmark(
                        "raft-load",
                        "five nodes and sixteen clients that write without a pause, no faults",
                        Loads.raft(RAFT_NODES, RAFT_CLIENTS, SimTime.seconds(2)),
                        1),
                shipped("dethroned-leader", "the catalogue's scenario, with its partition"));
    }

    /** The scenario as written, without its variants. */
    private static Benchmark shipped(String name, String what) {
        try {
            Scenario scenario = ScenarioLoader.load(new Library().find(name), SweepTiming.FULL_LOAD)
                    .scenario();
            return new Benchmark(
                    name, what, scenario.variants().getFirst().setup(), scenario.seed());
        } catch (UnknownScenarioException | InvalidScenarioException e) {
            throw new IllegalStateException("the catalogue has no good " + name, e);
        }
    }

    /** Runs the scenario and keeps no trace, as a sweep does. */
    Run run() {
        return Simulation.of(setup, seed).withoutTrace().run();
    }
}

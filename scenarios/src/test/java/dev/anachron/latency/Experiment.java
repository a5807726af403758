package dev.anachron.latency;

import dev.anachron.check.Dossier;
import dev.anachron.check.Measures;
import dev.anachron.engine.Run;
import dev.anachron.engine.SecondLook;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.scenario.Setup;
import dev.anachron.trace.TraceStore;

import java.util.List;
import java.util.stream.LongStream;

/**
 * A variant of a scenario beside these tests. It is measured without checkers, which saves time.
 */
record Experiment(Setup setup) {
    static final String FOLDER = "src/test/resources/dev/anachron/latency/";

    static Experiment of(String name, String variant, String... sets) throws Exception {
        return new Experiment(ScenarioLoader.load(
                        Source.read(FOLDER + name + ".yaml", "a scenario"),
                        new Overrides(List.of(sets), null, List.of(variant)))
                .scenario()
                .variants()
                .get(0)
                .setup());
    }

    static Experiment ofText(String yaml) throws Exception {
        return new Experiment(ScenarioLoader.load(new Source("test.yaml", yaml), Overrides.NONE)
                .scenario()
                .variants()
                .get(0)
                .setup());
    }

    /** The numbers of one run, by the names of measures. */
    record Numbers(Dossier dossier) {
        double of(String measure) {
            return Measures.named(measure).orElseThrow().measure(dossier);
        }
    }

    Numbers run(long seed) {
        Run run = SecondLook.probed(
                SecondLook.onDemand(TraceStore::inMemory, setup, seed, events -> {}), setup);
        return new Numbers(new Dossier(run.history(), run.trace()));
    }

    double measure(String measure) {
        return mean(measure, 1);
    }

    double mean(String measure, int seeds) {
        return LongStream.rangeClosed(1, seeds)
                .mapToDouble(seed -> run(seed).of(measure))
                .average()
                .orElseThrow();
    }
}

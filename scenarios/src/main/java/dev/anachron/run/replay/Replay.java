package dev.anachron.run.replay;

import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.StoredScenario;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.result.DamagedResultException;
import dev.anachron.result.StoredResult;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;

import java.util.ArrayList;
import java.util.List;

/** Repeats the runs of a result and compares the hashes of the traces. */
public final class Replay {
    private Replay() {}

    /** The hashes of a variant: the stored one and the new one. */
    public record Compared(String variant, String stored, String now) {
        public boolean same() {
            return stored.equals(now);
        }
    }

    /**
     * One comparison per variant of the result, in order.
     *
     * @param scenario as {@link #load} gives it
     */
    public static List<Compared> of(StoredResult result, Scenario scenario, Progress progress)
            throws DamagedResultException {
        List<Simulated> runs = Runs.simulate(scenario, Runs.Simulator.hashing(), progress);
        List<Compared> compared = new ArrayList<>();
        for (StoredResult.Variant variant : result.variants()) {
            compared.add(new Compared(
                    variant.name(), variant.traceHash(), hash(runs, variant.name(), result)));
        }
        return compared;
    }

    /** Loads the scenario of a result, with its seed and its variants in order. */
    public static Loaded load(StoredResult result)
            throws DamagedResultException, InvalidScenarioException {
        return load(
                result,
                result.variants().stream().map(StoredResult.Variant::name).toList());
    }

    /** Loads the scenario of a result with these variants only. */
    public static Loaded load(StoredResult result, List<String> variants)
            throws DamagedResultException, InvalidScenarioException {
        Source source = new Source(result.scenarioFile().toString(), result.scenarioText());
        Loaded loaded = ScenarioLoader.load(
                StoredScenario.of(source), new Overrides(List.of(), result.seed(), variants));
        return OwnProtocols.changeFor(loaded.scenario()) ? load(result, variants) : loaded;
    }

    private static String hash(List<Simulated> runs, String variant, StoredResult result)
            throws DamagedResultException {
        return runs.stream()
                .filter(simulated -> simulated.variant().name().equals(variant))
                .map(simulated -> simulated.run().trace().hash())
                .findFirst()
                .orElseThrow(() -> new DamagedResultException(
                        result.scenarioFile() + ": has no variant '" + variant + "'"));
    }
}

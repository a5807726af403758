package dev.anachron.run.replay;

import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.stored.StoredScenario;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.result.DamagedResultException;
import dev.anachron.result.StoredResult;

import java.util.List;

/** Loads the scenario that repeats the runs of a result. */
public final class Replay {
    private Replay() {}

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
}

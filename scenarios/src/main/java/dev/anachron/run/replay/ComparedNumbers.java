package dev.anachron.run.replay;

import dev.anachron.answer.Room;
import dev.anachron.answer.RunTable;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.result.DamagedResultException;
import dev.anachron.result.StoredResult;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.store.TraceStores;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the result table that {@code run} prints for runs that are compared, with one row per run.
 */
public final class ComparedNumbers {
    private ComparedNumbers() {}

    /** @param sides the runs by the names of their rows */
    static RunTable of(Scenario scenario, Map<String, Simulated> sides, Room room) {
        List<Simulated> named = sides.entrySet().stream()
                .map(side -> new Simulated(
                        named(side.getValue().variant(), side.getKey()),
                        side.getValue().run()))
                .toList();
        return RunTable.of(
                Runs.compose(scenario, Judgement.check(named), new Runs.Maker("", ""))
                        .among(named.stream().map(Simulated::variant).toList()),
                room);
    }

    /**
     * Repeats stored runs for their table. There is none if this program would not come to their
     * results.
     */
    public static Optional<RunTable> ofStored(Map<String, Comparison.Side> sides, Room room)
            throws IOException {
        try (TraceStores stores = TraceStores.temporary()) {
            List<Scenario> scenarios = new ArrayList<>();
            Map<String, Simulated> runs = new LinkedHashMap<>();
            for (Map.Entry<String, Comparison.Side> side : sides.entrySet()) {
                StoredResult.Variant stored = side.getValue().variant();
                Scenario scenario = Replay.load(side.getValue().result(), List.of(stored.name()))
                        .scenario();
                Simulated again = Runs.simulate(
                                scenario, Runs.Simulator.keeping(stores), Progress.NONE)
                        .getFirst();
                if (!again.run().trace().hash().equals(stored.traceHash())) {
                    return Optional.empty();
                }
                scenarios.add(scenario);
                runs.put(side.getKey(), again);
            }
            return Optional.of(of(scenarios.getFirst(), runs, room));
        } catch (DamagedResultException | InvalidScenarioException cannotRun) {
            // A result can be compared without its scenario, or without the code of its nodes.
            return Optional.empty();
        }
    }

    private static Variant named(Variant variant, String name) {
        return new Variant(
                name,
                variant.story(),
                variant.changes(),
                variant.setup(),
                variant.expectations(),
                variant.published(),
                variant.drawn(),
                variant.captions(),
                variant.values());
    }
}

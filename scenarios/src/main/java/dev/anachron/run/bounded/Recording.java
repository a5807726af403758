package dev.anachron.run.bounded;

import dev.anachron.engine.Run;
import dev.anachron.engine.SecondLook;
import dev.anachron.engine.Simulation;
import dev.anachron.observation.Observer;
import dev.anachron.scenario.Setup;
import dev.anachron.store.TraceStores;

import java.util.function.LongConsumer;

/** How much of a run is kept. */
@FunctionalInterface
public interface Recording {
    /** Simulates, and lets the overseer stop the run. */
    Run simulate(Setup setup, long seed, LongConsumer overseer);

    /** All events, until the stores are closed. */
    static Recording whole(TraceStores stores) {
        return (setup, seed, overseer) -> Simulation.of(setup, seed)
                .into(stores.store())
                .overseenBy(overseer)
                .run();
    }

    /** The events that most checkers read. The run is repeated if one reads others. */
    static Recording onDemand(TraceStores stores) {
        return (setup, seed, overseer) -> SecondLook.onDemand(stores::store, setup, seed, overseer);
    }

    /** As {@link #onDemand}, without a hash, and only until the observer has seen enough. */
    static Recording observed(Observer observer) {
        return (setup, seed, overseer) -> SecondLook.observed(setup, seed, overseer, observer);
    }
}

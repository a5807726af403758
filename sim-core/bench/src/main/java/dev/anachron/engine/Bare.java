package dev.anachron.engine;

import dev.anachron.scenario.Setup;
import dev.anachron.trace.Trace;

/**
 * Runs without a fingerprint, to measure what it costs. Only the engine's own package can do that.
 */
public final class Bare {
    private Bare() {}

    public static Run run(Setup setup, long seed) {
        return new Kernel(setup, seed, false, null).run(null, Trace::notKept);
    }
}

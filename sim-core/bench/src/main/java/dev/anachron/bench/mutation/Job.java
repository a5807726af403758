package dev.anachron.bench.mutation;

import java.io.Serializable;
import java.util.Map;

/**
 * A hunt for a worker.
 *
 * @param changed the code of mutated classes by their names; empty for a correct protocol
 * @param seconds processor time
 */
record Job(PlainScenario scenario, Map<String, byte[]> changed, double seconds)
        implements Serializable {}

package dev.anachron.bench.mutation;

import java.util.Map;
import org.pitest.mutationtest.engine.MutationDetails;

/**
 * One change of a protocol.
 *
 * @param id such as {@code raft.Class.method:negate:2}; it stays the same when other methods or
 *     {@code code.txt} change
 */
record Mutant(String id, Operator operator, MutationDetails details, PlainScenario scenario) {

    Job job(double seconds) {
        byte[] changed = operator.engine.getMutation(details.getId()).getBytes();
        return new Job(scenario, Map.of(details.getClassName().asJavaName(), changed), seconds);
    }

    /** The id, source line, description and settings. */
    String cells() {
        return String.join(
                "\t",
                id,
                details.getFilename() + ":" + details.getLineNumber(),
                details.getDescription().replaceAll("(\\w+/)+", ""),
                scenario.text());
    }
}

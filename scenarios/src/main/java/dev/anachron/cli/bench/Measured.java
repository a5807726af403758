package dev.anachron.cli.bench;

import dev.anachron.engine.Run;
import dev.anachron.history.Outcome;

/**
 * The speed of a benchmark. The run itself is the same everywhere; the speeds are not.
 *
 * @param run the run without its trace
 * @param eventsPerSecond events of the loop per second of processor time
 * @param plainQueues the same as a multiple of the speed of a {@link PlainQueue}, measured
 *     alternately
 */
public record Measured(Benchmark benchmark, Run run, double eventsPerSecond, double plainQueues) {
    /** Messages sent per second of processor time, including those of clients. */
    public double messagesPerSecond() {
        return perSecond(run.messages().sent());
    }

    /** Successful operations per second of processor time. */
    public double operationsPerSecond() {
        return perSecond(operations());
    }

    /** The number of successful operations in a run. */
    public long operations() {
        return run.history().count(Outcome.OK);
    }

    private double perSecond(long inOneRun) {
        return eventsPerSecond * inOneRun / run.events();
    }
}

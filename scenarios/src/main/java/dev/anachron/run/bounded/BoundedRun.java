package dev.anachron.run.bounded;

import dev.anachron.observation.SimulationException;
import dev.anachron.scenario.Setup;

import java.util.Objects;

/** One run of a search: it simulates a set-up within limits, and judges it. */
public record BoundedRun(Setup setup, long seed, RunLimits limits, Promises promises) {
    /** The number of events between two looks at the real time. */
    private static final long CLOCK_EVERY = 1 << 12;

    /** Errors of Anachron itself are thrown, so that they never count as a result. */
    public RunResult run(Recording recording) {
        long begunNanos = System.nanoTime();
        Assessment assessment;
        try {
            // Judging may repeat the simulation, within the same limits.
            assessment = promises.judge(
                    recording.simulate(setup, seed, events -> oversee(events, begunNanos)));
        } catch (LimitException e) {
            return new RunResult.OutOfBudget(e.limit, null);
        } catch (SimulationException | AssertionError | StackOverflowError e) {
            return new RunResult.Failed(
                    FailureSignature.abort(
                            Objects.requireNonNullElse(e.getMessage(), e.toString())),
                    null,
                    e);
        }
        FailureSignature symptom = assessment.symptom();
        if (symptom != null) {
            return new RunResult.Failed(symptom, assessment, null);
        }
        return assessment.isDecided()
                ? new RunResult.Passed(assessment)
                : new RunResult.OutOfBudget(null, assessment);
    }

    private void oversee(long events, long begunNanos) {
        if (events >= limits.events()) {
            throw new LimitException(RunLimits.Kind.EVENTS);
        }
        if (events % CLOCK_EVERY == 0 && System.nanoTime() - begunNanos > limits.realNanos()) {
            throw new LimitException(RunLimits.Kind.REAL_TIME);
        }
    }

    private static final class LimitException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final RunLimits.Kind limit;

        LimitException(RunLimits.Kind limit) {
            this.limit = limit;
        }
    }
}

package dev.anachron.run.bounded;

import dev.anachron.report.Judged;

import org.jspecify.annotations.Nullable;

/** How a {@link BoundedRun} ended. */
public sealed interface RunResult {
    /** Null if the simulation was given up or could not go on. */
    @Nullable
    Assessment assessment();

    /** Null unless the run failed. */
    default @Nullable FailureSignature symptom() {
        return null;
    }

    /** As {@link Assessment#judged}; null without an assessment. */
    default @Nullable Judged judged() {
        Assessment assessment = assessment();
        return assessment == null ? null : assessment.judged();
    }

    /** The run kept all promises. */
    record Passed(Assessment assessment) implements RunResult {}

    /**
     * Something went wrong.
     *
     * @param thrown why the simulation could not go on; null if there is an assessment
     */
    record Failed(
            FailureSignature symptom,
            @Nullable Assessment assessment,
            @Nullable Throwable thrown) implements RunResult {}

    /**
     * The run exceeded a limit, or a promise could not be decided.
     *
     * @param limit the limit that the run exceeded; null if there is an assessment
     */
    record OutOfBudget(
            RunLimits.@Nullable Kind limit, @Nullable Assessment assessment) implements RunResult {}
}

package dev.anachron.teach.course;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.observation.FaultReport;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Checks the implicit goal of every exercise: the cluster must serve its clients before the first
 * fault. Otherwise a cluster that does nothing would be a solution, since it breaks no promise.
 * During and after faults, it may refuse requests.
 */
final class ServiceGoal {

    private static final String MEANING =
            "A cluster that does not work gives no wrong answer, but that is no solution.";

    private ServiceGoal() {}

    /**
     * The goal, if the solution misses it and the exercise's own scenario does not.
     *
     * @param start runs that scenario, which is only needed in case of doubt
     */
    static Optional<Goal> missed(Run solution, Supplier<Run> start) {
        long firstFaultNanos = solution.faults().stream()
                .mapToLong(FaultReport::atNanos)
                .min()
                .orElse(SimTime.NEVER);
        List<String> failures = failures(solution, firstFaultNanos);
        if (!failures.isEmpty()) {
            failures.removeAll(failures(start.get(), firstFaultNanos));
        }
        return failures.stream().findFirst().map(failure -> new Goal(false, failure, MEANING));
    }

    private static List<String> failures(Run run, long firstFaultNanos) {
        Map<String, Boolean> served = new LinkedHashMap<>();
        for (Operation operation : run.history().operations()) {
            if (operation.invokedNanos() < firstFaultNanos) {
                served.merge(
                        (operation.isRead() ? "read" : "write") + " of "
                                + operation.client().owner(),
                        operation.ok(),
                        (before, now) -> before || now);
            }
        }
        List<String> failures = new ArrayList<>();
        served.forEach((requests, ok) -> {
            if (!ok) {
                failures.add("No " + requests + " succeeds"
                        + (firstFaultNanos == SimTime.NEVER ? "" : " before the first fault"));
            }
        });
        if (run.history().count(Outcome.OK) == 0) {
            failures.add("No operation succeeds");
        }
        run.faults()
                .forEach(fault -> fault.nobody()
                        .forEach(role -> failures.add("A fault finds no " + role + " to strike")));
        return failures;
    }
}

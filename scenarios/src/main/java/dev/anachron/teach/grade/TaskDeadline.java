package dev.anachron.teach.grade;

import dev.anachron.base.SimTime;
import dev.anachron.check.requests.ClientDeadline;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Setup;

import java.util.List;

/** Keeps the points of released labs, whose bounds on availability assume that a few retries after a loss or a short fault are no outage. */
final class TaskDeadline {
    private static final long DEADLINE_NANOS = SimTime.millis(500);

    private TaskDeadline() {}

    /** The setting that gives such a task its deadline; none for other tasks. */
    static List<String> sets(Scenario task) {
        return task.variants().stream().allMatch(TaskDeadline::needsDeadline)
                ? List.of("measure.deadline=" + DEADLINE_NANOS + "ns")
                : List.of();
    }

    /** A longer deadline would hide the short outages that {@code unavailable-for} may forbid. */
    private static boolean needsDeadline(Scenario.Variant variant) {
        Setup setup = variant.setup();
        return setup.measuring().deadlineNanos() == 0
                && variant.expects("availability")
                && ClientDeadline.defaultNanos(
                                setup.network().topology().roundTripNanos(link -> true))
                        < DEADLINE_NANOS
                && variant.expectations().stream()
                        .noneMatch(one -> one.subject().equals("unavailable-for")
                                || StudentsPart.limitsAnswers(one));
    }
}

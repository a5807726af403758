package dev.anachron.check.requests;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.requests.Quantiles.Sample;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.List;

/** How long clients waited for single requests, with or without an answer. */
public final class RequestWaits {
    private static final Dossier.Retained<Long> OVERDUE_NANOS = RequestWaits::overdueNanos;

    private RequestWaits() {}

    /** How long the client waited for an operation, at most until the end of the run. */
    public static long waitNanos(Operation operation, long endNanos) {
        return (operation.returnedNanos() == SimTime.NEVER ? endNanos : operation.returnedNanos())
                - operation.invokedNanos();
    }

    /** The latency of an operation, or the time that it waited in vain. */
    static Sample sample(Operation operation, Dossier run) {
        return operation.ok()
                ? Sample.of(operation.latencyNanos())
                : new Sample(waitNanos(operation, run.endNanos()), true);
    }

    /** Whether an operation was under way when the run ended, and not overdue. */
    static boolean isPending(Operation operation, Dossier run) {
        return operation.returnedNanos() == SimTime.NEVER
                && waitNanos(operation, run.endNanos()) <= run.answer(OVERDUE_NANOS);
    }

    /**
     * An open operation is overdue if it has waited longer than all others, or for a second and
     * longer than 99 % of them.
     */
    private static long overdueNanos(Dossier run) {
        List<Sample> ended = new ArrayList<>();
        long longestNanos = 0;
        for (Operation request : run.history().operations()) {
            if (request.returnedNanos() != SimTime.NEVER) {
                ended.add(Sample.of(request.latencyNanos()));
                longestNanos = Math.max(longestNanos, request.latencyNanos());
            }
        }
        return longestNanos <= SimTime.SECOND
                ? longestNanos
                : Math.max(SimTime.SECOND, new Quantiles(ended).p99().nanos());
    }
}

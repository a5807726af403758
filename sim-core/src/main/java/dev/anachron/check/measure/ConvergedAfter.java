package dev.anachron.check.measure;

import dev.anachron.base.SimTime;
import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.Violation;
import dev.anachron.history.Operation;
import dev.anachron.subject.Family;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;

/**
 * The time from the last start or end of a fault until the cluster works again for good: it has a
 * leader, if it needs one, and every operation called later succeeds. Operations that are still
 * open at the end of the run do not count as failed. Infinite if this never happened.
 */
public final class ConvergedAfter extends AbstractMeasure {
    public ConvergedAfter() {
        super(
                "converged-after",
                "ms",
                Family.RECOVERY,
                MeasureWording.amount("time to recover"),
                "How long after the last fault with an effect struck or healed until from then on there was a leader"
                        + " and every operation that was called succeeded, in milliseconds; infinite when"
                        + " that never came.");
    }

    @Override
    public double measure(Dossier run) {
        long calmNanos = run.trace().lastEffectiveFaultNanos().orElse(SimTime.NEVER);
        List<Operation> operations = run.history().operations();
        if (operations.isEmpty() || operations.getLast().invokedNanos() < calmNanos) {
            return Double.NaN;
        }
        long workingNanos = run.parts().stream()
                .mapToLong(ConvergedAfter::ledSinceNanos)
                .reduce(calmNanos, Math::max);
        for (Operation operation : operations) {
            if (operation.invokedNanos() >= calmNanos
                    && !operation.ok()
                    && operation.returnedNanos() != SimTime.NEVER) {
                workingNanos = Math.max(workingNanos, operation.returnedNanos());
            }
        }
        long answeredNanos = SimTime.NEVER;
        for (Operation operation : operations) {
            if (operation.invokedNanos() >= calmNanos
                    && operation.ok()
                    && operation.returnedNanos() >= workingNanos) {
                answeredNanos = Math.min(answeredNanos, operation.returnedNanos());
            }
        }
        return answeredNanos == SimTime.NEVER
                ? Double.POSITIVE_INFINITY
                : SimTime.toMillis(answeredNanos - calmNanos);
    }

    /**
     * The time since when a shard has had a leader without interruption; never if it has none at
     * the end, and 0 if it never had one.
     */
    private static long ledSinceNanos(Dossier part) {
        List<Span<Noted>> times = part.timeline().timesWithLeader();
        if (times.isEmpty()) {
            return 0;
        }
        Span<Noted> last = times.getLast();
        return last.ended() == null ? last.fromNanos() : SimTime.NEVER;
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return Waits.longestOutage(run);
    }

    @Override
    public boolean countsFailures() {
        return true;
    }
}

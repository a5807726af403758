package dev.anachron.check.measure;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Statement;
import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;

/** The one time that decides whether a request of a client counts against availability. */
public final class Deadline extends AbstractMeasure {
    /** Leaves room for one retry after the default 100 ms. */
    public static final long LEAST_NANOS = SimTime.millis(150);

    /** A client with the default time-out gives up after this long. */
    private static final long MOST_NANOS = SimTime.SECOND;

    /** A distant store is slow, but not unavailable. */
    private static final int ROUND_TRIPS = 6;

    public Deadline() {
        super(
                "deadline",
                "The longest deadline of a client: a request that waits this long counts as an outage.");
    }

    @Override
    public String unit() {
        return "ms";
    }

    @Override
    public double measure(Dossier run) {
        return run.byClient().keySet().stream()
                .mapToDouble(one -> SimTime.toMillis(nanos(one, run)))
                .max()
                .orElse(Double.NaN);
    }

    public static long nanos(NodeId client, Dossier run) {
        long given = run.load().measuring().deadlineNanos();
        return given > 0 ? given : defaultNanos(run.load().client(client).roundTripNanos());
    }

    public static long defaultNanos(long roundTripNanos) {
        return Math.max(
                LEAST_NANOS,
                Math.min(MOST_NANOS, ROUND_TRIPS * Math.min(MOST_NANOS, roundTripNanos)));
    }

    /** Whether it failed, or waited for the deadline beside the pauses that a transaction asks for. */
    static boolean isMissed(Operation operation, long deadlineNanos, long endNanos) {
        if (!operation.ok() && operation.returnedNanos() != SimTime.NEVER) {
            return true;
        }
        long nanos =
                operation.ok() ? operation.latencyNanos() : endNanos - operation.invokedNanos();
        if (operation.command() instanceof Command.Transaction transaction) {
            for (Statement statement : transaction.statements()) {
                nanos -= statement instanceof Statement.Wait wait ? wait.nanos() : 0;
            }
        }
        return nanos >= deadlineNanos;
    }
}

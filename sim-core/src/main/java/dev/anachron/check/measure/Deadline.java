package dev.anachron.check.measure;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Statement;
import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;

/** The one time that decides whether a request counts against availability. */
public final class Deadline {
    /** Leaves room for one retry after the default 100 ms. */
    private static final long LEAST_NANOS = SimTime.millis(150);

    /** A client with the default time-out gives up after this long. */
    private static final long MOST_NANOS = SimTime.SECOND;

    /** A distant store is slow, but not unavailable. */
    private static final int ROUND_TRIPS = 6;

    private Deadline() {}

    public static long nanos(Dossier run) {
        long given = run.load().measuring().deadlineNanos();
        long farNanos = ROUND_TRIPS * Math.min(MOST_NANOS, run.load().roundTripNanos());
        return given > 0 ? given : Math.max(LEAST_NANOS, Math.min(MOST_NANOS, farNanos));
    }

    /** Whether it failed, or waited for the deadline beside the pauses that a transaction asks for. */
    public static boolean isMissed(Operation operation, Dossier run) {
        if (!operation.ok() && operation.returnedNanos() != SimTime.NEVER) {
            return true;
        }
        long nanos = operation.ok()
                ? operation.latencyNanos()
                : run.endNanos() - operation.invokedNanos();
        if (operation.command() instanceof Command.Transaction transaction) {
            for (Statement statement : transaction.statements()) {
                nanos -= statement instanceof Statement.Wait wait ? wait.nanos() : 0;
            }
        }
        return nanos >= nanos(run)
                && (nanos >= Outages.NOTABLE_NANOS || isGiven(run) || metTrouble(operation, run));
    }

    public static boolean isGiven(Dossier run) {
        return run.load().measuring().deadlineNanos() > 0;
    }

    /** Only the scenario can say that a healthy store is too slow, for example on links that always lose messages. */
    private static boolean metTrouble(Operation operation, Dossier run) {
        Phases phases = Phases.of(run);
        int at = phases.at(operation.invokedNanos());
        return run.clientsOnly()
                || !phases.get(at).troubles().isEmpty()
                || at != phases.at(operation.returnedNanos());
    }
}

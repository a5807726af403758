package dev.anachron.check.measure;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.history.Operation;

/** The ends of runs and operations. */
final class Ends {
    private static final Question<Long> END = Ends::last;

    private Ends() {}

    /** The end of the run: the last moment in its history and trace. */
    static long ofRun(Dossier run) {
        return run.answer(END);
    }

    private static long last(Dossier run) {
        long last = 0;
        for (Operation operation : run.history().operations()) {
            last = Math.max(last, operation.invokedNanos());
            if (operation.returnedNanos() != SimTime.NEVER) {
                last = Math.max(last, operation.returnedNanos());
            }
        }
        return Math.max(last, run.trace().endNanos());
    }

    /**
     * The time at which the client of an operation stopped waiting; at the latest the end of the
     * run.
     */
    static long of(Operation operation, long runNanos) {
        return Math.min(operation.returnedNanos(), runNanos);
    }
}

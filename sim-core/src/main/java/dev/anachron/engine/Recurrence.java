package dev.anachron.engine;

import dev.anachron.base.SimTime;
import dev.anachron.scenario.Setup.PlannedFault;

/** A fault that heals and strikes again at regular intervals, until its time is over. */
final class Recurrence {
    private final Kernel kernel;
    private final PlannedFault planned;
    private FaultWorld current;
    private int strikes = 1;

    /**
     * Plans the strikes after the first.
     *
     * @param first the first strike, which has happened or will
     */
    Recurrence(Kernel kernel, PlannedFault planned, FaultWorld first) {
        this.kernel = kernel;
        this.planned = planned;
        this.current = first;
        scheduleAfter(planned.atNanos());
    }

    private void scheduleAfter(long strikeNanos) {
        long nextNanos = SimTime.plus(strikeNanos, planned.everyNanos());
        if (nextNanos < SimTime.plus(planned.atNanos(), planned.forNanos())) {
            kernel.loop().at(nextNanos, "a fault strikes again", this::strikeAgain);
        }
    }

    private void strikeAgain() {
        current.heal();
        strikes++;
        current = kernel.again(current, strikes);
        current.strike(planned.fault());
        scheduleAfter(kernel.loop().nowNanos());
    }

    /** Ends the latest strike. */
    void heal() {
        current.heal();
    }
}

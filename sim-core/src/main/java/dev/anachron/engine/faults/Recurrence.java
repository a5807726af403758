package dev.anachron.engine.faults;

import dev.anachron.base.SimTime;
import dev.anachron.scenario.Setup.PlannedFault;

/** A fault that heals and strikes again at regular intervals, until its time is over. */
final class Recurrence {
    private final FaultSchedule schedule;
    private final PlannedFault planned;
    private FaultWorld current;
    private int strikes = 1;

    /**
     * Plans the strikes after the first.
     *
     * @param first the first strike, which has happened or will
     */
    Recurrence(FaultSchedule schedule, PlannedFault planned, FaultWorld first) {
        this.schedule = schedule;
        this.planned = planned;
        this.current = first;
        scheduleAfter(planned.atNanos());
    }

    private void scheduleAfter(long strikeNanos) {
        long nextNanos = SimTime.plus(strikeNanos, planned.everyNanos());
        if (nextNanos < SimTime.plus(planned.atNanos(), planned.forNanos())) {
            schedule.loop.at(nextNanos, "a fault strikes again", this::strikeAgain);
        }
    }

    private void strikeAgain() {
        current.heal();
        strikes++;
        current = schedule.again(current, strikes);
        current.strike(planned.fault());
        scheduleAfter(schedule.loop.nowNanos());
    }

    /** Ends the latest strike. */
    void heal() {
        current.heal();
    }
}

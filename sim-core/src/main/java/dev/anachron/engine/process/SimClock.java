package dev.anachron.engine.process;

import dev.anachron.base.ClockLine;
import dev.anachron.base.SimTime;
import dev.anachron.engine.loop.EventLoop;
import dev.anachron.engine.recording.FaultCounters;
import dev.anachron.scenario.Setup.ClockError;
import dev.anachron.spi.LocalClock;

import java.util.ArrayList;
import java.util.List;

/**
 * The monotonic and the wall clock of one process, which may show the wrong time and run at the
 * wrong speed. It also counts, as effects of a fault, each reading and timer that would be
 * different without that fault.
 */
public final class SimClock implements LocalClock {
    /** Smaller differences come from rounding when a clock changes its speed. */
    private static final long NOTICEABLE_NANOS = SimTime.MICRO;

    private final EventLoop loop;
    private final ClockError builtInError;
    private ClockLine monotonic;
    private ClockLine wall;
    /** The time that its clocks would show without faults. */
    private final ClockLine untouched;

    private final FaultCounters faultCounters;
    /** The last fault that changed a clock. */
    private int setBy = FaultCounters.NOBODY;

    /** The last fault that changed the speed. */
    private int pacedBy = FaultCounters.NOBODY;
    /** The speeds of all faults that are not over; the latest one counts. */
    private final List<Pace> paces = new ArrayList<>();

    private record Pace(int by, long driftPpb) {}

    public boolean wallWasRead;

    public SimClock(ClockError builtInError, EventLoop loop, FaultCounters faultCounters) {
        this.faultCounters = faultCounters;
        this.loop = loop;
        this.builtInError = builtInError;
        this.untouched = new ClockLine(0, builtInError.offsetNanos(), builtInError.driftPpb());
        this.monotonic = untouched;
        this.wall = untouched;
    }

    // Readings

    @Override
    public long nowNanos() {
        return read(monotonic);
    }

    @Override
    public long wallNanos() {
        wallWasRead = true;
        return read(wall);
    }

    @Override
    public Interval interval() {
        long shown = wallNanos();
        Interval interval = around(shown);
        long now = loop.nowNanos();
        if (setBy != FaultCounters.NOBODY
                && !interval.contains(now)
                && around(untouched.at(now)).contains(now)) {
            faultCounters.count(setBy, "intervalsWrong");
        }
        return interval;
    }

    private Interval around(long shown) {
        long earliest = new ClockLine(0, shown, 0)
                .jumping(0, -builtInError.uncertaintyNanos())
                .at(0);
        return new Interval(earliest, SimTime.plus(shown, builtInError.uncertaintyNanos()));
    }

    private long read(ClockLine line) {
        long now = loop.nowNanos();
        if (setBy != FaultCounters.NOBODY) {
            charge(setBy, line.errorAt(now), untouched.errorAt(now));
        }
        return line.at(now);
    }

    /**
     * Counts a changed reading as an effect of the fault, even if the fault made it more accurate.
     */
    private void charge(int by, long error, long ownError) {
        long added = Math.abs(SimTime.plus(error, -ownError));
        if (added < NOTICEABLE_NANOS) {
            return;
        }
        if (Math.abs(error) < Math.abs(ownError)) {
            faultCounters.count(by, "clockReadsCorrected");
        } else {
            faultCounters.count(by, "clockReadsOff");
            faultCounters.atLeast(by, "clockOffMicros", added / SimTime.MICRO);
        }
    }

    // Timers

    /** The monotonic clock, when the engine reads it and not the node. */
    public long monotonicNanos() {
        return monotonic.at(loop.nowNanos());
    }

    /**
     * The first true instant, not before now, at which the monotonic clock shows
     * {@code localNanos}; never for a stopped clock, or if it takes centuries.
     */
    long trueAt(long localNanos) {
        return monotonic.whenShows(localNanos, loop.nowNanos());
    }

    /**
     * The instant for the same reading if the clock ran at its own speed from now on.
     *
     * @param trueNanos the instant at the clock's current speed
     */
    long trueAtOwnPace(long localNanos, long trueNanos) {
        return pacedBy == FaultCounters.NOBODY
                ? trueNanos
                : monotonic
                        .drifting(loop.nowNanos(), builtInError.driftPpb())
                        .whenShows(localNanos, loop.nowNanos());
    }

    /** Counts an effect for a timer that fired at another instant than without the fault. */
    void rang(long dueNanos, long properlyDueNanos) {
        if (pacedBy != FaultCounters.NOBODY
                && Math.abs(dueNanos - properlyDueNanos) >= NOTICEABLE_NANOS) {
            faultCounters.count(
                    pacedBy, dueNanos > properlyDueNanos ? "timersLate" : "timersEarly");
        }
    }

    /**
     * Counts an effect for a timer that has not fired by the end of the run, although it would have
     * without the fault.
     */
    void rangNot(long dueNanos, long properlyDueNanos) {
        long now = loop.nowNanos();
        if (properlyDueNanos <= now && dueNanos > now) {
            rang(dueNanos, properlyDueNanos);
        }
    }

    // Changes

    ClockError own() {
        return builtInError;
    }

    public ClockLine monotonic() {
        return monotonic;
    }

    public ClockLine wall() {
        return wall;
    }

    public void setWall(ClockLine line, int by) {
        wall = line;
        setBy = by;
    }

    /** Changes the speed of both clocks. Their readings continue without a jump. */
    public void pace(long driftPpb, int by) {
        paces.add(new Pace(by, driftPpb));
        setPace(driftPpb, by);
    }

    /**
     * Ends the effect of a fault on the speed: both clocks run at their own speed, or at that of
     * another fault.
     */
    public void paceNoMore(int by) {
        paces.removeIf(pace -> pace.by() == by);
        if (paces.isEmpty()) {
            setPace(builtInError.driftPpb(), by);
        } else {
            Pace latest = paces.getLast();
            setPace(latest.driftPpb(), latest.by());
        }
    }

    private void setPace(long driftPpb, int by) {
        long now = loop.nowNanos();
        monotonic = monotonic.drifting(now, driftPpb);
        wall = wall.drifting(now, driftPpb);
        setBy = by;
        pacedBy = by;
    }
}

package dev.anachron.engine.faults;

import dev.anachron.base.ClockLine;
import dev.anachron.base.SimTime;
import dev.anachron.engine.loop.EventLoop;
import dev.anachron.engine.process.SimProcess;
import dev.anachron.fault.ClockControl;

/** A fault's access to the clocks of one process. All changes are in the trace. */
record FaultyClock(FaultWorld fault, SimProcess process, EventLoop loop) implements ClockControl {
    @Override
    public void drift(long driftPpb) {
        process.clock.pace(driftPpb, fault.index());
        process.clockChanged();
    }

    @Override
    public void freeze() {
        drift(ClockLine.STOPPED);
    }

    @Override
    public void runAsBefore() {
        process.clock.paceNoMore(fault.index());
        process.clockChanged();
    }

    @Override
    public void jump(long nanos) {
        setWall(process.clock.wall().jumping(loop.nowNanos(), nanos));
    }

    @Override
    public void step() {
        setWall(correctLine());
    }

    @Override
    public void slew(long ppb) {
        long now = loop.nowNanos();
        long error = process.clock.wall().errorAt(now);
        if (error == 0) {
            return;
        }
        long driftPpb = process.clock.monotonic().driftPpb() - Long.signum(error) * ppb;
        ClockLine slewing = process.clock.wall().drifting(now, driftPpb);
        setWall(slewing);
        boolean errorShrinks = Long.signum(driftPpb) == -Long.signum(error);
        if (errorShrinks) {
            long length = timeFor(Math.abs(error), Math.abs(driftPpb));
            fault.later(length, () -> {
                if (process.clock.wall().equals(slewing)) {
                    setWall(correctLine());
                }
            });
        }
    }

    /** A correct clock from now on, at the speed of the monotonic clock. */
    private ClockLine correctLine() {
        long now = loop.nowNanos();
        return new ClockLine(now, now, process.clock.monotonic().driftPpb());
    }

    /** The time needed to correct an error of this size, rounded up. */
    private static long timeFor(long nanos, long ppb) {
        long seconds = nanos / ppb;
        if (seconds > SimTime.LAST / SimTime.SECOND) {
            return SimTime.NEVER;
        }
        long rest = (nanos % ppb * SimTime.SECOND + ppb - 1) / ppb;
        return SimTime.plus(seconds * SimTime.SECOND, rest);
    }

    private void setWall(ClockLine line) {
        process.clock.setWall(line, fault.index());
        process.clockChanged();
    }
}

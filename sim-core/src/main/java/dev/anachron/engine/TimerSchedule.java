package dev.anachron.engine;

import dev.anachron.base.SimTime;
import dev.anachron.spi.Timer;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Puts the timers of one process into the event queue, by the process's own clock. */
final class TimerSchedule {
    private final SimProcess process;
    private final Timers timers;
    private final SimClock clock;
    private final EventLoop loop;
    private final Recorder recorder;
    private long questions;

    /** The event of a timer. */
    private final Event alarm = new Event() {
        @Override
        void happen(@Nullable Object what, long word) {
            process.ring((Timers.Entry) Objects.requireNonNull(what), word);
        }

        @Override
        String text(@Nullable Object what, long word) {
            Timer timer = ((Timers.Entry) Objects.requireNonNull(what)).timer;
            return "the timer " + timer.text() + " of " + process.id;
        }
    };

    TimerSchedule(SimProcess process, Timers timers, Kernel kernel) {
        this.process = process;
        this.timers = timers;
        this.clock = process.clock;
        this.loop = kernel.loop();
        this.recorder = kernel.recorder();
    }

    /** Sets a timer for an instant of this process's own clock. */
    void arm(Timer timer, long localDueNanos) {
        Timers.Entry entry = timers.arm(timer, localDueNanos, clock.trueAt(localDueNanos));
        entry.cause = recorder.cause();
        entry.localSetNanos = clock.monotonicNanos();
        entry.properlyDueNanos = clock.trueAtOwnPace(localDueNanos, entry.dueNanos);
        ask(entry);
    }

    void setOrCancel(Timer timer, long delayNanos) {
        if (delayNanos != Effects.CANCEL) {
            long local = clock.monotonicNanos();
            if (local == SimTime.NEVER) {
                throw new SimulationException(
                        loop.nowNanos(),
                        process.id + " sets its timer " + timer.text()
                                + " by a clock that shows more than"
                                + " the 292 years that virtual time can count");
            }
            arm(timer, SimTime.plus(local, delayNanos));
            recorder.timerSet(process, timer, delayNanos);
            return;
        }
        Timers.Entry entry = timers.find(timer);
        if (entry != null && entry.armed) {
            timers.disarm(entry);
        }
    }

    /** Lets the queue ask after the timer when it is due, unless it will ask before. */
    void ask(Timers.Entry entry) {
        if (entry.dueNanos < entry.askedAtNanos) {
            entry.askedAtNanos = entry.dueNanos;
            entry.question = ++questions;
            loop.at(entry.dueNanos, alarm, entry, entry.question);
        }
    }

    /** The timer of that name that is due first is due now; returns whether there is one. */
    boolean timeout(String name) {
        Timers.Entry first = timers.armed().stream()
                .filter(timer -> !timer.waiting)
                .filter(timer ->
                        (timer.timer.text() + " ").startsWith(name + (name.isEmpty() ? "" : " ")))
                .min(Comparator.comparingLong(timer -> timer.dueNanos))
                .orElse(null);
        if (first == null) {
            return false;
        }
        first.localDueNanos = clock.monotonicNanos();
        first.dueNanos = loop.nowNanos();
        first.properlyDueNanos = first.dueNanos;
        ask(first);
        return true;
    }

    /** The run is over: timers that a slow or frozen clock has kept from ringing are late. */
    void countTimersPending() {
        for (Timers.Entry timer : timers.armed()) {
            if (!timer.waiting) {
                clock.rangNot(timer.dueNanos, timer.properlyDueNanos);
            }
        }
    }

    void clockChanged() {
        for (Timers.Entry timer : timers.armed()) {
            if (!timer.waiting) {
                timer.dueNanos = clock.trueAt(timer.localDueNanos);
                ask(timer);
            }
        }
    }
}

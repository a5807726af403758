package dev.anachron.engine.process;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.engine.loop.Alarm;
import dev.anachron.engine.loop.EventLoop;

/**
 * Simulated work that takes time, and calls {@code done} at its end. It makes no progress while its
 * process is paused or its disk has stalled.
 */
final class Job extends Alarm {
    private final NodeId process;
    private final EventLoop loop;
    private final Runnable done;
    private boolean busy;
    private boolean paused;
    private boolean stalled;
    private long remainingNanos;

    Job(NodeId process, EventLoop loop, Runnable done) {
        super(loop);
        this.process = process;
        this.loop = loop;
        this.done = done;
    }

    boolean isBusy() {
        return busy;
    }

    void begin(long nanos, boolean stalls) {
        busy = true;
        stalled = stalls;
        remainingNanos = nanos;
        goOn();
    }

    void abort() {
        busy = false;
        paused = false;
        stalled = false;
        cancel();
    }

    void pause() {
        paused = true;
        if (!stalled) {
            remainingNanos = atNanos() - loop.nowNanos();
        }
        cancel();
    }

    void resume() {
        paused = false;
        goOn();
    }

    void stallEnded() {
        if (stalled) {
            stalled = false;
            goOn();
        }
    }

    private void goOn() {
        if (busy && !paused && !stalled) {
            set(SimTime.plus(loop.nowNanos(), remainingNanos));
        }
    }

    @Override
    protected void ring() {
        busy = false;
        done.run();
    }

    @Override
    public String text() {
        return "the end of a handler's work on " + process;
    }
}

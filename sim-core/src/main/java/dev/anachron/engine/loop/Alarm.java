package dev.anachron.engine.loop;

import dev.anachron.base.SimTime;

/**
 * An event that can be moved or cancelled. Its earlier places in the queue remain, and are ignored.
 */
public abstract class Alarm extends Event {
    private final EventLoop loop;
    private long atNanos = SimTime.NEVER;
    private long sequence = EventLoop.NOT_SCHEDULED;

    protected Alarm(EventLoop loop) {
        this.loop = loop;
    }

    protected abstract void ring();

    /** Never, unless it is set. */
    public final long atNanos() {
        return atNanos;
    }

    public final void set(long nanos) {
        atNanos = nanos;
        sequence = loop.at(nanos, this);
    }

    public final void cancel() {
        atNanos = SimTime.NEVER;
        sequence = EventLoop.NOT_SCHEDULED;
    }

    @Override
    public final void happen() {
        if (loop.sequence() == sequence) {
            cancel();
            ring();
        }
    }
}

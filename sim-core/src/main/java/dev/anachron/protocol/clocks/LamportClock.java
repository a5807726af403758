package dev.anachron.protocol.clocks;

import dev.anachron.base.LogicalTime;

import java.util.List;

/** One number (Lamport, 1978). */
final class LamportClock implements LogicalClock {
    private long count;

    @Override
    public LogicalTime now() {
        return new LogicalTime(List.of(count));
    }

    /** Rule IR1: each process increments its clock between any two successive events. */
    @Override
    public void tick() {
        count++;
    }

    /**
     * Rule IR2: on receipt the clock is set no less than it was, and greater than the message's
     * time.
     */
    @Override
    public void catchUp(LogicalTime sent) {
        count = Math.max(
                count, sent.counts().getFirst()); // greater with the tick of the receipt itself
    }

    @Override
    public void resume(LogicalTime kept) {
        count = kept.counts().getFirst();
    }
}

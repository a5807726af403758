package dev.anachron.protocol.pbft;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.pbft.PbftTimer.Timeout;
import dev.anachron.spi.LocalClock;
import dev.anachron.spi.Outbox;

import org.jspecify.annotations.Nullable;

/**
 * The timer that triggers view changes (sections 4.4 and 4.5.2). It runs for a request until that
 * is executed, or for a new view until that has begun and executed a request.
 */
final class ViewTimer {
    private final Rules rules;
    private final LocalClock clock;

    /** The current timeout, which the paper calls T. */
    private long timeoutNanos;

    private boolean running;
    /** The client whose request the timer runs for; null while it runs for a new view. */
    private @Nullable NodeId awaited;
    /** Whether the current view has executed a request that a client waited for. */
    private boolean madeProgress = true;

    ViewTimer(Rules rules, LocalClock clock) {
        this.rules = rules;
        this.clock = clock;
        this.timeoutNanos = rules.timeoutNanos();
    }

    boolean isRunning() {
        return running;
    }

    boolean runsFor(NodeId client) {
        return client.equals(awaited);
    }

    void start(@Nullable NodeId client, Outbox out) {
        running = true;
        awaited = client;
        out.setTimer(Timeout.ONLY, timeoutNanos);
    }

    void stop(Outbox out) {
        running = false;
        out.cancelTimer(Timeout.ONLY);
    }

    /** The new view has begun within T, and has the rest of T to execute this client's request. */
    void goOnFor(NodeId client) {
        awaited = client;
    }

    /**
     * Returns whether the timer ran for this request.
     *
     * @param sinceNanos when the replica received it
     */
    boolean onExecuted(NodeId client, long sinceNanos) {
        if (clock.nowNanos() - sinceNanos < rules.timeoutNanos()) {
            timeoutNanos = rules.timeoutNanos();
        }
        madeProgress = true;
        return running && rules.stopsTimer(client, awaited);
    }

    /**
     * The replica gives up its view. T doubles only if that view was of no use. The paper does not
     * say when T shrinks again: here, as soon as the first T would have been enough for a request.
     */
    void giveUpView(Outbox out) {
        stop(out);
        if (!madeProgress) {
            timeoutNanos = rules.longer(timeoutNanos);
        }
        madeProgress = false;
    }
}

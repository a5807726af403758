package dev.anachron.protocol.transactions;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.transactions.TransactionRecord.Applied;
import dev.anachron.protocol.transactions.TransactionRecord.Reached;
import dev.anachron.spi.LocalClock;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;

/**
 * Gives timestamps to commits and snapshots, so that all commits have one order. One node does it
 * for all, as Percolator's timestamp oracle does (Peng and Dabek, 2010, section 2.3); or each
 * coordinator reads its own clock, which knows how wrong it may be (Corbett and others, "Spanner",
 * 2012, section 3).
 */
final class Oracle {
    private final NodeId self;
    private final NodeId node;
    private final boolean alone;
    private final LocalClock clock;
    private final boolean usesClocks;
    private long now;

    Oracle(NodeContext context, boolean usesClocks) {
        this.clock = context.clock();
        this.usesClocks = usesClocks;
        this.self = context.self();
        this.node = context.nodes().getFirst();
        this.alone = context.nodes().size() == 1;
    }

    /** The node that gives the times. */
    NodeId node() {
        return node;
    }

    boolean isHere() {
        return usesClocks || node.equals(self);
    }

    /** Whether this is the only node, so that a commit is one step. */
    boolean isAlone() {
        return alone;
    }

    /** The time of the latest commit; by the clocks, the latest time that it can be. */
    long now() {
        return usesClocks ? clock.interval().latestNanos() : now;
    }

    /** The time for another commit, after all that its participants have seen. */
    long next(long seen, Outbox out) {
        now = usesClocks ? Math.max(now(), Math.max(now, seen) + 1) : now + 1;
        if (!alone) {
            out.save(new Reached(now));
        }
        return now;
    }

    /** How long it takes until a time is past on all clocks; 0 if it is. */
    long untilPast(long time) {
        return Math.max(0, time - clock.interval().earliestNanos() + 1);
    }

    /**
     * The latest time at which any earlier read can have taken its snapshot, if no clock is less
     * certain than this one.
     */
    long latestRead() {
        LocalClock.Interval interval = clock.interval();
        return usesClocks ? 2 * interval.latestNanos() - interval.earliestNanos() : 0;
    }

    /** Restores the time from the disk, so that it does not go back after a restart. */
    void restore(TransactionRecord saved) {
        if (saved instanceof Reached reached) {
            now = Math.max(now, reached.time());
        } else if (saved instanceof Applied applied && alone) {
            now = Math.max(now, applied.time());
        }
    }
}

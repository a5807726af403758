package dev.anachron.engine.process;

import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.engine.recording.FaultCounters;
import dev.anachron.scenario.Setup.Work;
import dev.anachron.spi.Durable;
import dev.anachron.spi.internal.WrittenThrough;
import dev.anachron.storage.Disk;

import java.util.ArrayList;
import java.util.List;

/**
 * Writes the saves of one process to its disk, draws the time of each flush, and applies the faults
 * that slow, stall or fill the disk. A write survives a crash only once its step has ended.
 */
public final class ProcessDisk {
    /** Additional time for flushes, and its fault. */
    private record Slowness(int fault, Latency more, RandomStream random) {}

    public final Disk<Durable> records;

    /** The faults that make its flushes wait. */
    public ActiveFaults stalledBy = ActiveFaults.NONE;

    /** The faults that make its writes fail. */
    public ActiveFaults fullBy = ActiveFaults.NONE;

    private final NodeId owner;
    private final ProcessContext context;
    private final FaultCounters faults;
    private final Latency flush;
    private final RandomStream random;
    private final List<Slowness> slowdowns = new ArrayList<>();
    private long flushNanos;

    /** The period that the latest flush would have taken without faults. */
    private long normalFromNanos;

    private long normalUntilNanos;

    /** When the latest flush began, if its length was not known then. */
    private long flushSinceNanos = SimTime.NEVER;

    ProcessDisk(NodeId owner, Work work, ProcessContext context) {
        this.owner = owner;
        this.context = context;
        this.faults = context.recorder().faults;
        this.records = new Disk<>(
                work.flushEveryNanos(), work.buffer(), WrittenThrough.class::isInstance, faults);
        this.flush = work.diskWrite();
        this.random = context.random().child("disk").child(owner.name());
    }

    /** Begins to write; returns false if the disk is full, which crashes the node. */
    boolean write(Effects effects) {
        if (effects.saveCount > 0 && !fullBy.isEmpty()) {
            faults.count(fullBy.last(), "writesFailed");
            context.supervisor().diskFull(owner, fullBy.last());
            return false;
        }
        for (int i = 0; i < effects.saveCount; i++) {
            records.write(effects.saves[i]);
        }
        return true;
    }

    /**
     * Whether the process must wait for writes. With {@code disk.sync} it never does: they go to a
     * buffer.
     */
    boolean needsFlush() {
        return records.isWriting() && records.waits();
    }

    void completeWrites() {
        records.done(context.loop().nowNanos());
    }

    /** Loses the writes that only the process had. A power cut also loses the page cache. */
    public void crash(int fault, boolean powerCut) {
        long nowNanos = context.loop().nowNanos();
        int lost = powerCut ? records.powerCut(nowNanos) : records.crash(nowNanos);
        faults.add(fault, "unsyncedLost", lost);
    }

    /** Draws the time of a flush that begins at this instant, and for which these handlers wait. */
    long drawFlushNanos(long atNanos, CommitGroup waiting) {
        long nanos = flush.sampleNanos(random);
        normalFromNanos = atNanos;
        normalUntilNanos = SimTime.plus(atNanos, nanos);
        for (int i = 0; i < waiting.handlers.size(); i++) {
            waiting.handlers.get(i).hop.awaitsFlush(nanos);
        }
        for (int i = 0; i < slowdowns.size(); i++) {
            Slowness slowness = slowdowns.get(i);
            long more = slowness.more.sampleNanos(slowness.random);
            faults.add(slowness.fault, "writesSlowed", more > 0 ? 1 : 0);
            nanos = SimTime.plus(nanos, more);
        }
        return nanos;
    }

    /**
     * How much of an input's wait went to the latest flush. One flush is a normal wait, and more
     * are a queue.
     */
    long lastFlushSince(long arrivedNanos, long nowNanos) {
        return Math.max(
                0, Math.min(nowNanos, normalUntilNanos) - Math.max(arrivedNanos, normalFromNanos));
    }

    /** Notes a flush that begins at this instant; returns whether it stalls. */
    boolean beginFlush(long atNanos, long nanos, boolean inBackground) {
        boolean stalls = !stalledBy.isEmpty();
        flushNanos = nanos;
        flushSinceNanos = stalls || inBackground ? atNanos : SimTime.NEVER;
        if (stalls) {
            faults.count(stalledBy.last(), "writesStalled");
        }
        return stalls;
    }

    /** How long the flush took that has just ended. */
    long flushedNanos() {
        return flushSinceNanos == SimTime.NEVER
                ? flushNanos
                : context.loop().nowNanos() - flushSinceNanos;
    }

    public void slow(int fault, Latency more, RandomStream faultRandom) {
        slowdowns.add(new Slowness(fault, more, faultRandom));
    }

    /** Ends the effects of a fault on later writes. */
    public void mend(int fault) {
        slowdowns.removeIf(slowness -> slowness.fault == fault);
        records.mend(fault);
        stalledBy = stalledBy.without(fault);
        fullBy = fullBy.without(fault);
    }
}

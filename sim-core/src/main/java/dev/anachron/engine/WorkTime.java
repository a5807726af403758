package dev.anachron.engine;

import dev.anachron.base.Latency;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.scenario.Setup.Work;
import dev.anachron.spi.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The time that a process needs for a message or a timer. */
final class WorkTime {
    /** A factor by which handlers take longer, and its fault. */
    private record Slowness(int by, double times) {}

    /** Additional time for writes, and its fault. */
    private record SlowWrites(int by, Latency more, RandomStream random) {}

    private static final long VARIES = -1;

    private final Work work;
    /** The time of every handler, or {@link #VARIES}. */
    private final long handlerNanos;

    private final RandomStream handler;
    private final RandomStream disk;
    private final FaultCounters charges;
    private final List<Slowness> slow = new ArrayList<>();
    private final List<SlowWrites> slowWrites = new ArrayList<>();

    /**
     * The times of one process.
     *
     * @param work the scenario's times
     * @param handler the random draws for handlers
     * @param disk the random draws for writes
     * @param charges counts the effects of faults
     */
    WorkTime(Work work, RandomStream handler, RandomStream disk, FaultCounters charges) {
        this.charges = charges;
        this.work = work;
        this.handler = handler;
        this.disk = disk;
        boolean same = !work.varies() && work.byType().isEmpty();
        this.handlerNanos = same ? work.handler().sampleNanos(handler) : VARIES;
    }

    /** Draws the time of the handler for a message; null stands for a timer or the start. */
    long handlerNanos(@Nullable Message message) {
        return handlerNanos != VARIES ? handlerNanos : latency(message).sampleNanos(handler);
    }

    /** Draws the time of one flush. */
    long flushNanos() {
        long nanos = work.diskWrite().sampleNanos(disk);
        return slowWrites.isEmpty() ? nanos : slowedByDisk(nanos);
    }

    /** The time that such work takes under the faults that slow the process. */
    long underFaults(long nanos) {
        return slow.isEmpty() ? nanos : slowed(nanos);
    }

    /** Whether handlers that do not write take no time, however slow the process is. */
    boolean isInstant() {
        return handlerNanos == 0;
    }

    // a method of its own, so that no iterator is created if nothing is slow

    private long slowedByDisk(long nanos) {
        long longer = nanos;
        for (SlowWrites fault : slowWrites) {
            long more = fault.more().sampleNanos(fault.random());
            if (more > 0) {
                charges.count(fault.by(), "writesSlowed");
            }
            longer = SimTime.plus(longer, more);
        }
        return longer;
    }

    private long slowed(long nanos) {
        long longer = nanos;
        for (Slowness slowness : slow) {
            long before = longer;
            longer = (long) StrictMath.rint(before * slowness.times()); // never, at the most
            if (longer > before) {
                charges.count(slowness.by(), "handlersSlowed");
            }
        }
        return longer;
    }

    /** How many requests may wait; 0 for any number. */
    long queue() {
        return work.queue();
    }

    /** The time between two flushes of the page cache; 0 if handlers wait for their writes. */
    long flushEveryNanos() {
        return work.flushEveryNanos();
    }

    private Latency latency(@Nullable Message message) {
        return message == null || work.byType().isEmpty()
                ? work.handler()
                : work.byType().getOrDefault(message.type(), work.handler());
    }

    void slow(int by, double times) {
        slow.add(new Slowness(by, times));
    }

    void slowWrites(int by, Latency more, RandomStream random) {
        slowWrites.add(new SlowWrites(by, more, random));
    }

    void slowNoMore(int by) {
        slowWrites.removeIf(writes -> writes.by() == by);
        slow.removeIf(slowness -> slowness.by() == by);
    }
}

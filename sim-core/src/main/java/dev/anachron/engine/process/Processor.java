package dev.anachron.engine.process;

import dev.anachron.base.Latency;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.engine.loop.EventLoop;
import dev.anachron.engine.recording.Recorder;
import dev.anachron.scenario.Setup.Work;

import java.util.ArrayList;
import java.util.List;

/**
 * Simulates the CPU of one process: it keeps the process busy for the time of a handler and of the
 * flush, and applies faults that slow or pause it.
 */
public final class Processor {
    /** A factor by which work takes longer, and its fault. */
    private record Slowness(int fault, double times) {}

    private static final long VARIES = -1;

    private final SimProcess process;
    private final Work work;
    private final EventLoop loop;
    private final Recorder recorder;
    private final RandomStream random;
    private final List<Slowness> slowdowns = new ArrayList<>();
    private final Job job;

    /** The time of every handler, or {@link #VARIES}. */
    private final long handlerNanos;

    /** Runs beside the job if a fault waits for the middle of a handler. */
    private final Job firstHalf;

    Processor(SimProcess process, Work work, ProcessContext context) {
        this.process = process;
        this.work = work;
        this.loop = context.loop();
        this.recorder = context.recorder();
        // A constant time draws nothing, and needs no stream that would be in the hash.
        RandomStream root = context.random();
        this.random = work.varies() ? root.child("handler").child(process.id.name()) : root;
        this.handlerNanos = work.varies() || !work.byType().isEmpty()
                ? VARIES
                : work.handler().sampleNanos(random);
        this.firstHalf = new Job(process.id, loop, () -> process.life.reachedMiddleOfHandler());
        this.job = new Job(process.id, loop, () -> {
            process.workDone();
            process.takeWaiting();
        });
    }

    boolean isBusy() {
        return job.isBusy();
    }

    /** Calls {@link SimProcess#workDone} when the time for this input has passed. */
    void work(Input input, Effects effects, boolean flushes) {
        if (input instanceof Timers.Timeout due && !effects.isSeen() && !due.timer.isTraced()) {
            process.workDone(); // the handler took no time, since it did nothing
            return;
        }
        long nanos = handlerNanos == VARIES ? latency(input).sampleNanos(random) : handlerNanos;
        effects.hop.works(nanos);
        if (input instanceof Delivery delivery) {
            delivery.recycle();
        }
        takeTime(nanos, flushes);
    }

    private Latency latency(Input input) {
        return input instanceof Delivery delivery && !work.byType().isEmpty()
                ? work.byType().getOrDefault(delivery.message.type(), work.handler())
                : work.handler();
    }

    void awaitFlush() {
        takeTime(0, true);
    }

    /** Lets another job take the time of a flush. */
    void startFlush(Job flush) {
        long nanos = slowed(process.disk.drawFlushNanos(loop.nowNanos(), process.pending));
        boolean stalls = process.disk.beginFlush(loop.nowNanos(), nanos, true);
        recorder.load.works(process.party.index(), nanos, nanos, stalls);
        flush.begin(nanos, stalls);
    }

    private List<Job> jobs() {
        return process.background == null ? List.of(job) : List.of(job, process.background.job);
    }

    private void takeTime(long handlerNanos, boolean flushes) {
        long drawnNanos = flushes
                ? process.disk.drawFlushNanos(
                        SimTime.plus(loop.nowNanos(), handlerNanos), process.pending)
                : 0;
        long nanos = slowed(SimTime.plus(handlerNanos, drawnNanos));
        long flushNanos = Math.min(nanos, drawnNanos);
        boolean stalls = flushes
                && process.disk.beginFlush(loop.nowNanos() + nanos - flushNanos, flushNanos, false);
        recorder.load.works(process.party.index(), nanos, flushNanos, stalls);
        if (stalls) {
            job.begin(nanos, true);
        } else if (!process.life.pausesWithin.isEmpty()) {
            job.begin(nanos, false);
            if (nanos < 2) {
                process.life.reachedMiddleOfHandler();
            } else {
                firstHalf.begin(nanos / 2, false);
            }
        } else if (nanos > 0 || process.pending.hasJustOpened()) {
            job.begin(nanos, false); // messages of the same instant can join a group
        } else {
            process.workDone();
        }
    }

    private long slowed(long nanos) {
        long longer = nanos;
        for (int i = 0; i < slowdowns.size(); i++) {
            long before = longer;
            longer = (long)
                    StrictMath.rint(before * slowdowns.get(i).times); // an overflow becomes "never"
            recorder.faults.add(slowdowns.get(i).fault, "handlersSlowed", longer > before ? 1 : 0);
        }
        return longer;
    }

    void abort() {
        recorder.load.dropRest(process.party.index());
        jobs().forEach(Job::abort);
        firstHalf.abort();
    }

    void pause(int fault) {
        recorder.faults.add(
                fault, "handlersInterrupted", isBusy() || process.disk.needsFlush() ? 1 : 0);
        jobs().forEach(Job::pause);
        firstHalf.abort();
    }

    void resume() {
        jobs().forEach(Job::resume);
    }

    public void stallEnded() {
        jobs().forEach(Job::stallEnded);
    }

    public void slow(int fault, double times) {
        slowdowns.add(new Slowness(fault, times));
    }

    public void slowNoMore(int fault) {
        slowdowns.removeIf(slowness -> slowness.fault == fault);
    }
}

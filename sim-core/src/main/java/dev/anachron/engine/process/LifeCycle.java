package dev.anachron.engine.process;

import dev.anachron.base.SimTime;
import dev.anachron.engine.recording.Recorder;
import dev.anachron.spi.Node;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.ParallelFlush;
import dev.anachron.step.NodeSteps;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Starts, pauses, resumes and crashes one process, and knows which faults keep it stopped. A pause
 * keeps everything; a crash keeps only the disk, and a restart makes a new {@link Node}.
 */
public final class LifeCycle {
    public ActiveFaults downBy = ActiveFaults.NONE;
    public ActiveFaults pausedBy = ActiveFaults.NONE;

    /** The faults that will pause it in the middle of its next handler. */
    public ActiveFaults pausesWithin = ActiveFaults.NONE;

    /**
     * Whether the machine refuses connections, from a crash until the restart. A machine without
     * power stays silent.
     */
    public boolean refusesConnections;

    private final SimProcess process;
    private final ProcessContext context;
    private @Nullable Node node;
    private boolean starting;
    private boolean groupCommit;
    private long startedNanos;
    private long stoppedNanos;

    /** The first input of a node. */
    record Start(@Nullable NodeSteps steps) implements Input {
        @Override
        public void begin(SimProcess process, Recorder recorder, long nowNanos) {
            recorder.causedByNothing();
        }

        @Override
        public void handle(Node node, Outbox out) {
            if (steps != null) {
                steps.started(node.consensus());
            }
            node.start(out);
        }

        @Override
        public String doing() {
            return "while it started";
        }
    }

    LifeCycle(SimProcess process, ProcessContext context) {
        this.process = process;
        this.context = context;
    }

    public void start(Node fresh, boolean withGroupCommit) {
        node = fresh;
        startedNanos = context.loop().nowNanos();
        groupCommit = withGroupCommit;
        refusesConnections = false;
        starting = true;
        downBy = ActiveFaults.NONE;
        process.step(new Start(process.party.steps()));
    }

    /**
     * Forgets everything in memory, including the unsent messages of an unfinished step. The fault
     * then calls {@link ProcessDisk#crash}.
     */
    public void crash(int fault) {
        stop();
        node = null;
        downBy = downBy.with(fault);
        pausedBy = ActiveFaults.NONE;
        pausesWithin = ActiveFaults.NONE;
        process.pending.clear();
        process.processor.abort();
        process.background = null;
        process.inbox.clear();
        process.timers.clear();
        context.recorder().processChanged(process.party, Change.CRASHED, fault);
        context.supervisor().stopped(process);
        context.supervisor().changed(process);
    }

    /**
     * The process stops where it is, and goes on from there when it wakes. Meanwhile inputs wait in
     * its {@link Inbox}.
     */
    public void pause(int fault) {
        stop();
        if (!isPaused()) {
            context.recorder().processChanged(process.party, Change.PAUSED, fault);
            process.processor.pause(fault);
        }
        pausedBy = pausedBy.with(fault);
        context.supervisor().stopped(process);
        process.connections.forEach(connection -> connection.life.pause(fault));
    }

    private void stop() {
        stoppedNanos = Math.min(stoppedNanos(), context.loop().nowNanos());
    }

    void reachedMiddleOfHandler() {
        pausesWithin.forEach(this::pause);
        pausesWithin = ActiveFaults.NONE;
    }

    /** Ends one pause. The process wakes if that was the last. */
    public void resume(int fault, boolean timersFirst) {
        process.connections.forEach(connection -> connection.life.resume(fault, timersFirst));
        boolean wasPaused = isPaused();
        pausesWithin = pausesWithin.without(fault);
        pausedBy = pausedBy.without(fault);
        if (wasPaused && !isPaused()) {
            context.recorder().processChanged(process.party, Change.RESUMED, fault);
            process.inbox.pauseEnded(timersFirst, new Interleaving(context.random(), process.id));
            process.processor.resume();
            process.takeWaiting();
        }
    }

    /** Reports the end of a step, when the node's state, its disk and its facts agree again. */
    void stepEnded() {
        if (starting) {
            ParallelFlush parallel =
                    process.handlers.ask("while it started", node()::parallelFlush);
            process.background = parallel == null
                    ? null
                    : new BackgroundFlush(parallel, process, context.loop());
        }
        starting = false;
        process.handlers.stepEnded();
        context.supervisor().changed(process);
    }

    public boolean isUp() {
        return node != null;
    }

    /**
     * Whether the process is up and has finished its first step, in which it reports what its disk
     * had kept.
     */
    public boolean hasRecovered() {
        return isUp() && !starting;
    }

    public boolean isPaused() {
        return !pausedBy.isEmpty();
    }

    /** Whether a fault keeps it down or paused. */
    public boolean isStopped() {
        return isPaused() || !downBy.isEmpty();
    }

    /** Since when a fault keeps it down or paused; never if it runs. */
    public long stoppedNanos() {
        return isStopped() ? stoppedNanos : SimTime.NEVER;
    }

    public long startedNanos() {
        return startedNanos;
    }

    boolean commitsInGroups() {
        return groupCommit && !starting;
    }

    /** The running node; it must be up. */
    public Node node() {
        return Objects.requireNonNull(node);
    }
}

package dev.anachron.engine.process;

import dev.anachron.engine.loop.EventLoop;
import dev.anachron.spi.ParallelFlush;

import org.jspecify.annotations.Nullable;

/**
 * Lets a node with {@link ParallelFlush} flush its disk in the background, while its processor
 * serves local reads that overtake the flush.
 */
final class BackgroundFlush {
    final ParallelFlush node;
    final Job job;

    private final SimProcess process;
    private boolean underWay;

    /** The effects of the read on which the processor works. */
    private @Nullable Effects read;

    BackgroundFlush(ParallelFlush node, SimProcess process, EventLoop loop) {
        this.node = node;
        this.process = process;
        this.job = new Job(process.id, loop, process::takeWaiting);
    }

    /**
     * Begins the flush, and sends what need not wait for it, as a leader does with its entries
     * (Raft dissertation, 10.2.1).
     */
    void begin() {
        underWay = true;
        process.handlers.sendEarly(process.pending, node);
        process.processor.startFlush(job);
    }

    boolean isUnderWay() {
        return underWay;
    }

    /** Gives the idle processor its next task; returns false if it can only wait for the disk. */
    boolean advance() {
        if (!job.isBusy()) {
            underWay = false;
            process.endStep();
            return true;
        }
        Input input = process.inbox.takeFirst(this::overtakes);
        if (input != null) {
            serve(input);
        }
        return input != null;
    }

    boolean overtakes(Input input) {
        return input instanceof Delivery delivery
                && process.disk.needsFlush()
                && process.handlers.ask("during a flush", () -> node.handles(delivery.message));
    }

    void serve(Input input) {
        ((Delivery) input).handler = node;
        read = process.handlers.runWithoutSaves(input);
        if (read != null) {
            process.processor.work(input, read, false);
        }
    }

    /**
     * Answers the read that the processor has finished; returns false if its work was something
     * else.
     */
    boolean answer() {
        if (read == null) {
            return false;
        }
        process.handlers.apply(read);
        read = null;
        return true;
    }
}

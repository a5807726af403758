package dev.anachron.adapter.jgroupsraft;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.util.Runner;
import org.jspecify.annotations.Nullable;

/**
 * {@code RAFT} with tasks in place of the thread that works off its queue. The library's own
 * {@code synchronous} mode would skip {@code process}, which is the code that runs in production.
 */
final class ThreadlessRaft extends RAFT {
    private final ScheduledExecutorService executor;
    private final LongConsumer onApplying;
    private @Nullable Future<?> idle;
    private long idleMillis;
    private long applied;
    private long applying;

    /** While not 0, {@link ThreadlessElection} is resuming the round of this term. */
    long resumedTerm;

    ThreadlessRaft(ScheduledExecutorService executor, LongConsumer onApplying) {
        this.executor = executor;
        this.onApplying = onApplying;
    }

    @Override
    public void init() throws Exception {
        super.init();
        idleMillis = resend_interval;
        resend_interval = 0; // a timer waits in place of the queue's poll
        runner = new Runner("runner", this::processQueue, null) {
            @Override
            public synchronized Runner start() {
                executor.execute(function);
                return this;
            }
        };
    }

    @Override
    protected void add(Request request) {
        offer(request);
    }

    @Override
    protected void offer(Request request) {
        super.offer(request);
        executor.execute(() -> {
            if (!processing_queue.isEmpty()) {
                processQueue();
            }
        });
    }

    /**
     * On an empty queue the library resends, so such a call must wait for the whole timeout of its
     * poll.
     */
    @Override
    protected void processQueue() {
        if (idle != null) {
            idle.cancel(false);
        }
        idle = executor.schedule(
                () -> executor.execute(this::processQueue), idleMillis, TimeUnit.MILLISECONDS);
        super.processQueue();
    }

    /** The library's {@code StateMachine} is not told the index. */
    @Override
    protected void applyCommit(long index, boolean serializeResponse) throws Exception {
        applied = index;
        onApplying.accept(index);
        applying = index;
        try {
            super.applyCommit(index, serializeResponse);
        } finally {
            applying = 0;
        }
    }

    /** The index of the entry that the library is committing; 0 if there is none. */
    long applying() {
        return applying;
    }

    /** The library moves its commit index only after it has applied the entries. */
    long committed() {
        return Math.max(applied, commit_index);
    }

    @Override
    public long createNewTerm() {
        return resumedTerm == 0 ? super.createNewTerm() : resumedTerm;
    }
}

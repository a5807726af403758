package dev.anachron.adapter.jgroupsraft;

import java.lang.reflect.Field;
import java.util.Collection;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.election.BaseElection;
import org.jgroups.protocols.raft.election.VoteResponse;
import org.jgroups.util.ResponseCollector;
import org.jgroups.util.Runner;
import org.jspecify.annotations.Nullable;

/**
 * {@code ELECTION} with tasks in place of its voting thread. That thread blocks in the middle of
 * {@code runVotingProcess}, so each round calls the method twice. The first call ends at the wait.
 * In the second one, the steps before the wait have no effect.
 */
final class ThreadlessElection extends ELECTION {
    private final ScheduledExecutorService executor;
    private final ThreadlessRaft host;
    private @Nullable Future<?> voteTimeoutTask;
    private long term;
    private boolean stopAsked;

    /** Thrown in place of blocking, to end the first call of a round. */
    private static final class Waiting extends RuntimeException {}

    ThreadlessElection(ScheduledExecutorService executor, ThreadlessRaft host) {
        this.executor = executor;
        this.host = host;
        replace("voting_thread", new VotingThread());
        replace("votes", new Votes());
    }

    /**
     * Sets a field of the library by reflection, since it has no setter, and returns the old value.
     */
    private Object replace(String name, Object value) {
        return Unchecked.call(() -> {
            Field field = BaseElection.class.getDeclaredField(name);
            field.setAccessible(true);
            Object old = field.get(this);
            field.set(this, value);
            return old;
        });
    }

    private void run() {
        try {
            runVotingProcess();
        } catch (Waiting e) {
            voteTimeoutTask = executor.schedule(
                    () -> executor.execute(this::resume),
                    getVotes().hasAllResponses() ? 0 : vote_timeout,
                    TimeUnit.MILLISECONDS);
            return;
        } catch (IllegalStateException e) {
            log.warn("the voting thread ignores " + e); // as Runner.run does
        }
        if (isVotingThreadRunning()) {
            executor.execute(this::run);
        }
    }

    private void resume() {
        stopAsked = (Boolean) replace("stopVoting", false);
        host.resumedTerm = term;
        run();
    }

    @Override
    protected void sendVoteRequest(long newTerm) {
        if (host.resumedTerm == 0) {
            term = newTerm;
            super.sendVoteRequest(newTerm);
        }
    }

    private final class VotingThread extends Runner {
        VotingThread() {
            super("voting-thread", ThreadlessElection.this::run, null);
        }

        @Override
        public synchronized Runner start() {
            running = true;
            executor.execute(function);
            return this;
        }

        @Override
        public synchronized Runner stop() {
            running = false;
            return this;
        }
    }

    private final class Votes extends ResponseCollector<VoteResponse> {
        @Override
        public void reset(@Nullable Collection<Address> members) {
            if (host.resumedTerm == 0) {
                super.reset(members);
            }
        }

        @Override
        public boolean waitForAllResponses(long timeout) {
            if (host.resumedTerm == 0) {
                throw new Waiting();
            }
            host.resumedTerm = 0;
            replace("stopVoting", stopAsked);
            return hasAllResponses();
        }

        @Override
        public boolean add(Address member, VoteResponse vote) {
            boolean added = super.add(member, vote);
            if (hasAllResponses() && voteTimeoutTask != null && voteTimeoutTask.cancel(false)) {
                executor.execute(ThreadlessElection.this::resume);
            }
            return added;
        }
    }
}

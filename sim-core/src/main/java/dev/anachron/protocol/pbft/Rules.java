package dev.anachron.protocol.pbft;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules of the paper that a scenario can break: one method each, with its known mistake.
 *
 * @param replicas n, the number of replicas
 * @param timeoutNanos T, the time in which a request should be executed
 * @param checkpointEvery the number of requests between two checkpoints
 * @param bugs the broken rules
 */
record Rules(int replicas, long timeoutNanos, long checkpointEvery, Set<Bug> bugs) {
    /** T doubles at most this many times; it must not overflow. */
    private static final int DOUBLINGS = 10;

    static Rules of(Settings settings, int replicas) {
        return new Rules(
                replicas,
                settings.duration("timeout"),
                settings.number("checkpoint-every"),
                Spelling.constants(Bug.class, settings.names("bugs")));
    }

    private boolean has(Bug bug) {
        return bugs.contains(bug);
    }

    // Section 3: how many replicas

    /** f: the number of replicas that may lie. */
    int liars() {
        return (replicas - 1) / 3;
    }

    /** f+1: at least one of them is honest. */
    int oneHonest() {
        return liars() + 1;
    }

    /** 2f+1 of 3f+1: any two quorums have an honest replica in common. */
    int quorum() {
        return has(Bug.SMALL_QUORUM) ? liars() + 1 : (replicas + liars()) / 2 + 1;
    }

    // Section 4.1: the client

    /** A client believes a result that f+1 replicas report. */
    int repliesNeeded() {
        return has(Bug.BELIEVE_ONE_REPLY) ? 1 : oneHonest();
    }

    // Section 4.2: the three phases

    /** <i>prepared</i>: the pre-prepare, and matching prepares of 2f backups. */
    boolean isPrepared(long prepares) {
        return prepares >= quorum() - 1;
    }

    /** <i>committed-local</i>: prepared, and 2f+1 matching commits. */
    boolean isCommittedLocal(boolean prepared, long commits) {
        return prepared && (commits >= quorum() || has(Bug.NO_COMMIT_PHASE));
    }

    // Section 4.3: checkpoints and water marks

    boolean isCheckpoint(long number) {
        return number % checkpointEvery == 0;
    }

    /**
     * H = h + k. The paper suggests a k of two checkpoints, so that replicas need not wait for one
     * to become stable.
     */
    long highWaterMark(long low) {
        return low + 2 * checkpointEvery;
    }

    // Section 4.4: view changes

    /**
     * After it has sent a view change, a replica ignores the old view: the new one is built from
     * that message.
     */
    boolean takesPart(boolean viewHasBegun) {
        return viewHasBegun || has(Bug.BOTH_VIEWS);
    }

    /** P: a view change lists the requests that prepared after the last stable checkpoint. */
    List<Proposal> certificates(Collection<Proposal> prepared) {
        return has(Bug.NO_CERTIFICATES) ? List.of() : List.copyOf(prepared);
    }

    /** The timer runs for one request. The execution of another one does not stop it. */
    boolean stopsTimer(NodeId executed, @Nullable NodeId awaited) {
        return executed.equals(awaited) || has(Bug.ANY_PROGRESS);
    }

    // Section 4.5.2: liveness

    /**
     * The paper leaves out how lost messages are sent again. Here a view change is repeated until
     * the view begins.
     */
    long repeatNanos() {
        return timeoutNanos / 2;
    }

    /** Doubles the timeout for the next view, up to a limit. */
    long longer(long timeoutNanos) {
        return has(Bug.SAME_TIMEOUT)
                ? timeoutNanos
                : Math.min(2 * timeoutNanos, this.timeoutNanos << DOUBLINGS);
    }
}

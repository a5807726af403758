package dev.anachron.protocol.raft;

import dev.anachron.protocol.raft.RaftMessage.AppendEntries;

/**
 * Tracks how old a follower's copy is, for bounded reads. The follower has applied all entries that
 * were committed before {@code closedNanos}, by the leader's wall clock. CockroachDB calls that a
 * closed timestamp (Taft and others, SIGMOD 2020, section 3.4). This time is lost in a crash, like
 * the copy.
 */
final class Freshness {
    private long closedNanos = AppendEntries.NOTHING_CLOSED;
    private long leaderCommit;

    /** A leader's message was accepted, and everything up to {@code applied} is applied now. */
    void heard(AppendEntries append, long applied) {
        leaderCommit = Math.max(leaderCommit, append.leaderCommit());
        if (applied >= append.leaderCommit()) {
            closedNanos = Math.max(closedNanos, append.closedNanos());
        }
    }

    long closedNanos() {
        return closedNanos;
    }

    /** The number of committed entries that it has heard of and not applied. */
    long knownLag(long applied) {
        return Math.max(0, leaderCommit - applied);
    }
}

package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.protocol.raft.LogEntry.Configuration;
import dev.anachron.protocol.raft.RaftMessage.AppendEntries;
import dev.anachron.protocol.raft.RaftMessage.AppendReply;
import dev.anachron.protocol.raft.RaftMessage.VoteReply;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules of Raft that a scenario can break: one method each, with its known mistake. {@link Bug}
 * describes the mistakes.
 */
record Rules(Set<Bug> bugs) {
    boolean has(Bug bug) {
        return bugs.contains(bug);
    }

    // Votes: sections 5.1, 5.2 and 5.4.1

    /** A vote is on stable storage before it is given. */
    @Nullable
    NodeId savedVote(@Nullable NodeId votedFor) {
        return has(Bug.FORGET_VOTE) ? null : votedFor;
    }

    /** A server votes once in a term, also after it has heard the leader of that term. */
    boolean keepsVoteUnderLeader() {
        return !has(Bug.FORGET_VOTE_ON_HEARING_LEADER);
    }

    /** A server votes only for a candidate whose log is at least as up-to-date as its own. */
    boolean isUpToDate(Version candidatesLast, RaftLog own) {
        return own.isNoNewerThan(candidatesLast) || has(Bug.VOTE_WITHOUT_LOG_CHECK);
    }

    /** Only a granted vote restarts the voter's election timer. */
    boolean restartsTimer(boolean granted) {
        return granted || has(Bug.RESET_TIMER_ON_ANY_REQUEST);
    }

    /** A vote counts in the term in which it was given. */
    boolean counts(VoteReply vote, long currentTerm) {
        return vote.granted() && (vote.term() == currentTerm || has(Bug.COUNT_STALE_VOTES));
    }

    /** More than half of the members voted for the candidate, each counted once. */
    boolean isMajority(List<NodeId> grants, List<NodeId> members) {
        if (2 * grants.size() < members.size()) {
            return false; // usual in a large cluster, where the votes take long to count
        }
        List<NodeId> counted = grants.stream().filter(members::contains).toList();
        long votes = has(Bug.COUNT_REPEATED_VOTES)
                ? counted.size()
                : counted.stream().distinct().count();
        return has(Bug.HALF_IS_A_MAJORITY)
                ? 2 * votes >= members.size()
                : 2 * votes > members.size();
    }

    // Pre-vote: dissertation, section 9.6

    /** A pre-vote of an old term is refused, so that the candidate learns the current one. */
    boolean answersPreVote(long askedTerm, long currentTerm) {
        return askedTerm >= currentTerm || !has(Bug.IGNORE_OLD_PRE_VOTES);
    }

    /**
     * The answer to a granted pre-vote has the term that the candidate would begin, not the
     * voter's.
     */
    long termOfGrant(long askedTerm, long currentTerm) {
        return has(Bug.IGNORE_OLD_PRE_VOTES) ? currentTerm + 1 : askedTerm;
    }

    /** A candidate adopts the later term of a server that refuses its pre-vote. */
    boolean learnsFromRefusal() {
        return !has(Bug.KEEP_TERM_ON_PRE_VOTE_REFUSAL);
    }

    /**
     * A server refuses while it hears a leader, but not after an election timeout without a
     * message.
     */
    boolean refusesForLeader(boolean hearsLeader, boolean remembersLeader) {
        return hearsLeader || (remembersLeader && has(Bug.REFUSE_PRE_VOTE_WHILE_LEADER_IS_KNOWN));
    }

    /** Only a vote restarts the election timer: a pre-vote may lead to no election. */
    boolean preVoteRestartsTimer() {
        return has(Bug.PRE_VOTE_RESTARTS_TIMER);
    }

    // Replication: Figure 2, AppendEntries RPC

    /** Step 1: a message of an earlier term is refused. */
    boolean isStale(AppendEntries append, long currentTerm) {
        return append.term() < currentTerm && !has(Bug.ACCEPT_STALE_TERM);
    }

    /**
     * The refusal of a stale message acknowledges no round. A leader counts its rounds from 1, and
     * may lead again:
     *
     * <pre>
     *   term 2   n1 leads and sends round 9 to n2, but the message is delayed
     *   term 3   n3 leads
     *   term 4   n1 leads again and has sent rounds 1 to 8
     *            the message of term 2 arrives, and n2 refuses it: "term 4, round 9"
     * </pre>
     *
     * <p>n1 would take its next round for acknowledged before it has sent it, and would answer
     * reads although another leader may have been elected.
     */
    long refusedRound(AppendEntries stale) {
        return has(Bug.ACKNOWLEDGE_STALE_ROUND) ? stale.round() : AppendReply.NO_ROUND;
    }

    /**
     * Step 2: the log has the entry that precedes the new ones. An entry that a snapshot covers was
     * committed, so it is the same in all logs (section 7).
     */
    boolean matches(RaftLog log, Version previous) {
        boolean covered =
                previous.position() < log.base().position() && !has(Bug.PURGED_IS_CONFLICT);
        return covered
                || log.termAt(previous.position()) == previous.epoch()
                || has(Bug.SKIP_CONSISTENCY_CHECK);
    }

    /** A refusal removes nothing. */
    boolean removesLogOnRefusal(RaftLog log, Version previous) {
        return has(Bug.PURGED_IS_CONFLICT) && previous.position() < log.base().position();
    }

    /** Step 3: only an entry that conflicts with a new one is removed, with all that follow it. */
    long lastWithoutConflict(RaftLog log, AppendEntries append) {
        for (LogEntry entry : append.entries()) {
            if (log.conflictsWith(entry)) {
                return entry.index() - 1;
            }
        }
        return has(Bug.TRUNCATE_ALWAYS)
                ? Math.max(append.lastNewIndex(), log.base().position())
                : log.lastIndex();
    }

    /**
     * Step 4: after the check of step 2 a new entry follows the log's last one. Without it there
     * may be a gap.
     */
    LogEntry placed(LogEntry entry, RaftLog log) {
        return has(Bug.SKIP_CONSISTENCY_CHECK)
                ? new LogEntry(new Version(entry.term(), log.lastIndex() + 1), entry.content())
                : entry;
    }

    /**
     * Step 5: the log is known to be the leader's up to the last new entry. What follows may be of
     * an old leader.
     */
    long lastVerified(RaftLog log, AppendEntries append) {
        return has(Bug.COMMIT_UNVERIFIED) ? log.lastIndex() : append.lastNewIndex();
    }

    /** An answer is sent after the log is on stable storage. */
    boolean savesBeforeItAnswers() {
        return !has(Bug.ACKNOWLEDGE_BEFORE_SAVING);
    }

    /**
     * Section 5.4.2: a leader counts servers only for entries of its own term; earlier entries are
     * committed with them. Figure 8 shows why. The logs contain terms:
     *
     * <pre>
     *   (c) n1 leads term 4      (d) n5 leads term 5
     *       n1   1 2 4               n1   1 3
     *       n2   1 2                 n2   1 3
     *       n3   1 2                 n3   1 3
     *       n4   1                   n4   1 3
     *       n5   1 3                 n5   1 3
     * </pre>
     *
     * <p>In (c) the 2 is on three of five servers, but it is not committed: when n1 crashes, n2, n3
     * and n4 vote for n5, whose last term is later than theirs, and n5 overwrites the 2. If the 4
     * were on three servers as well, n5 could not win, and both entries would be committed.
     */
    boolean mayCommit(long termOfEntry, long currentTerm) {
        return termOfEntry == currentTerm || has(Bug.COMMIT_OLD_TERM);
    }

    // Reads: section 8; dissertation, section 6.4

    /**
     * Before an entry of its own term is committed, a leader does not know what its predecessors
     * committed.
     */
    boolean knowsWhatIsCommitted(boolean ownTermCommitted) {
        return ownTermCommitted || has(Bug.READ_BEFORE_OWN_COMMIT);
    }

    /** An answer acknowledges the round of the message that it answers. */
    long acknowledgedRound(AppendReply reply, long latestRound) {
        return has(Bug.ACKNOWLEDGE_ANY_ROUND) ? latestRound : reply.round();
    }

    /**
     * A lease starts when the heartbeats are sent: from then on the followers wait (dissertation,
     * section 6.4.1).
     */
    long leaseStart(long sentAtNanos, long answeredAtNanos) {
        return has(Bug.LEASE_FROM_ANSWER) ? answeredAtNanos : sentAtNanos;
    }

    /**
     * After a leader has asked another server to stand, voters ignore its lease (dissertation,
     * section 6.4.1).
     */
    boolean mayUseLease(boolean hasAskedAnotherToStand) {
        return !hasAskedAnotherToStand || has(Bug.TRANSFER_KEEPS_LEASE);
    }

    /**
     * The age of a copy follows from a closed timestamp, not from the number of missing entries.
     */
    boolean knowsAgeOfCopy() {
        return !has(Bug.LAG_ESTIMATE);
    }

    /** A session's position is an index and its term. */
    boolean isSame(Version seen, long termInLog) {
        return seen.epoch() == termInLog || has(Bug.TOKEN_WITHOUT_EPOCH);
    }

    // Clients: section 8

    /** A command that is sent again is not executed again. */
    boolean recognisesRetries(RaftSettings settings) {
        return settings.deduplicate() && !has(Bug.NO_SESSIONS);
    }

    // Snapshots: section 7, Figure 13

    /** A snapshot that is older than the own state is ignored. */
    boolean isNew(long snapshotsLastIndex, long commitIndex) {
        return snapshotsLastIndex > commitIndex || has(Bug.INSTALL_OLD_SNAPSHOT);
    }

    /** Step 6: if the log has the snapshot's last entry, it keeps the entries after it. */
    boolean keepsEntriesAfter(Version last, RaftLog log) {
        return log.termAt(last.position()) == last.epoch() && !has(Bug.DISCARD_NEWER_ENTRIES);
    }

    /** Step 7: otherwise the whole log is discarded. */
    boolean discardsLog(Version last, RaftLog log) {
        boolean conflict = log.has(last.position()) && log.termAt(last.position()) != last.epoch();
        return !conflict || !has(Bug.KEEP_CONFLICTING_LOG);
    }

    /** The sessions are part of the replicated state, and so of snapshots (section 8). */
    boolean snapshotsHoldSessions() {
        return !has(Bug.SNAPSHOT_WITHOUT_SESSIONS);
    }

    /** A snapshot holds the latest configuration that it covers. */
    boolean snapshotsHoldMembers() {
        return !has(Bug.SNAPSHOT_WITHOUT_MEMBERS);
    }

    // Members and leadership: dissertation, chapters 4 and 6

    /**
     * An unfinished change of an earlier leader can still be committed until an entry of this term
     * is (Ongaro on raft-dev, July 2015).
     */
    boolean mayChangeMembers(boolean ownTermCommitted) {
        return ownTermCommitted || has(Bug.CHANGE_BEFORE_OWN_COMMIT);
    }

    /**
     * A server without the log cannot help to commit anything, but counts as a member (section
     * 4.2.1).
     */
    boolean mayAdd(boolean caughtUp) {
        return caughtUp || has(Bug.ADD_BEFORE_CAUGHT_UP);
    }

    /**
     * Section 6, Figure 10: without the joint configuration, old and new members may each elect a
     * leader.
     */
    Configuration changed(List<NodeId> members, List<NodeId> old) {
        return new Configuration(members, has(Bug.SKIP_JOINT_CONSENSUS) ? List.of() : old);
    }

    /**
     * One timer measures the whole election timeout. Ticks of a busy loop would come late (section
     * 6.2).
     */
    long checkQuorumEveryNanos(RaftSettings settings) {
        return has(Bug.CHECK_QUORUM_BY_TICKS)
                ? settings.heartbeatNanos()
                : settings.checkQuorumNanos();
    }
}

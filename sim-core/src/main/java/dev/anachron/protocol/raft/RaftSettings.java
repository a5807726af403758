package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.spi.GroupCommit;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings of {@link RaftProtocol}, typed.
 *
 * @param minElectionNanos the shortest election timeout
 * @param maxElectionNanos the longest election timeout
 * @param heartbeatNanos the time between two heartbeats
 * @param separateHeartbeats whether heartbeats do not wait for disks
 * @param appendEveryNanos the longest time between two AppendEntries
 * @param preVote whether a server asks for pre-votes before it begins a term
 * @param checkQuorum whether a leader that hears no majority steps down
 * @param stepDownNanos the time without a majority after which it does; 0 for a periodic check
 * @param checkQuorumNanos the period of that check
 * @param tellCommit whether a leader tells its followers of a commit at once
 * @param lateCommits the share of commits for which it does not
 * @param snapshotEvery the number of entries between two snapshots; 0 for no snapshots
 * @param members the number of nodes, the first ones, that are members at the start; 0 for all
 * @param learners the number of nodes, the last ones, that get the log and have no vote
 * @param witnesses the number of members, the last ones, that vote and execute nothing
 * @param arbiters the number of members, the last ones, that vote and have no log
 * @param joint whether changes of members use joint consensus
 * @param preferred the number of the member that should lead, from 1; 0 for none
 * @param preferredStarts whether that member stands for election at once
 * @param leaseholder the number of the node that serves clients, from 1; 0 for the leader
 * @param entriesAtMost the greatest number of entries in one AppendEntries
 * @param pipelining whether a leader leaves out the entries that it has sent before
 * @param reads how strong reads are answered
 * @param leaseByWallClock whether the leader measures its lease by its wall clock, which may be set
 * @param clockDriftBound the greatest drift that the lease allows for, as a fraction
 * @param readBatchNanos the time for which lease reads are collected
 * @param checkLeaseOnArrival whether the lease is checked when a batch opens, and not again
 * @param maxStalenessNanos the greatest age of the answer to a bounded read
 * @param closedLagNanos how far in the past a follower answers bounded reads
 * @param sessionWaitNanos the time for which a server that is behind keeps a read
 * @param readAfterContact whether a server answers reads from its own copy only once a leader has
 *     brought it up to date
 * @param readUncommitted whether weak reads at the leader see all writes that it has acknowledged
 * @param executeAtOnce whether weak reads and changes work on the state after the whole log
 * @param failoverWait how long the lease of a failed leader delays its successor
 * @param commitWait whether a leader executes a command only when the time of its entry is
 *     certainly past
 * @param deduplicate whether a command that its client repeats is executed only once
 * @param forward what a follower does with a request that needs the leader
 * @param voteAtOnce whether a server that is added votes before it has caught up
 * @param strictReconfigCheck whether a leader refuses changes of members that endanger the majority
 * @param bugs the broken rules
 */
record RaftSettings(
        long minElectionNanos,
        long maxElectionNanos,
        long heartbeatNanos,
        boolean separateHeartbeats,
        long appendEveryNanos,
        boolean preVote,
        boolean checkQuorum,
        long stepDownNanos,
        long checkQuorumNanos,
        boolean tellCommit,
        double lateCommits,
        long snapshotEvery,
        long members,
        long learners,
        long witnesses,
        long arbiters,
        boolean joint,
        long preferred,
        boolean preferredStarts,
        long leaseholder,
        int entriesAtMost,
        boolean pipelining,
        ReadMode reads,
        boolean leaseByWallClock,
        long fixedLeaseNanos,
        double clockDriftBound,
        long readBatchNanos,
        boolean checkLeaseOnArrival,
        long maxStalenessNanos,
        long closedLagNanos,
        long sessionWaitNanos,
        boolean readAfterContact,
        boolean readUncommitted,
        boolean executeAtOnce,
        Settings.Range failoverWait,
        boolean commitWait,
        boolean deduplicate,
        ForwardMode forward,
        boolean voteAtOnce,
        boolean strictReconfigCheck,
        Set<Bug> bugs) {

    static RaftSettings of(Settings settings) {
        Settings.Range election = settings.range("election-timeout");
        boolean groups = settings.has(GroupCommit.SETTING.name())
                && settings.flag(GroupCommit.SETTING.name());
        boolean separate =
                settings.has("separate-heartbeats") && settings.flag("separate-heartbeats");
        long heartbeatNanos = settings.duration("heartbeat");
        return new RaftSettings(
                election.lowNanos(),
                election.highNanos(),
                heartbeatNanos,
                separate,
                separate
                        ? Math.min(
                                heartbeatNanos, settings.duration("commit-timeout", heartbeatNanos))
                        : heartbeatNanos,
                settings.flag("pre-vote"),
                settings.flag("check-quorum"),
                settings.duration("step-down-after", 0),
                settings.has("check-quorum-every")
                                && settings.choice("check-quorum-every").equals("shortest")
                        ? election.lowNanos()
                        : election.highNanos(),
                settings.has("tell-commit") && settings.flag("tell-commit"),
                settings.has("late-commits") ? settings.share("late-commits") : 0,
                settings.number("snapshot-every"),
                settings.number("members"),
                settings.number("learners", 0),
                settings.number("witnesses", 0),
                settings.number("arbiters", 0),
                settings.has("membership-change")
                        && settings.choice("membership-change").equals("joint"),
                settings.number("preferred", 0),
                settings.has("preferred-starts") && settings.flag("preferred-starts"),
                settings.number("leaseholder", 0),
                (int) Math.max(
                        1,
                        settings.number(
                                "entries-per-message",
                                groups ? 4096 : RaftProtocol.ENTRIES_PER_MESSAGE)),
                settings.flag("pipelining"),
                Spelling.constant(ReadMode.class, settings.choice("reads")),
                settings.choice("lease-clock").equals("wall"),
                settings.duration("lease", 0),
                settings.share("clock-drift-bound"),
                settings.duration("read-batch"),
                settings.choice("lease-check").equals("on-arrival"),
                settings.duration("max-staleness"),
                settings.duration("closed-lag", 0),
                settings.duration("session-wait"),
                settings.has("read-after-contact") && settings.flag("read-after-contact"),
                settings.has("read-uncommitted") && settings.flag("read-uncommitted"),
                executeAtOnce(settings),
                settings.has("failover-wait")
                        ? settings.range("failover-wait")
                        : new Settings.Range(0, 0),
                settings.flag("commit-wait"),
                !settings.has("deduplicate") || settings.flag("deduplicate"),
                forward(settings),
                settings.has("vote-at-once") && settings.flag("vote-at-once"),
                settings.has("strict-reconfig-check") && settings.flag("strict-reconfig-check"),
                Spelling.constants(Bug.class, settings.names("bugs")));
    }

    /** The first configuration. */
    List<NodeId> firstMembers(List<NodeId> nodes) {
        int voters = nodes.size() - learners(nodes).size();
        return nodes.subList(0, members == 0 ? voters : (int) Math.min(members, voters));
    }

    /** The last nodes. At least one node is not a learner. */
    List<NodeId> learners(List<NodeId> nodes) {
        int count = (int) Math.min(learners, nodes.size() - 1L);
        return nodes.subList(nodes.size() - count, nodes.size());
    }

    /** The last members at the start. At least one member is not a witness. */
    List<NodeId> witnesses(List<NodeId> nodes) {
        return lastMembers(Math.max(witnesses, arbiters), nodes);
    }

    /** The witnesses that have no log. */
    List<NodeId> arbiters(List<NodeId> nodes) {
        return lastMembers(arbiters, nodes);
    }

    private List<NodeId> lastMembers(long number, List<NodeId> nodes) {
        if (number == 0) {
            return List.of();
        }
        List<NodeId> first = firstMembers(nodes);
        int count = (int) Math.min(number, first.size() - 1L);
        return first.subList(first.size() - count, first.size());
    }

    /**
     * How long a lease lasts on the leader's clock, from the sending of the heartbeats: the
     * shortest election timeout, less what the leader's clock may be slow and the voters' fast
     * (dissertation, section 6.4.1). A scenario may say otherwise.
     */
    long leaseNanos() {
        return fixedLeaseNanos > 0
                ? fixedLeaseNanos
                : (long) (minElectionNanos * (1 - clockDriftBound) / (1 + clockDriftBound));
    }

    /** The member that should lead; null for none. */
    @Nullable
    NodeId preferredOf(List<NodeId> nodes) {
        return preferred == 0 || preferred > nodes.size() ? null : nodes.get((int) preferred - 1);
    }

    static boolean executeAtOnce(Settings settings) {
        return settings.has("execute-at-once") && settings.flag("execute-at-once");
    }

    static ForwardMode forward(Settings settings) {
        return settings.has("forward")
                ? Spelling.constant(ForwardMode.class, settings.choice("forward"))
                : ForwardMode.NONE;
    }
}

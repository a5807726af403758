package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.protocol.raft.RaftMessage.AppendEntries;
import dev.anachron.protocol.raft.RaftMessage.AppendReply;
import dev.anachron.protocol.raft.RaftMessage.InstallSnapshot;
import dev.anachron.protocol.raft.RaftTimer.Heartbeat;
import dev.anachron.spi.Outbox;

import java.util.List;

/**
 * Sends a leader's entries, snapshots and heartbeats to its followers, and renews its lease from
 * their answers. Each broadcast is a round; a round that a majority has acknowledged proves that
 * the leader still led when it was sent (dissertation, section 6.4).
 */
final class Broadcasts {
    private final Server server;
    private final long leaseNanos;
    /**
     * The limit of one message. A follower that lacks more gets the next message as soon as it
     * answers.
     */
    private final int entriesAtMost;
    /** The followers that keep no log. */
    private final List<NodeId> arbiters;

    Broadcasts(Server server) {
        this.server = server;
        this.leaseNanos = server.settings.leaseNanos();
        this.entriesAtMost = server.settings.entriesAtMost();
        this.arbiters = server.arbiters();
    }

    void onHeartbeat(Heartbeat heartbeat, Outbox out) {
        if (server.role() instanceof Leader leader && heartbeat.term() == server.currentTerm()) {
            broadcast(leader, out);
            out.setTimer(heartbeat, server.settings.appendEveryNanos());
        }
    }

    /**
     * Tells followers of a new commit at once, as etcd does. With {@code late-commits}, some learn
     * of it only with the next message.
     */
    void tellCommit(Leader leader, Outbox out) {
        double late = server.settings.lateCommits();
        if (late == 0) {
            broadcast(leader, out);
            return;
        }
        for (Leader.Progress progress : leader.followers()) {
            if (!server.context.random().chance(late)) {
                sendNext(leader, progress.follower, out);
            }
        }
    }

    /** Sends each follower the entries that it lacks, or an empty message as a heartbeat. */
    void broadcast(Leader leader, Outbox out) {
        leader.rounds.begin(server.leaseNowNanos(), server.stampNanos());
        AppendEntries append = null;
        for (Leader.Progress progress : leader.followers()) {
            if (arbiters.contains(progress.follower)) {
                out.send(progress.follower, withoutEntries(leader));
                continue;
            }
            if (progress.nextIndex <= server.log.base().position()) {
                sendSnapshot(leader, progress.follower, out);
                continue;
            }
            if (append == null || append.previous().position() != progress.nextIndex - 1) {
                append = appendFrom(progress.nextIndex, leader);
            }
            send(progress, append, out);
        }
        acknowledge(leader); // a sole voter is its own majority
    }

    /** Sends a follower the entries that it lacks. */
    void sendNext(Leader leader, NodeId follower, Outbox out) {
        Leader.Progress progress = leader.of(follower);
        if (arbiters.contains(follower)) {
            out.send(follower, withoutEntries(leader));
        } else if (progress.nextIndex <= server.log.base().position()) {
            sendSnapshot(leader, follower, out);
        } else {
            send(progress, appendFrom(progress.nextIndex, leader), out);
        }
    }

    /**
     * Sends on at once if a follower lacks a full message of entries. Call this only when the
     * follower has acknowledged something new: each duplicate of an answer would start another
     * chain of messages.
     */
    void sendMore(Leader leader, Leader.Progress progress, Outbox out) {
        if (server.log.lastIndex() - progress.nextIndex >= entriesAtMost - 1) {
            sendNext(leader, progress.follower, out);
        }
    }

    /** Section 7: the leader has discarded the next entry that the follower needs. */
    private void sendSnapshot(Leader leader, NodeId follower, Outbox out) {
        long round = leader.rounds.latest();
        out.send(follower, new InstallSnapshot(server.currentTerm(), server.snapshot(), round));
    }

    /**
     * With pipelining the leader assumes that the entries arrive, and does not repeat them
     * (dissertation, section 10.2.2).
     */
    private void send(Leader.Progress progress, AppendEntries append, Outbox out) {
        if (server.settings.pipelining()) {
            progress.nextIndex = append.lastNewIndex() + 1;
        }
        out.send(progress.follower, append);
    }

    /** A heartbeat that fits an empty log. Its answer acknowledges no entry. */
    private AppendEntries withoutEntries(Leader leader) {
        return new AppendEntries(
                server.currentTerm(),
                Version.NONE,
                List.of(),
                0,
                leader.rounds.latest(),
                AppendEntries.NOTHING_CLOSED);
    }

    private AppendEntries appendFrom(long next, Leader leader) {
        return new AppendEntries(
                server.currentTerm(),
                new Version(server.log.termAt(next - 1), next - 1),
                server.log.from(next, entriesAtMost),
                server.commitIndex(),
                leader.rounds.latest(),
                server.hasCommittedOwnTerm()
                        ? leader.rounds.closedNanos()
                        : AppendEntries.NOTHING_CLOSED);
    }

    /** Whether the follower has answered, and one more message would complete its log. */
    boolean hasCaughtUp(Leader leader, NodeId node) {
        long matchIndex = leader.of(node).matchIndex();
        return matchIndex > 0 && server.log.lastIndex() - matchIndex <= entriesAtMost;
    }

    // Rounds and the lease

    void onAppendReply(NodeId from, AppendReply reply) {
        if (server.role() instanceof Leader leader && reply.term() == server.currentTerm()) {
            Leader.Progress follower = leader.find(from);
            if (follower != null) {
                long round = server.rules.acknowledgedRound(reply, leader.rounds.latest());
                if (round > leader.rounds.latest()) {
                    leader.foreignRound = Math.max(leader.foreignRound, round);
                }
                follower.acknowledges(round);
                acknowledge(leader);
            }
        }
    }

    private void acknowledge(Leader leader) {
        long round = leader.majorityRound();
        if (round > leader.rounds.acknowledged()) {
            leader.heardNanos = server.nowNanos();
            long sentAtNanos = leader.rounds.acknowledge(round);
            long startNanos = server.rules.leaseStart(sentAtNanos, server.leaseNowNanos());
            leader.reads.extendLease(startNanos, leaseNanos);
        }
    }
}

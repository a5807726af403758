package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.base.Phrase;
import dev.anachron.base.Value;
import dev.anachron.protocol.raft.CopyMessage.AskCopy;
import dev.anachron.protocol.raft.CopyMessage.TellCopy;
import dev.anachron.protocol.raft.LogEntry.Content;
import dev.anachron.protocol.raft.RaftMessage.AppendEntries;
import dev.anachron.protocol.raft.RaftMessage.AppendReply;
import dev.anachron.protocol.raft.RaftMessage.InstallSnapshot;
import dev.anachron.protocol.raft.RaftMessage.PreVote;
import dev.anachron.protocol.raft.RaftMessage.PreVoteReply;
import dev.anachron.protocol.raft.RaftMessage.RequestVote;
import dev.anachron.protocol.raft.RaftMessage.TimeoutNow;
import dev.anachron.protocol.raft.RaftMessage.VoteReply;
import dev.anachron.protocol.raft.RaftTimer.AnswerReads;
import dev.anachron.protocol.raft.RaftTimer.CheckQuorum;
import dev.anachron.protocol.raft.RaftTimer.ElectionTimeout;
import dev.anachron.protocol.raft.RaftTimer.GiveUpTransfer;
import dev.anachron.protocol.raft.RaftTimer.Heartbeat;
import dev.anachron.protocol.raft.RaftTimer.SendHeartbeat;
import dev.anachron.protocol.raft.RaftTimer.StopWaiting;
import dev.anachron.protocol.raft.RaftTimer.TimeIsPast;
import dev.anachron.protocol.raft.RaftTimer.WriteBehind;
import dev.anachron.spi.Administer;
import dev.anachron.spi.Administer.TransferLeadership;
import dev.anachron.spi.ConsensusState;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.ParallelFlush;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import dev.anachron.spi.Timer;

import org.jspecify.annotations.Nullable;

/**
 * A Raft server: passes each message and timer to the part of the protocol that handles it. In all
 * parts, section numbers are those of the extended paper unless the dissertation is named.
 */
final class RaftNode implements Node {
    private static final Phrase OLD_LEASE = new Phrase("old-lease");

    private final Server server;
    private final Commands commands;
    private final Broadcasts broadcasts;
    private final Heartbeats heartbeats;
    private final Replication replication;
    private final Elections elections;
    private final Reads reads;
    private final Leaseholder leaseholder;
    private final Forwarding forwarding;
    private final Connections connections = new Connections();
    private final CopyReads copyReads;
    private final QuorumReads quorumReads;
    private final Snapshots snapshots;
    private final Membership membership;
    private final Transfer transfer;

    RaftNode(NodeContext context) {
        this.server = new Server(context);
        this.commands = new Commands(server);
        this.broadcasts = new Broadcasts(server);
        this.heartbeats = new Heartbeats(server, broadcasts);
        this.replication = new Replication(server, commands, broadcasts);
        this.elections = new Elections(server, replication, broadcasts);
        this.reads = new Reads(server, broadcasts);
        this.leaseholder = new Leaseholder(server, reads, commands);
        this.forwarding = new Forwarding(server, reads, commands, this::onRequest);
        this.copyReads = new CopyReads(server, reads, forwarding);
        this.quorumReads = new QuorumReads(server, reads);
        this.snapshots = new Snapshots(server);
        this.membership = new Membership(server, replication, broadcasts);
        this.transfer = new Transfer(server, broadcasts);
    }

    @Override
    public void start(Outbox out) {
        server.start(out);
    }

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        switch (message) {
            case RaftMessage ofRaft -> onRaftMessage(from, ofRaft, out);
            case Request _, ForwardMessage _, Routed _ -> onClientMessage(from, message, out);
            case CopyMessage ofRead -> onCopyMessage(from, ofRead, out);
            case TransferLeadership to -> transfer.onTransfer(to, out);
            case Administer change -> membership.onChange(change, out);
            default -> {}
        }
        // An urgent message overtakes a write to the disk, so nothing else may happen beside it.
        if (!message.isUrgent()) {
            finish(out);
        }
    }

    private void onRaftMessage(NodeId from, RaftMessage message, Outbox out) {
        switch (message) {
            case AppendEntries append -> {
                if (replication.onAppendEntries(from, append, out)) {
                    server.freshness.heard(append, server.commitIndex());
                    server.past.closed(server.freshness.closedNanos(), server.replica.applied());
                }
            }
            case AppendReply reply -> {
                replication.onAppendReply(from, reply, out);
                broadcasts.onAppendReply(from, reply);
                reads.answerConfirmed(out);
            }
            case RaftMessage.Heartbeat heartbeat -> heartbeats.onHeartbeat(from, heartbeat, out);
            case RaftMessage.HeartbeatReply reply -> heartbeats.onHeartbeatReply(from, reply);
            case RequestVote ask -> elections.onRequestVote(from, ask, out);
            case VoteReply reply -> elections.onVoteReply(from, reply, out);
            case PreVote ask -> elections.onPreVote(from, ask, out);
            case PreVoteReply reply -> elections.onPreVoteReply(from, reply, out);
            case InstallSnapshot install -> snapshots.onInstallSnapshot(from, install, out);
            case TimeoutNow now -> elections.onTimeoutNow(now, out);
        }
    }

    private void onCopyMessage(NodeId from, CopyMessage message, Outbox out) {
        switch (message) {
            case AskCopy ask -> quorumReads.onAskCopy(from, ask, out);
            case TellCopy copy -> quorumReads.onTellCopy(from, copy, out);
        }
    }

    /** A request, or a message about one that a follower has forwarded. */
    void onClientMessage(NodeId from, Message message, Outbox out) {
        switch (message) {
            case Request request -> {
                if (isNew(from, request)) {
                    onRequest(request, out);
                }
            }
            case ForwardMessage forwarded -> onForwardMessage(from, forwarded, out);
            case Routed answer -> forwarding.onAnswer(from, answer, out);
            default -> {}
        }
    }

    private void onForwardMessage(NodeId from, ForwardMessage message, Outbox out) {
        switch (message) {
            case ForwardMessage.Forward forward -> {
                if (isNew(from, forward.request())) {
                    forwarding.onForward(forward, out);
                }
            }
            case ForwardMessage.ReadIndex index -> forwarding.onReadIndex(from, index, out);
        }
    }

    private boolean isNew(NodeId from, Request request) {
        return server.settings.deduplicate()
                || request.command().readsOnly()
                || connections.isNew(from, request);
    }

    @Override
    public boolean heeds(Administer instruction) {
        return instruction instanceof TransferLeadership to
                ? transfer.isPossible(to)
                : membership.isPossible(instruction);
    }

    @Override
    public @Nullable Message combine(Message first, Message second) {
        return Batching.combine(first, second, server.settings.entriesAtMost());
    }

    Server server() {
        return server;
    }

    /** Adds an entry that is no client's command, as the leader; returns its index. */
    long append(Content content, Outbox out) {
        Leader leader = (Leader) server.role();
        server.append(content, out);
        long index = server.log.lastIndex();
        broadcasts.broadcast(leader, out);
        replication.advanceCommit(leader, out);
        return index;
    }

    private void finish(Outbox out) {
        membership.proceed(out);
        transfer.proceed(out);
        forwarding.proceed(out);
        server.saveVoteIfChanged(out);
        snapshots.takeIfDue(out);
        copyReads.answerCaughtUp(out);
    }

    static boolean isForLeader(ConsistencyLevel level) {
        return level.equals(ConsistencyLevel.STRONG) || isUnchecked(level);
    }

    static boolean isUnchecked(ConsistencyLevel level) {
        return level.equals(ConsistencyLevel.LEADER) || level.equals(ConsistencyLevel.COMMITTED);
    }

    private void onRequest(Request request, Outbox out) {
        boolean read = request.command().readsOnly();
        if ((!read || isForLeader(request.level())) && leaseholder.takes(request, out)) {
            return;
        }
        if (read && request.level().equals(ConsistencyLevel.QUORUM)) {
            quorumReads.onRead(request, out);
        } else if (read && !isForLeader(request.level())) {
            copyReads.onRead(request, out);
        } else if (!(server.role() instanceof Leader leader)) {
            if (!forwarding.forwards(request, out)) {
                server.redirect(request, out);
            }
        } else if (server.nowNanos() < leader.servesFromNanos) {
            server.reasons.refusesDuringOldLease(request, out);
            out.reply(request, new Response.Busy(request.serial(), request.attempt(), OLD_LEASE));
        } else if (read && isUnchecked(request.level())) {
            reads.onUncheckedRead(request, out);
        } else if (read && server.settings.reads() != ReadMode.LOG) {
            reads.onStrongRead(leader, request, out);
        } else if (leader.transferee != null) {
            server.reasons.handsOver(request, leader.transferee, out);
            out.reply(
                    request,
                    new Response.Redirect(request.serial(), request.attempt(), leader.transferee));
        } else {
            onCommand(leader, request, out);
        }
    }

    private void onCommand(Leader leader, Request request, Outbox out) {
        if (commands.onCommand(leader, request, out)) {
            broadcasts.broadcast(leader, out);
            replication.advanceCommit(leader, out);
        }
        server.reasons.waitsForCommit(leader, request, out);
    }

    @Override
    public void onTimer(Timer timer, Outbox out) {
        if (timer instanceof RaftTimer due) {
            switch (due) {
                case SendHeartbeat send -> {
                    heartbeats.onSendHeartbeat(send, out);
                    return; // nothing else may happen beside a write that is under way
                }
                case ElectionTimeout _ -> elections.onElectionTimeout(out);
                case Heartbeat heartbeat -> {
                    broadcasts.onHeartbeat(heartbeat, out);
                    transfer.prefer(out);
                }
                case CheckQuorum check -> elections.onCheckQuorum(check, out);
                case GiveUpTransfer giveUp -> transfer.onGiveUp(giveUp);
                case WriteBehind _ -> server.onWriteBehind(out);
                case AnswerReads answer -> reads.onAnswerReads(answer, out);
                case StopWaiting stop -> copyReads.onStopWaiting(stop, out);
                case TimeIsPast _ -> commands.applyCommitted(out);
            }
        }
        finish(out);
    }

    @Override
    public @Nullable ParallelFlush parallelFlush() {
        return ParallelFlush.isOn(server.context.settings())
                ? new DuringFlush(server, reads, forwarding, this)
                : null;
    }

    @Override
    public NodeState state() {
        return new StateReport(server).state(copyReads.waiting(), quorumReads.asking());
    }

    @Override
    public ConsensusState consensus() {
        return new StateReport(server);
    }

    @Override
    public Value localValue(String key) {
        return server.replica.read(key).value();
    }
}

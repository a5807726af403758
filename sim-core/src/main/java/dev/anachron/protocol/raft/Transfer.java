package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.protocol.raft.RaftMessage.TimeoutNow;
import dev.anachron.protocol.raft.RaftTimer.GiveUpTransfer;
import dev.anachron.spi.Administer.TransferLeadership;
import dev.anachron.spi.Outbox;

import org.jspecify.annotations.Nullable;

/**
 * Hands leadership over to another server, on request or because that is the preferred member (Raft
 * dissertation, section 3.10).
 */
final class Transfer {
    private final Server server;
    private final Broadcasts broadcasts;

    /** What the preferred member must reach, and by when; null before the first heartbeat. */
    private @Nullable Target target;

    private record Target(long term, long round, long commitIndex, long untilNanos) {}

    Transfer(Server server, Broadcasts broadcasts) {
        this.server = server;
        this.broadcasts = broadcasts;
    }

    /** A leader can hand over to another member. */
    boolean isPossible(TransferLeadership transfer) {
        return server.role() instanceof Leader leader
                && server.nowNanos() >= leader.servesFromNanos
                && !transfer.node().equals(server.self())
                && server.isMember(transfer.node())
                && !server.isWitness(transfer.node());
    }

    /** Step 1: the leader takes no more commands, so that the other server can catch up. */
    void onTransfer(TransferLeadership transfer, Outbox out) {
        NodeId to = transfer.node();
        if (server.role() instanceof Leader leader && isPossible(transfer)) {
            leader.transferee = to;
            leader.askedTransferee = false;
            broadcasts.sendNext(leader, to, out);
            out.setTimer(
                    new GiveUpTransfer(server.currentTerm()), server.settings.maxElectionNanos());
            proceed(out);
        }
    }

    /**
     * A leader hands over to the preferred member, if that answers and keeps up with the log. It
     * does not know whether the other one can lead.
     */
    void prefer(Outbox out) {
        NodeId preferred = server.preferred();
        if (preferred == null || !(server.role() instanceof Leader leader)) {
            return;
        }
        TransferLeadership to = new TransferLeadership(preferred);
        Leader.Progress progress = leader.find(to.node());
        if (leader.transferee == null
                && progress != null
                && keepsUp(leader, progress)
                && server.hasCommittedOwnTerm()
                && isPossible(to)) {
            target = null;
            onTransfer(to, out);
        }
    }

    /**
     * A distant or busy member is always a round trip behind. It keeps up if it reaches within an
     * election timeout what the leader had before (as in the dissertation, section 4.2.1).
     */
    private boolean keepsUp(Leader leader, Leader.Progress progress) {
        if (target == null || target.term != leader.term || server.nowNanos() > target.untilNanos) {
            target = new Target(
                    leader.term,
                    leader.rounds.latest(),
                    server.commitIndex(),
                    SimTime.plus(server.nowNanos(), server.settings.maxElectionNanos()));
        }
        return (progress.hasAnswered(leader.rounds.latest() - 1)
                        && progress.matchIndex() >= server.commitIndex())
                || (progress.hasAnswered(target.round)
                        && progress.matchIndex() >= target.commitIndex);
    }

    /**
     * Steps 2 and 3: when the other server has all entries, it is asked to stand for election at
     * once.
     */
    void proceed(Outbox out) {
        if (!(server.role() instanceof Leader leader) || leader.transferee == null) {
            return;
        }
        Leader.Progress progress = leader.find(leader.transferee);
        boolean complete = progress != null && progress.matchIndex() == server.log.lastIndex();
        if (complete && !leader.askedTransferee) {
            leader.askedTransferee = true;
            leader.hasSentTimeoutNow = true;
            out.send(leader.transferee, new TimeoutNow(server.currentTerm()));
        }
    }

    /** The other server was not elected within an election timeout, and the leader continues. */
    void onGiveUp(GiveUpTransfer giveUp) {
        if (server.role() instanceof Leader leader && giveUp.term() == server.currentTerm()) {
            leader.transferee = null;
        }
    }
}

package dev.anachron.protocol.raft;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.protocol.raft.RaftTimer.AnswerReads;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Store;

/**
 * Answers reads without appending to the log (Raft paper, section 8; dissertation, section 6.4).
 * For a strong read, the leader makes sure that it still leads: by a round of heartbeats (read
 * index), or by its lease.
 */
final class Reads {
    private final Server server;
    private final Broadcasts broadcasts;

    Reads(Server server, Broadcasts broadcasts) {
        this.server = server;
        this.broadcasts = broadcasts;
    }

    void onStrongRead(Leader leader, Request request, Outbox out) {
        switch (server.settings.reads()) {
            case LOCAL -> onUncheckedRead(request, out);
            case LEASE -> onLeaseRead(leader, request, out);
            case READ_INDEX, LOG -> confirmLeadership(leader, request, out);
        }
    }

    void onUncheckedRead(Request request, Outbox out) {
        if (server.awaitsContact) {
            refuseUntilContact(request, out);
        } else if (server.showsWholeLog(request.level())) {
            answerFromLog(request, new ReadBasis.Unchecked(), out);
        } else {
            answer(request, new ReadBasis.Unchecked(), out);
        }
    }

    /**
     * Answers with the state after the whole log. The trace gives {@code usual} as the reason,
     * unless the value is uncommitted.
     */
    void answerFromLog(Request request, ReadBasis usual, Outbox out) {
        Replica copy = server.uncommitted.all(server);
        Store.Cell cell = copy.read(request.command().key());
        boolean committed = cell.version().position() <= server.commitIndex();
        answer(request, cell, copy.applied(), committed ? usual : new ReadBasis.Uncommitted(), out);
    }

    /**
     * Refuses a read until a leader has brought this server up to date after its start, as Consul
     * does (canServeReadRequest).
     */
    void refuseUntilContact(Request request, Outbox out) {
        out.refuses(
                request.client(),
                to -> to.word("its copy had not been brought up to date since its start"));
        behind(request, server.replica.applied(), out);
    }

    /** Whether a strong read would need neither a message nor a timer. */
    boolean answersAtOnce(Leader leader) {
        return server.settings.reads() == ReadMode.LOCAL
                || (server.settings.reads() == ReadMode.LEASE
                        && server.settings.readBatchNanos() == 0
                        && mayServeUnderLease(leader));
    }

    void answer(Request request, Described how, Outbox out) {
        Store.Cell cell = server.replica.read(request.command().key());
        answer(request, cell, server.replica.applied(), how, out);
    }

    /** Answers with a copy that reflects the log up to {@code applied}. */
    void answer(Request request, Store.Cell cell, Version applied, Described how, Outbox out) {
        out.note(new Fact.Served(request.client(), request.serial(), how));
        out.reply(request, request.done(cell.value(), cell.version(), applied));
    }

    /** Answers that this copy lacks an entry that the session has seen, or is too old. */
    void behind(Request request, Version applied, Outbox out) {
        out.reply(request, new Response.Behind(request.serial(), request.attempt(), applied));
    }

    // Read index: dissertation, section 6.4

    /** Remembers the commit index, and then confirms with a majority that no other server leads. */
    private void confirmLeadership(Leader leader, Request request, Outbox out) {
        broadcasts.broadcast(leader, out);
        leader.reads.confirm(request, leader.rounds.latest(), server.commitIndex());
        answerConfirmed(out);
        server.reasons.waitsForConfirmation(leader, request, out);
    }

    /** Answers the reads whose round a majority has acknowledged by now. */
    void answerConfirmed(Outbox out) {
        if (!(server.role() instanceof Leader leader)
                || leader.reads.confirming() == 0
                || !knowsWhatIsCommitted()) {
            return;
        }
        long round = leader.rounds.acknowledged();
        for (LeaderReads.Confirming read : leader.reads.takeConfirmed(round)) {
            Request request = read.request();
            NodeId follower = request.router();
            Shortcuts.ofRead(server, leader, request.client(), false, out);
            if (server.settings.forward() == ForwardMode.PROPOSE
                    && follower != null
                    && server.isForwarded(request)) {
                // A read that came before its term's first commit has a smaller index than it
                // needs.
                long index = server.log.termAt(read.readIndex()) == server.currentTerm()
                        ? read.readIndex()
                        : server.commitIndex();
                out.send(
                        follower,
                        new ForwardMessage.ReadIndex(request.client(), request.serial(), index));
            } else {
                answer(request, new ReadBasis.ReadIndex(read.readIndex(), read.round()), out);
            }
        }
    }

    private boolean knowsWhatIsCommitted() {
        return server.rules.knowsWhatIsCommitted(server.hasCommittedOwnTerm());
    }

    // Leases: dissertation, section 6.4.1

    private void onLeaseRead(Leader leader, Request request, Outbox out) {
        boolean joinsCheckedBatch =
                server.settings.checkLeaseOnArrival() && leader.reads.isBatchOpen();
        if (!joinsCheckedBatch && !mayServeUnderLease(leader)) {
            confirmLeadership(leader, request, out);
            return;
        }
        boolean opened = leader.reads.addToBatch(request, server.leaseNowNanos());
        if (server.settings.readBatchNanos() == 0) {
            answerBatch(leader, out);
            return;
        }
        server.reasons.waitsForBatch(request, out);
        if (opened) {
            out.setTimer(new AnswerReads(server.currentTerm()), server.settings.readBatchNanos());
        }
    }

    void onAnswerReads(AnswerReads answer, Outbox out) {
        if (server.role() instanceof Leader leader && answer.term() == server.currentTerm()) {
            answerBatch(leader, out);
        }
    }

    private void answerBatch(Leader leader, Outbox out) {
        boolean checkedBefore = server.settings.checkLeaseOnArrival();
        for (Request request : leader.reads.takeBatch()) {
            if (checkedBefore) {
                answer(request, leaseOnArrival(leader), out);
            } else if (mayServeUnderLease(leader)) {
                Shortcuts.ofRead(server, leader, request.client(), true, out);
                answer(request, lease(leader), out);
            } else {
                confirmLeadership(leader, request, out);
            }
        }
    }

    private boolean mayServeUnderLease(Leader leader) {
        return server.rules.mayUseLease(leader.hasSentTimeoutNow)
                && knowsWhatIsCommitted()
                && leader.reads.holdsLease(server.leaseNowNanos());
    }

    private Described lease(Leader leader) {
        return new Fact.Served.UnderLease(new ReadBasis.Lease(
                leader.reads.leaseUntilNanos(),
                server.leaseNowNanos(),
                server.settings.leaseByWallClock()));
    }

    private Described leaseOnArrival(Leader leader) {
        return new Fact.Served.UnderLease(new ReadBasis.LeaseOnArrival(
                server.leaseNowNanos() - leader.reads.batchOpenedNanos()));
    }
}

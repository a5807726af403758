package dev.anachron.protocol.raft;

import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.protocol.raft.RaftMessage.AppendEntries;
import dev.anachron.protocol.raft.RaftTimer.StopWaiting;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.internal.RuleLog;

import java.util.ArrayList;
import java.util.List;

/**
 * Answers session, eventual and bounded reads from this server's own copy of the store. A session
 * read needs a copy that includes the last entry that its client has seen (its token); a bounded
 * read needs a copy that is certainly not too old.
 */
final class CopyReads {
    /** The estimated age for each missing entry: {@link Bug#LAG_ESTIMATE}. */
    private static final long NANOS_PER_ENTRY = SimTime.millis(10);

    private final Server server;
    private final Reads reads;
    private final Forwarding forwarding;
    /** Reads that wait until this server has applied what their sessions have seen. */
    private final List<Request> waiting = new ArrayList<>();

    CopyReads(Server server, Reads reads, Forwarding forwarding) {
        this.forwarding = forwarding;
        this.server = server;
        this.reads = reads;
    }

    int waiting() {
        return waiting.size();
    }

    void onRead(Request request, Outbox out) {
        if (server.awaitsContact) {
            reads.refuseUntilContact(request, out);
        } else if (!server.hasCopy()) {
            server.redirect(request, out);
        } else if (isLost(request.atLeast())) {
            out.reply(
                    request,
                    new Response.Lost(request.serial(), request.attempt(), request.atLeast()));
        } else if (hasApplied(request)) {
            answer(request, out);
        } else if (server.settings.sessionWaitNanos() == 0) {
            reads.behind(request, server.replica.applied(), out);
        } else {
            waiting.removeIf(older -> older.client().equals(request.client()));
            waiting.add(request);
            server.reasons.waitsToCatchUp(request, out);
            out.setTimer(
                    new StopWaiting(request.client(), request.serial(), request.attempt()),
                    server.settings.sessionWaitNanos());
        }
    }

    private boolean hasApplied(Request request) {
        return copy().applied().compareTo(request.atLeast()) >= 0;
    }

    private Replica copy() {
        return server.role() instanceof Leader leader
                ? server.uncommitted.upTo(leader.acknowledgedIndex, server)
                : server.replica;
    }

    private void answerFromCopy(Request request, ReadBasis basis, Outbox out) {
        Replica copy = copy();
        reads.answer(request, copy.read(request.command().key()), copy.applied(), basis, out);
    }

    /**
     * Whether another entry was committed in place of the one that the session has seen. The
     * session's entry was acknowledged before a majority had it. Terms never decrease in a log, so
     * it cannot follow an entry of a later term either.
     */
    private boolean isLost(Version seen) {
        Version applied = server.replica.applied();
        if (seen.position() > applied.position() && seen.epoch() < applied.epoch()) {
            return !server.rules.isSame(seen, applied.epoch());
        }
        return isComparable(seen) && !server.rules.isSame(seen, server.log.termAt(seen.position()));
    }

    private boolean isComparable(Version seen) {
        return seen.position() > server.log.base().position()
                && seen.position() <= copy().applied().position();
    }

    private void answer(Request request, Outbox out) {
        Version seen = request.atLeast();
        if (isComparable(seen) && seen.epoch() != server.log.termAt(seen.position())) {
            RuleLog.note(
                    out,
                    request.client(),
                    "compared the session's token by its index alone, without its term");
        }
        if (request.level().equals(ConsistencyLevel.BOUNDED)) {
            onBoundedRead(request, out);
        } else if (server.showsWholeLog(request.level())) {
            reads.answerFromLog(request, new ReadBasis.Applied(server.replica.applied()), out);
        } else {
            answerFromCopy(request, new ReadBasis.Applied(copy().applied()), out);
        }
    }

    // Sessions

    /** Answers the waiting reads whose entries are applied now. */
    void answerCaughtUp(Outbox out) {
        if (waiting.isEmpty()) {
            return;
        }
        for (Request request : List.copyOf(waiting)) {
            if (hasApplied(request)) {
                waiting.remove(request);
                out.cancelTimer(
                        new StopWaiting(request.client(), request.serial(), request.attempt()));
                onRead(request, out);
            }
        }
    }

    void onStopWaiting(StopWaiting stop, Outbox out) {
        for (Request request : List.copyOf(waiting)) {
            if (stop.isFor(request)) {
                waiting.remove(request);
                reads.behind(request, server.replica.applied(), out);
            }
        }
    }

    // Bounded staleness

    private void onBoundedRead(Request request, Outbox out) {
        long maxNanos = server.settings.maxStalenessNanos();
        if (!server.rules.knowsAgeOfCopy()) {
            long lag = server.freshness.knownLag(server.replica.applied().position());
            if (lag * NANOS_PER_ENTRY <= maxNanos) {
                reads.answer(request, new ReadBasis.Estimated(lag, lag * NANOS_PER_ENTRY), out);
                return;
            }
        }
        if (server.past.isKept() && !(server.role() instanceof Leader)) {
            onPastRead(request, out);
            return;
        }
        long closedNanos = closedNanos();
        long ageNanos = closedNanos == AppendEntries.NOTHING_CLOSED
                ? SimTime.NEVER
                : server.context.clock().interval().latestNanos() - closedNanos;
        if (server.rules.knowsAgeOfCopy() && ageNanos <= maxNanos) {
            answerFromCopy(request, new ReadBasis.Closed(closedNanos, ageNanos), out);
        } else if (server.role() instanceof Leader leader) {
            reads.onStrongRead(leader, request, out);
        } else {
            onOldCopy(request, out);
        }
    }

    private void onOldCopy(Request request, Outbox out) {
        if (!forwarding.forwards(request, out)) {
            server.reasons.refusesOldCopy(request, out);
            reads.behind(request, server.replica.applied(), out);
        }
    }

    /**
     * Reads the state at a closed timestamp, if that is not too old. All entries committed before
     * such a timestamp are applied here.
     */
    private void onPastRead(Request request, Outbox out) {
        Past.State state = server.past.readable();
        long nowNanos = server.context.clock().wallNanos();
        if (state == null
                || nowNanos - state.closedNanos() > server.settings.maxStalenessNanos()
                || state.applied().compareTo(request.atLeast()) < 0) {
            onOldCopy(request, out);
            return;
        }
        RuleLog.note(
                out,
                request.client(),
                "was set to answer from a copy at least "
                        + SimTime.length(server.settings.closedLagNanos()) + " old ('closed-lag')");
        String key = request.command().key();
        reads.answer(
                request,
                server.past.read(key, server.replica.read(key), state),
                state.applied(),
                new ReadBasis.Closed(state.closedNanos(), nowNanos - state.closedNanos()),
                out);
    }

    private long closedNanos() {
        if (!(server.role() instanceof Leader leader)) {
            return server.freshness.closedNanos();
        }
        return server.hasCommittedOwnTerm()
                ? leader.rounds.closedNanos()
                : AppendEntries.NOTHING_CLOSED;
    }
}

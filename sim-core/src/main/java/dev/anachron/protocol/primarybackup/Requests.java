package dev.anachron.protocol.primarybackup;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.protocol.primarybackup.Role.Backup;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.SessionStore;
import dev.anachron.spi.Store;
import dev.anachron.spi.internal.RuleLog;

import org.jspecify.annotations.Nullable;

/**
 * Answers, redirects or refuses the requests of clients. The primary serves changes and strong
 * reads, any node serves other reads.
 */
final class Requests {
    private static final Described HANDING_OVER = to -> to.word("handing-over");
    private static final Described CATCHING_UP = to -> to.word("catching-up");

    private static final Described NO_LOG = to -> to.word("no-log");
    private static final Described THROTTLED = to -> to.word("throttled");

    private final Replica replica;
    private final Replication replication;
    private final LocalReads localReads;

    Requests(Replica replica, Replication replication) {
        this.replica = replica;
        this.replication = replication;
        this.localReads = new LocalReads(replica);
    }

    /** The reason why a node could answer a read. */
    private record Basis(boolean primary, long epoch, Version applied) implements Described {
        @Override
        public void describe(Description to) {
            if (primary) {
                to.word("the primary's own state in epoch").value(epoch);
            } else {
                to.word("what it had applied, up to").value(applied);
            }
        }
    }

    /** The reason for a refusal: the entry that the session has seen is in no current log. */
    private record Abandoned(Version seen) implements Described {
        @Override
        public void describe(Description to) {
            to.value(seen).word("is-not-on-this-timeline");
        }
    }

    void onRequest(Request request, Outbox out) {
        boolean read = request.command().readsOnly();
        if (read && replica.rules.localReads() && !replica.isOnline()) {
            refuseOffline(request, out);
        } else if (read && acceptsAnyCopy(request) && !needsPrimary(request)) {
            onRead(request, out);
        } else if (read && isBounded(request) && replica.isFreshEnough(replica.freshNanos())) {
            onRead(request, out);
        } else if (read && isBounded(request) && !(replica.role() instanceof Primary)) {
            replica.reasons.refusesOldCopy(request, out);
            replyBehind(request, out);
        } else if (read && replica.rules.localReads()) {
            onLocalRead(request, out);
        } else if (!(replica.role() instanceof Primary primary)) {
            replica.reasons.redirects(request, out);
            NodeId knownPrimary = replica.role() instanceof Backup backup ? backup.primary() : null;
            redirect(request, knownPrimary, out);
        } else if (!replication.holdsLease(primary)) {
            replica.reasons.refusesWithoutLease(request, out);
            redirect(request, null, out);
        } else if (read && replica.done() < primary.inherited) {
            replica.reasons.refusesWhileCatchingUp(request, out);
            replyBusy(request, CATCHING_UP, out);
        } else if (read) {
            onRead(request, out);
        } else {
            onChange(primary, request, out);
        }
    }

    static boolean acceptsAnyCopy(Request read) {
        return read.level().equals(ConsistencyLevel.EVENTUAL)
                || read.level().equals(ConsistencyLevel.SESSION);
    }

    /**
     * With an outside log, only read replicas stand in for the primary, and only once the client
     * has tried that.
     */
    boolean needsPrimary(Request read) {
        return replica.rules.outsideLog()
                && ((read.forLeader() && read.attempt() == 1) || !replica.isReadReplica());
    }

    private static boolean isBounded(Request read) {
        return read.level().equals(ConsistencyLevel.BOUNDED);
    }

    private void onChange(Primary primary, Request request, Outbox out) {
        SessionStore.Session session = replica.state().session(request.client());
        boolean deduplicates = replica.rules.deduplicates();
        if (deduplicates && session != null && request.serial() <= session.serial()) {
            if (request.serial() == session.serial()) {
                replica.answer(request, session, out);
            }
        } else if (primary.isUnderWay(request)) {
            replica.reasons.waitsForBackups(request, out);
        } else if (!replication.hasGoodBackup(primary)) {
            out.refuses(request.client(), to -> to.word("no backup had answered it in time"));
            redirect(request, null, out);
        } else if (replica.rules.outsideLog()
                && replica.service != null
                && replica.service.isLogOutOfReach()) {
            replica.reasons.refusesWithoutLog(request, out);
            replyBusy(request, NO_LOG, out);
        } else if (!replication.lagging(primary).isEmpty()) {
            replica.reasons.throttles(request, replication.lagging(primary), out);
            replyBusy(request, THROTTLED, out);
        } else if (primary.successor != null) {
            replica.reasons.handsOver(request, primary.successor, out);
            replyBusy(request, HANDING_OVER, out);
        } else {
            replica.append(
                    primary,
                    new Entry.Change(
                            request.client(),
                            request.serial(),
                            request.command(),
                            replica.wallNanos()),
                    out);
            if (deduplicates) {
                primary.awaits(replica.log.lastPosition(), request);
            } else {
                primary.awaitsCopy(replica.log.lastPosition(), request);
            }
            replication.proceed(primary, out);
            replica.reasons.waitsForBackups(request, out);
        }
    }

    private static void replyBusy(Request request, Described why, Outbox out) {
        out.reply(request, new Response.Busy(request.serial(), request.attempt(), why));
    }

    private static void redirect(Request request, @Nullable NodeId primary, Outbox out) {
        out.reply(request, new Response.Redirect(request.serial(), request.attempt(), primary));
    }

    // Reads. A session's token is the version of the last entry that the session has seen.

    private void onLocalRead(Request read, Outbox out) {
        long position = localReads.lacks(read, replica.applied().position());
        if (position == 0) {
            answer(read, out);
        } else {
            localReads.await(read, position);
            replica.reasons.waitsForChange(read, out);
        }
    }

    /** Whether a local read needs no entry after this position. */
    boolean canReadAt(Request read, long position) {
        return localReads.lacks(read, position) == 0;
    }

    /** Goes on with the local reads that wait no longer. */
    void proceed(Outbox out) {
        localReads.release(read -> {
            if (replica.isOnline()) {
                answer(read, out);
            } else {
                refuseOffline(read, out);
            }
        });
    }

    private void refuseOffline(Request read, Outbox out) {
        replica.reasons.refusesOffline(read, out);
        replyBehind(read, out);
    }

    private void replyBehind(Request read, Outbox out) {
        out.reply(read, new Response.Behind(read.serial(), read.attempt(), replica.applied()));
    }

    private void onRead(Request request, Outbox out) {
        if (replica.isRecovering()) {
            replica.reasons.refusesWhileRecovering(request, out);
            replyBehind(request, out);
        } else if (hasSeen(request.atLeast())) {
            if (out.keepsLog()) {
                noteRule(request, out);
            }
            answerFromSomeCopy(request, out);
        } else if (!isAbandoned(request.atLeast())) {
            replyBehind(request, out);
        } else if (request.level().equals(ConsistencyLevel.SESSION)) {
            out.reply(
                    request,
                    new Response.Lost(request.serial(), request.attempt(), request.atLeast()));
        } else {
            Abandoned why = new Abandoned(request.atLeast());
            out.reply(request, new Response.Refused(request.serial(), request.attempt(), why));
        }
    }

    /**
     * Whether this node has applied exactly the entry of a session's token. The position is not
     * enough: after a failover, another entry may have it.
     */
    private boolean hasSeen(Version token) {
        if (replica.has(Bug.GAPPY_TOKEN)) {
            return token.position()
                    <= Math.max(replica.heardOf(), replica.applied().position());
        }
        boolean reached = token.position() <= replica.applied().position();
        return reached && (replica.has(Bug.TOKEN_WITHOUT_EPOCH) || replica.log.has(token));
    }

    /**
     * Whether the entry of a session's token can no longer arrive: an entry of a later epoch is at
     * or before its position.
     */
    private boolean isAbandoned(Version token) {
        long position = Math.min(token.position(), replica.applied().position());
        return replica.log.versionAt(position).epoch() > token.epoch();
    }

    private void answerFromSomeCopy(Request read, Outbox out) {
        LaggingCopy.State old =
                acceptsAnyCopy(read) ? replica.laggingCopy.draw(read, replica.state()) : null;
        if (old == null) {
            answer(read, out);
            return;
        }
        replica.reasons.answersFromLaggingCopy(read, out);
        Described basis = new Basis(false, replica.epoch(), old.applied());
        out.note(new Fact.Served(read.client(), read.serial(), basis));
        out.reply(read, read.done(old.cell().value(), old.cell().version(), old.applied()));
    }

    private void answer(Request request, Outbox out) {
        Store.Cell cell = replica.state().read(request.command().key());
        boolean primary = replica.role() instanceof Primary;
        Version applied = replica.applied();
        Described basis = new Basis(primary, replica.epoch(), applied);
        boolean leased = replica.rules.fencing() == Rules.Fencing.LEASE
                && replica.service == null
                && primary
                && !acceptsAnyCopy(request);
        out.note(new Fact.Served(
                request.client(),
                request.serial(),
                leased ? new Fact.Served.UnderLease(basis) : basis));
        out.reply(request, request.done(cell.value(), cell.version(), applied));
    }

    /** Says why the answer to a read may be old. */
    private void noteRule(Request read, Outbox out) {
        long applied = replica.applied().position();
        if (read.atLeast().position() > applied) {
            RuleLog.note(
                    out,
                    read.client(),
                    "compared the session's token with the furthest entry that it had received, not with what it had applied");
        } else if (!replica.log.has(read.atLeast())) {
            RuleLog.note(
                    out,
                    read.client(),
                    "compared the session's token by its position alone, without its epoch");
        } else if (replica.role() instanceof Backup
                && replica.rules.replayNanos() > 0
                && applied < replica.log.lastPosition()) {
            RuleLog.note(
                    out,
                    read.client(),
                    "was set to execute each entry only "
                            + SimTime.length(replica.rules.replayNanos()) + " after receiving it");
        }
    }
}

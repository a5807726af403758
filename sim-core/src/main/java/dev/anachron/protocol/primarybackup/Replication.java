package dev.anachron.protocol.primarybackup;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Acknowledge;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Applied;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Commit;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Missing;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Replicate;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Superseded;
import dev.anachron.protocol.primarybackup.PrimaryBackupTimer.Degrade;
import dev.anachron.protocol.primarybackup.PrimaryBackupTimer.Heartbeat;
import dev.anachron.protocol.primarybackup.PrimaryBackupTimer.Replay;
import dev.anachron.protocol.primarybackup.Rules.Acknowledges;
import dev.anachron.spi.Outbox;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Both sides of replication: the primary sends its log, and backups store and acknowledge it. The
 * primary does not wait for answers, and starts again from the position at which a backup misses an
 * entry. This class also decides when a change is done, which means that its client gets the
 * answer, and whether the primary still holds its lease.
 */
final class Replication {
    private final Replica replica;
    private final Rules rules;

    /** The primary from which this backup takes nothing more, since it has lost entries. */
    private @Nullable Incarnation refusedPrimary;

    private final Reconnection reconnection;

    Replication(Replica replica) {
        this.replica = replica;
        this.rules = replica.rules;
        this.reconnection = new Reconnection(rules.reconnectNanos());
    }

    // Backups

    void onReplicate(NodeId from, Replicate message, Outbox out) {
        if (message.epoch() < replica.epoch()) {
            replica.reasons.refusesOldEpoch(from, out);
            out.send(from, new Superseded(replica.epoch()));
            return;
        }
        boolean rival = replica.role() instanceof Primary && message.epoch() == replica.epoch();
        if (rival || replica.ignoresLaterEpochs()) {
            replica.reasons.staysPrimary(from, message.epoch(), out);
            return;
        }
        replica.hear(from, message.epoch(), out);
        if (!reconnection.admits(message.sender(), replica.nowNanos())) {
            replica.reasons.waitsToReconnect(from, out);
        } else if (LostEntries.areResentBy(message, replica.log)) {
            replica.reasons.refusesLostEntries(from, out);
        } else if (stopsFollowing(message)) {
            replica.reasons.keepsLostEntries(from, out);
            // The backup still replays what it has.
            replica.doneUpTo(replica.log.lastPosition(), out);
        } else {
            appendEntries(from, message, out);
        }
    }

    /**
     * Replication ends with an error if a backup is ahead of its primary (PostgreSQL, walsender.c:
     * "ahead of the WAL flush position"; MySQL: "Replica has more GTIDs than the source has").
     */
    private boolean stopsFollowing(Replicate message) {
        if (rules.backupAhead() == Rules.BackupAhead.STOPS
                && LostEntries.areIn(replica.log, message)) {
            refusedPrimary = message.sender();
        }
        return message.sender().equals(refusedPrimary);
    }

    private void appendEntries(NodeId from, Replicate message, Outbox out) {
        replica.markHeardOf(message.lastPosition());
        if (!replica.log.has(message.previous(), message.previousAuthor())) {
            replica.reasons.refusesEntries(from, out);
            long resumeAt = replica.log.resumeAt(message.previous().position());
            out.send(from, new Missing(replica.epoch(), resumeAt));
            return;
        }
        for (Entry entry : message.entries()) {
            accept(entry, out);
        }
        if (LostEntries.areIn(replica.log, message)) {
            // Redis, "Safety of replication when master has persistence turned off".
            replica.truncate(message.lastPosition() + 1, out);
        }
        boolean acksWhenApplied = rules.acknowledges() == Acknowledges.APPLIED;
        if (rules.replays() && message.lastPosition() > replica.done()) {
            Replay replay =
                    new Replay(replica.epoch(), message.lastPosition(), from, message.sentNanos());
            out.setTimer(replay, rules.replayNanos());
            if (acksWhenApplied) {
                replica.reasons.waitsForReplay(from, out);
                return; // the backup acknowledges after the replay
            }
        } else {
            long appliesUpTo = acksWhenApplied ? message.lastPosition() : message.done();
            replica.doneUpTo(Math.min(appliesUpTo, message.lastPosition()), out);
        }
        if (replica.committed() >= message.done()) {
            replica.markFreshAt(message.wallNanos());
        }
        acknowledge(from, message.lastPosition(), message.sentNanos(), out);
    }

    private void acknowledge(NodeId primary, long upTo, long sentNanos, Outbox out) {
        out.send(primary, new Acknowledge(replica.epoch(), upTo, sentNanos));
    }

    /** A backup that lacks the entry learns of it with the next {@link Replicate}. */
    void onCommit(NodeId primary, Commit commit, Outbox out) {
        if (commit.epoch() == replica.epoch()
                && replica.role() instanceof Role.Backup
                && replica.log.has(commit.done(), commit.author())) {
            replica.doneUpTo(commit.done().position(), out);
            if (rules.localReads()) {
                out.send(primary, new Applied(replica.epoch(), commit.done().position()));
            }
        }
    }

    /**
     * A standby that replays its log shows a change even if no client has been told yet that it is
     * done.
     */
    void onReplay(Replay replay, Outbox out) {
        if (replay.epoch() != replica.epoch() || replica.log.lastPosition() < replay.upTo()) {
            return; // another primary's log has replaced this one
        }
        replica.doneUpTo(replay.upTo(), out);
        if (rules.acknowledges() == Acknowledges.APPLIED) {
            acknowledge(replay.primary(), replay.upTo(), replay.sentNanos(), out);
        }
    }

    /** The primary's entry replaces another one at its position, and all that follow this one. */
    private void accept(Entry entry, Outbox out) {
        if (replica.log.has(entry.version(), entry.author())) {
            return;
        }
        if (entry.position() <= replica.log.lastPosition()) {
            replica.truncate(entry.position(), out);
        }
        if (rules.acknowledges() == Acknowledges.RECEIVED) {
            replica.storeLater(entry, out);
        } else {
            replica.store(entry, out);
        }
    }

    // The primary

    /** This node is the primary from now on, or again. */
    void begin(Primary primary, Outbox out) {
        advance(primary, out);
        sendHeartbeat(primary, out);
        if (rules.shipNanos() > 0) {
            awaitShipping(out);
        }
    }

    /**
     * Sets the timer to just after the next multiple of the period, when a disk with the same
     * period has flushed.
     */
    private void awaitShipping(Outbox out) {
        long passedNanos = Math.floorMod(replica.nowNanos(), rules.shipNanos());
        out.setTimer(PrimaryBackupTimer.Ship.ONLY, rules.shipNanos() - passedNanos + 1);
    }

    void onShip(Outbox out) {
        if (replica.role() instanceof Primary primary) {
            if (primary.shipped < replica.log.lastPosition()) {
                primary.shipped = replica.log.lastPosition();
                broadcast(primary, out);
            }
            awaitShipping(out);
        }
    }

    /** Sends new entries of the log. */
    void proceed(Primary primary, Outbox out) {
        advance(primary, out);
        if (rules.shipNanos() == 0) {
            broadcast(primary, out);
        }
    }

    void onHeartbeat(Heartbeat heartbeat, Outbox out) {
        if (replica.role() instanceof Primary primary && heartbeat.epoch() == replica.epoch()) {
            sendHeartbeat(primary, out);
        }
    }

    private void sendHeartbeat(Primary primary, Outbox out) {
        if (rules.usesWallClock() && holdsLease(primary) && replica.done() >= primary.inherited) {
            replica.markFreshAt(replica.wallNanos());
        }
        broadcast(primary, out);
        if (rules.localReads() && replica.done() < replica.committed()) {
            tellCommit(primary, out); // the first one or its answer may be lost
        }
        out.setTimer(new Heartbeat(replica.epoch()), rules.heartbeatNanos());
    }

    private void broadcast(Primary primary, Outbox out) {
        primary.backups().forEach((backup, progress) -> send(primary, backup, progress, out));
    }

    private void send(Primary primary, NodeId backup, Primary.Progress progress, Outbox out) {
        Log log = replica.log;
        long last = rules.shipNanos() > 0 ? primary.shipped : log.lastPosition();
        out.send(
                backup,
                new Replicate(
                        replica.epoch(),
                        primary.incarnation,
                        log.versionAt(progress.next - 1),
                        log.authorAt(progress.next - 1),
                        log.between(progress.next, last),
                        replica.committed(),
                        replica.nowNanos(),
                        replica.wallNanos()));
        progress.next = last + 1;
    }

    void onAcknowledge(NodeId backup, Acknowledge message, Outbox out) {
        Primary.Progress progress = progressOf(backup, message);
        if (progress != null
                && replica.role() instanceof Primary primary
                && !LostEntries.areAcknowledgedBy(message, primary, replica.log)) {
            progress.acknowledged = Math.max(progress.acknowledged, message.upTo());
            progress.heardNanos = Math.max(progress.heardNanos, message.sentNanos());
            readmit(backup, progress);
            advanceAndTell(primary, out);
        }
    }

    void onApplied(NodeId backup, Applied message, Outbox out) {
        Primary.Progress progress = progressOf(backup, message);
        if (progress != null && replica.role() instanceof Primary primary) {
            progress.applied = Math.max(progress.applied, message.upTo());
            advanceAndTell(primary, out);
        }
    }

    /**
     * An offline backup that answers promptly is first awaited again, and is online once it has all
     * changes that it missed.
     */
    private void readmit(NodeId backup, Primary.Progress progress) {
        OutsideService service = replica.service;
        if (service == null || service.isOnline(backup) || service.epoch() != replica.epoch()) {
            return;
        }
        if (!progress.awaited
                && progress.heardNanos >= replica.nowNanos() - rules.minSuspectNanos()) {
            progress.awaited = true;
            progress.onlineAt = replica.log.lastPosition();
        }
        if (progress.awaited && progress.acknowledged >= progress.onlineAt) {
            service.bringOnline(backup);
        }
    }

    void onMissing(NodeId backup, Missing message, Outbox out) {
        Primary.Progress progress = progressOf(backup, message);
        if (progress != null && replica.role() instanceof Primary primary) {
            progress.next = Math.min(progress.next, message.from());
            send(primary, backup, progress, out);
        }
    }

    private Primary.@Nullable Progress progressOf(NodeId backup, PrimaryBackupMessage message) {
        return replica.role() instanceof Primary primary && message.epoch() == replica.epoch()
                ? primary.find(backup)
                : null;
    }

    // What clients may be told

    /**
     * A client gets its answer when enough backups have its change. Entries of an earlier epoch
     * count only together with one of this epoch; until then, nodes may still prefer another log to
     * this one.
     */
    private void advance(Primary primary, Outbox out) {
        long last = replica.log.lastPosition();
        long before = replica.done();
        long acknowledged = rules.waitsFor() == Rules.Wait.SYNC && !rules.has(Bug.ACK_HALF)
                ? primary.acknowledgedByAwaited(last)
                : primary.acknowledgedBy(rules.needed(primary.size()), last);
        if (acknowledged == last) {
            primary.degraded = false;
        }
        long reached = primary.degraded ? last : acknowledged;
        if (replica.log.versionAt(reached).epoch() == replica.epoch()) {
            replica.doneUpTo(reached, out);
        }
        if (rules.localReads()) {
            replica.show(primary.appliedByAwaited(replica.committed()), out);
        }
        if (rules.degradeNanos() > 0) {
            updateDegradeTimer(primary, before, out);
        }
    }

    /**
     * Also tells the backups of a new commit. Otherwise they would show a change only with the next
     * change or heartbeat.
     */
    void advanceAndTell(Primary primary, Outbox out) {
        long before = replica.committed();
        advance(primary, out);
        if (replica.committed() > before && !rules.showsWholeLog()) {
            tellCommit(primary, out);
        }
    }

    private void tellCommit(Primary primary, Outbox out) {
        long done = replica.committed();
        Commit commit = new Commit(
                replica.epoch(), replica.log.versionAt(done), replica.log.authorAt(done));
        primary.backups().keySet().forEach(backup -> out.send(backup, commit));
    }

    /**
     * Semi-synchronous replication waits for a limited time only, and then continues without
     * acknowledgements.
     */
    private void updateDegradeTimer(Primary primary, long before, Outbox out) {
        Degrade timer = new Degrade(replica.epoch());
        boolean waits = replica.done() < replica.log.lastPosition();
        if (waits && (!primary.impatient || replica.done() > before)) {
            out.setTimer(timer, rules.degradeNanos());
        } else if (!waits && primary.impatient) {
            out.cancelTimer(timer);
        }
        primary.impatient = waits;
    }

    void onDegrade(Degrade timer, Outbox out) {
        if (replica.role() instanceof Primary primary && timer.epoch() == replica.epoch()) {
            primary.degraded = holdsLease(primary); // without one it may not answer clients alone
            primary.impatient = false;
            advanceAndTell(primary, out);
        }
    }

    /**
     * The backups that lack a change which is older than 'max-staleness', if the primary throttles.
     */
    List<NodeId> lagging(Primary primary) {
        if (!rules.throttles()) {
            return List.of();
        }
        long last = replica.log.lastPosition();
        for (long next = primary.acknowledgedByAwaited(last) + 1; next <= last; next++) {
            if (replica.log.get(next).content() instanceof Entry.Change change) {
                return replica.wallNanos() - change.madeNanos() > rules.maxStalenessNanos()
                        ? primary.lacking(next)
                        : List.of();
            }
        }
        return List.of();
    }

    /**
     * Whether some backup's next answer is not overdue by more than the greatest lag (Redis,
     * refreshGoodSlavesCount).
     */
    boolean hasGoodBackup(Primary primary) {
        return rules.maxLagNanos() == SimTime.NEVER
                || primary.heardByNanos(1)
                        >= replica.nowNanos() - rules.heartbeatNanos() - rules.maxLagNanos();
    }

    /**
     * Whether no other node can be the primary, if clocks are right: a majority has answered so
     * recently that none of these nodes can have promised another epoch since.
     */
    boolean holdsLease(Primary primary) {
        OutsideService service = replica.service;
        if (rules.outsideLog() && service != null) {
            return service.epoch() == replica.epoch() && !service.isSessionOver();
        }
        if (rules.fencing() != Rules.Fencing.NONE && service != null) {
            return service.epoch() == replica.epoch();
        }
        if (rules.fencing() == Rules.Fencing.LEASE && rules.failover() == Rules.Failover.WATCHERS) {
            return replica.isWatched();
        }
        int others = replica.context.majority() - 1;
        if (rules.fencing() != Rules.Fencing.LEASE || others == 0) {
            return true;
        }
        long heardNanos = primary.heardByNanos(others);
        return heardNanos != Long.MIN_VALUE
                && replica.nowNanos() < replica.leaseUntilNanos(heardNanos);
    }
}

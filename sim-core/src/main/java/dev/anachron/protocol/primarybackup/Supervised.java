package dev.anachron.protocol.primarybackup;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Agreed;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Missed;
import dev.anachron.protocol.primarybackup.PrimaryBackupTimer.Look;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.internal.Heartbeats;
import dev.anachron.spi.internal.RuleLog;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A node's part in failover by an {@link OutsideService}: it reports to the service, takes silent
 * backups offline, and takes over as primary. A primary that is down is always replaced. One that
 * is cut off is replaced only if clients want changes on the other side, and that side has more
 * nodes, or as many and all the clients. The successor is the first node in the scenario that is
 * online, whatever its log has. With an outside log, the larger side needs no clients.
 */
final class Supervised {
    private final Replica replica;
    private final Replication replication;
    private final OutsideService service;

    /**
     * This backup and the others that have told it that they miss the primary; empty while it hears
     * the primary.
     */
    private final Set<NodeId> suspecting = new LinkedHashSet<>();

    private long missedEpoch;

    /** Whether clients have had another 'failover-after' to reach the missing primary. */
    private boolean overdue;

    Supervised(Replica replica, Replication replication, OutsideService service) {
        this.replica = replica;
        this.replication = replication;
        this.service = service;
    }

    /**
     * Takes the role that the service has given it. With any fencing, an old primary already
     * refuses requests before that.
     */
    void obey(Outbox out) {
        if (service.epoch() <= replica.epoch()) {
            return;
        }
        if (service.primary().equals(replica.self())) {
            replication.begin(replica.lead(service.epoch(), out), out);
        } else if (!(replica.role() instanceof Primary)
                || replica.rules.fencing() != Rules.Fencing.NONE) {
            RuleLog.note(
                    out,
                    replica.self(),
                    "learnt from the service outside the cluster that " + service.primary()
                            + " was the primary");
            replica.follow(service.epoch(), service.primary(), out);
        }
    }

    void onReplicate() {
        if (replica.trustsPrimary()) {
            suspecting.clear();
            service.onPrimaryHeard(replica.self());
        }
    }

    void onAcknowledge(NodeId backup) {
        if (replica.self().equals(service.primary())) {
            service.onBackupHeard(backup);
        }
    }

    void onRequest(Request request, Outbox out) {
        if (replica.self().equals(service.primary())) {
            service.onPrimaryAsked(request.client().owner());
        } else if (!request.command().readsOnly() || replica.rules.outsideLog()) {
            service.onChangeWanted(replica.self(), request.client().owner());
            takeOverIfChosen(out);
        }
    }

    void onLook(Outbox out) {
        obey(out);
        service.report(replica.self());
        out.setTimer(Look.ONLY, replica.rules.heartbeatNanos());
        if (replica.role() instanceof Primary primary) {
            dropSilentBackups(primary, out);
        } else {
            takeOverIfChosen(out);
        }
    }

    // The primary

    /**
     * Dynamic quorum: with 'sync', a majority stays online. With 'throttle', the primary waits for
     * a backup that lags.
     */
    private void dropSilentBackups(Primary primary, Outbox out) {
        if (replica.rules.throttles() || replica.epoch() < service.epoch()) {
            return;
        }
        long patienceNanos = replica.rules.minSuspectNanos();
        boolean sync = replica.rules.waitsFor() == Rules.Wait.SYNC;
        for (NodeId backup : primary.silentSince(replica.nowNanos() - patienceNanos)) {
            // A majority must have gone on answering, or else the primary itself may be cut off.
            List<NodeId> silent = primary.silentSince(primary.heardNanos(backup) + patienceNanos);
            if (isMajorityWithout(silent) || (!sync && service.isDown(backup))) {
                drop(primary, backup, out);
            }
        }
        if (replica.rules.noticesCrashes()) {
            List<NodeId> crashed = Heartbeats.silent(out, primary.awaited()).stream()
                    .filter(Heartbeats.Silent::crashed)
                    .map(Heartbeats.Silent::node)
                    .toList();
            if (!sync || isMajorityWithout(crashed)) {
                crashed.forEach(backup -> drop(primary, backup, out));
            }
        }
    }

    private boolean isMajorityWithout(List<NodeId> missed) {
        return service.online().stream().filter(node -> !missed.contains(node)).count()
                >= replica.context.majority();
    }

    private void drop(Primary primary, NodeId backup, Outbox out) {
        service.takeOffline(backup);
        primary.leaveOut(backup);
        replication.advanceAndTell(primary, out);
    }

    // Backups

    void onSuspect(Outbox out) {
        if (replica.role() instanceof Primary) {
            return;
        }
        overdue = missesPrimary();
        missedEpoch = replica.epoch();
        if (!overdue) {
            service.onSuspicion(replica.self());
        }
        suspecting.clear();
        suspecting.add(replica.self());
        replica.setSuspectTimer(out);
        replica.context.peers().stream()
                .filter(peer -> !peer.equals(service.primary()))
                .forEach(peer -> out.send(peer, new Missed(replica.epoch(), service.primary())));
        takeOverIfChosen(out);
        if (!(replica.role() instanceof Primary)) {
            replica.reasons.waitsForService(service.primary(), out);
        }
    }

    void onMissed(NodeId from, Missed missed, Outbox out) {
        if (missed.epoch() == missedEpoch && missesPrimary()) {
            out.send(from, new Agreed(missed.epoch()));
            suspecting.add(from);
            takeOverIfChosen(out);
        }
    }

    void onAgreed(NodeId from, Agreed agreed, Outbox out) {
        if (agreed.epoch() == missedEpoch && missesPrimary()) {
            suspecting.add(from);
            takeOverIfChosen(out);
        }
    }

    private boolean missesPrimary() {
        return !suspecting.isEmpty() && missedEpoch == service.epoch();
    }

    private void takeOverIfChosen(Outbox out) {
        NodeId old = service.primary();
        boolean down = service.isDown(old);
        if (!missesPrimary()
                || !(down || isCutOff())
                || !isNextPrimary(
                        node -> !service.isDown(node) && (down || suspecting.contains(node)))) {
            return;
        }
        int remaining = service.online().size() - 1;
        if (replica.rules.waitsFor() != Rules.Wait.SYNC
                || remaining
                        >= Math.min(
                                replica.context.majority(),
                                replica.context.peers().size())) {
            service.takeOffline(old);
        }
        service.appoint(replica.self());
        RuleLog.note(
                out,
                replica.self(),
                "was next by priority when the service outside the cluster found " + old
                        + (down ? " down" : " cut off"));
        obey(out);
    }

    private boolean isCutOff() {
        List<NodeId> running =
                service.online().stream().filter(node -> !service.isDown(node)).toList();
        long suspectingCount = running.stream().filter(suspecting::contains).count();
        long others = running.size() - suspectingCount;
        List<NodeId> wanting = service.clientsThatWantChangesAt(suspecting);
        if (replica.rules.outsideLog()) {
            return suspectingCount > others
                    || (suspectingCount == others
                            && !wanting.isEmpty()
                            && service.isPrimaryDeserted());
        }
        Set<NodeId> served = service.clientsOfPrimarySinceSuspicion(replica.self());
        // With 'sync', a primary that is cut off is of no use even to the clients that reach it.
        boolean wanted = replica.rules.waitsFor() == Rules.Wait.SYNC
                ? !wanting.isEmpty()
                : !served.containsAll(wanting);
        boolean deserted = overdue && served.isEmpty();
        return wanted && (suspectingCount > others || (suspectingCount == others && deserted));
    }

    /**
     * Whether this node is the first available one. If no limit on lost changes is promised, a node
     * that is offline is better than none.
     */
    private boolean isNextPrimary(Predicate<NodeId> available) {
        List<NodeId> online = service.online().stream().filter(available).toList();
        boolean anyNode = online.isEmpty()
                && replica.rules.waitsFor() == Rules.Wait.ASYNC
                && !replica.rules.throttles();
        return (anyNode ? replica.context.nodes() : online)
                .stream().filter(available).limit(1).anyMatch(replica.self()::equals);
    }
}

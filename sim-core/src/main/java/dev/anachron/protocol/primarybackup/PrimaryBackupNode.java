package dev.anachron.protocol.primarybackup;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Acknowledge;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Agreed;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Applied;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Appoint;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Commit;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Lease;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Missed;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Missing;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Ping;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Promise;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Promote;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Propose;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Replicate;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Superseded;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.TakeOver;
import dev.anachron.protocol.primarybackup.PrimaryBackupTimer.Degrade;
import dev.anachron.protocol.primarybackup.PrimaryBackupTimer.GiveUpSwitchover;
import dev.anachron.protocol.primarybackup.PrimaryBackupTimer.Heartbeat;
import dev.anachron.protocol.primarybackup.PrimaryBackupTimer.Look;
import dev.anachron.protocol.primarybackup.PrimaryBackupTimer.Replay;
import dev.anachron.protocol.primarybackup.PrimaryBackupTimer.Suspect;
import dev.anachron.protocol.primarybackup.PrimaryBackupTimer.WriteBehind;
import dev.anachron.spi.Administer;
import dev.anachron.spi.Administer.TransferLeadership;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.ParallelFlush;
import dev.anachron.spi.Request;
import dev.anachron.spi.Timer;

import org.jspecify.annotations.Nullable;

/** A node: passes each message and timer to the part of the protocol that handles it. */
final class PrimaryBackupNode implements Node {
    private final Replica replica;
    private final Replication replication;
    private final Failover failover;
    private final Switchover switchover;
    private final Requests requests;
    private final Watched watched;
    private final @Nullable Supervised supervised;

    PrimaryBackupNode(NodeContext cluster, Rules rules, @Nullable OutsideService service) {
        NodeContext context = new NodeContext(
                cluster.self(),
                rules.replicas(cluster.nodes()),
                cluster.regions(),
                cluster.random(),
                cluster.clock(),
                cluster.settings(),
                cluster.saved());
        this.replica = new Replica(context, service);
        replica.reasons.watchedBy(replica.rules.watchers(cluster.nodes()));
        this.replication = new Replication(replica);
        this.watched = new Watched(replica, replication);
        this.failover = new Failover(replica, replication);
        this.switchover = new Switchover(replica);
        this.requests = new Requests(replica, replication);
        this.supervised = service == null ? null : new Supervised(replica, replication, service);
    }

    @Override
    public void start(Outbox out) {
        replica.start(out);
        Role restored = replica.role();
        if (supervised != null) {
            supervised.obey(out);
        }
        if (replica.role().equals(restored) && restored instanceof Primary primary) {
            replica.reopenEpoch(primary, out);
            if (replica.rules.recoversAlone()) {
                replica.doneUpTo(replica.log.lastPosition(), out);
            }
            replication.begin(primary, out);
        }
        if (supervised != null) {
            supervised.onLook(out);
        }
    }

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        switch (message) {
            case PrimaryBackupMessage peerMessage -> onPeerMessage(from, peerMessage, out);
            case Request request -> {
                if (supervised != null) {
                    supervised.onRequest(request, out);
                }
                requests.onRequest(request, out);
            }
            case TransferLeadership to -> switchover.onTransfer(to, out);
            default -> {}
        }
        requests.proceed(out);
    }

    private void onPeerMessage(NodeId from, PrimaryBackupMessage message, Outbox out) {
        switch (message) {
            case Replicate replicate -> {
                replication.onReplicate(from, replicate, out);
                if (supervised != null) {
                    supervised.onReplicate();
                }
            }
            case Acknowledge acknowledge -> {
                replication.onAcknowledge(from, acknowledge, out);
                if (supervised != null) {
                    supervised.onAcknowledge(from);
                }
                switchover.proceed(out);
            }
            case Commit commit -> replication.onCommit(from, commit, out);
            case Applied applied -> {
                replication.onApplied(from, applied, out);
                switchover.proceed(out);
            }
            case Missing missing -> replication.onMissing(from, missing, out);
            case Superseded superseded -> failover.onSuperseded(from, superseded, out);
            case TakeOver takeOver -> failover.onTakeOver(takeOver, out);
            case Propose propose -> failover.onPropose(from, propose, out);
            case Promise promise -> failover.onPromise(from, promise, out);
            case Ping _ -> watched.onPing(from, out);
            case Lease lease -> replica.heardBy(from, lease.sentNanos());
            case Appoint appoint -> watched.onAppoint(appoint, out);
            case Promote promote -> failover.onPromote(promote, out);
            case Missed missed -> {
                if (supervised != null) {
                    supervised.onMissed(from, missed, out);
                }
            }
            case Agreed agreed -> {
                if (supervised != null) {
                    supervised.onAgreed(from, agreed, out);
                }
            }
            case PrimaryBackupMessage.Report _ -> {} // for watchers
        }
    }

    @Override
    public void onTimer(Timer timer, Outbox out) {
        if (timer instanceof PrimaryBackupTimer due) {
            switch (due) {
                case Heartbeat heartbeat -> replication.onHeartbeat(heartbeat, out);
                case Degrade degrade -> replication.onDegrade(degrade, out);
                case GiveUpSwitchover giveUp -> switchover.onGiveUp(giveUp);
                case Look _ -> {
                    if (supervised != null) {
                        supervised.onLook(out);
                    }
                }
                case Suspect _ when supervised != null -> supervised.onSuspect(out);
                case Suspect _ -> failover.onSuspect(out);
                case PrimaryBackupTimer.Ship _ -> replication.onShip(out);
                case WriteBehind _ -> replica.onWriteBehind(out);
                case Replay replay -> replication.onReplay(replay, out);
                case PrimaryBackupTimer.TellOldPrimary _ -> {} // only watchers set this timer
            }
        }
        requests.proceed(out);
    }

    @Override
    public boolean heeds(Administer instruction) {
        return instruction instanceof TransferLeadership to && switchover.isPossible(to);
    }

    @Override
    public @Nullable ParallelFlush parallelFlush() {
        return ParallelFlush.isOn(replica.context.settings())
                ? new DuringFlush(replica, replication, requests)
                : null;
    }

    @Override
    public NodeState state() {
        return new StateReport(replica).state();
    }

    @Override
    public @Nullable Message combine(Message first, Message second) {
        return first instanceof Replicate earlier && second instanceof Replicate next
                ? earlier.followedBy(next)
                : null;
    }

    @Override
    public Value localValue(String key) {
        return replica.state().read(key).value();
    }
}

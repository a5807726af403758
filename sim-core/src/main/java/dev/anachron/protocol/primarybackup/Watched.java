package dev.anachron.protocol.primarybackup;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Appoint;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.Report;
import dev.anachron.spi.Outbox;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The replica's side of watching: it reports to each {@link Watcher}, and leads or follows as they
 * decide.
 */
record Watched(Replica replica, Replication replication) {

    void onPing(NodeId watcher, Outbox out) {
        out.send(
                watcher,
                new Report(
                        replica.epoch(),
                        replica.role() instanceof Primary,
                        replica.log.last(),
                        replica.done(),
                        replica.role() instanceof Primary primary ? inSync(primary) : List.of(),
                        replica.rules.asksReplicas() && replica.trustsPrimary(),
                        replica.nowNanos()));
    }

    private List<NodeId> inSync(Primary primary) {
        return replica.context.peers().stream()
                .filter(backup -> isInSync(primary.find(backup)))
                .toList();
    }

    /**
     * A backup is in sync if it has all changes of which clients could know. An asynchronous one
     * never has them under load, so it suffices that it had the whole log lately (Kafka's
     * replica.lag.time.max.ms).
     */
    private boolean isInSync(Primary.@Nullable Progress backup) {
        return backup != null
                && (backup.acknowledged >= replica.done()
                        || (replica.rules.waitsFor() == Rules.Wait.ASYNC
                                && backup.heardNanos
                                        >= replica.nowNanos() - replica.rules.minSuspectNanos()));
    }

    void onAppoint(Appoint message, Outbox out) {
        if (message.epoch() <= replica.epoch()) {
            return;
        }
        if (message.primary().equals(replica.self())) {
            replication.begin(replica.lead(message.epoch(), out), out);
        } else {
            replica.follow(message.epoch(), message.primary(), out);
        }
    }
}

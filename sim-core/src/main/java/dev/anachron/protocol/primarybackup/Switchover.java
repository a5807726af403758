package dev.anachron.protocol.primarybackup;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.primarybackup.PrimaryBackupMessage.TakeOver;
import dev.anachron.protocol.primarybackup.PrimaryBackupTimer.GiveUpSwitchover;
import dev.anachron.spi.Administer.TransferLeadership;
import dev.anachron.spi.Outbox;

/**
 * A planned change of primary, for example for maintenance. The old primary stops before the new
 * one begins, so nothing is lost, however the log is replicated.
 */
record Switchover(Replica replica) {

    boolean isPossible(TransferLeadership to) {
        return replica.role() instanceof Primary primary && primary.find(to.node()) != null;
    }

    /** The primary accepts no more changes, so that the other node can catch up. */
    void onTransfer(TransferLeadership to, Outbox out) {
        if (replica.role() instanceof Primary primary && isPossible(to)) {
            primary.successor = to.node();
            out.setTimer(new GiveUpSwitchover(replica.epoch()), replica.rules.maxSuspectNanos());
            proceed(out);
        }
    }

    /** Hands over when the other node has the whole log and every client has its answer. */
    void proceed(Outbox out) {
        if (!(replica.role() instanceof Primary primary) || primary.successor == null) {
            return;
        }
        NodeId successor = primary.successor;
        Primary.Progress progress = primary.find(successor);
        long last = replica.log.lastPosition();
        if (progress != null && progress.acknowledged == last && replica.done() == last) {
            out.cancelTimer(new GiveUpSwitchover(replica.epoch()));
            replica.handOver(successor, out);
            out.send(successor, new TakeOver(replica.epoch()));
        }
    }

    /** The other node did not catch up in time, so this one remains the primary. */
    void onGiveUp(GiveUpSwitchover giveUp) {
        if (replica.role() instanceof Primary primary && giveUp.epoch() == replica.epoch()) {
            primary.successor = null;
        }
    }
}

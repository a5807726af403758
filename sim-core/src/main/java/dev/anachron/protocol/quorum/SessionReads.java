package dev.anachron.protocol.quorum;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Outbox;

import java.util.List;

/**
 * Asks further replicas for a read at level {@code session}. One replica is enough for a read,
 * unless it lacks the newest version that the client has written or read. That version is the
 * session's token (Terry and others, Session Guarantees, 1994).
 */
record SessionReads(Coordinator coordinator, Reasons reasons) {
    /**
     * Asks the remaining replicas. The request fails once all of them have replied with older
     * versions.
     */
    void onOlderVersions(Round round, Outbox out) {
        List<NodeId> unasked = coordinator.detector.down(out).others(round.replicas).stream()
                .filter(node -> !round.contacted.contains(node))
                .toList();
        if (!unasked.isEmpty()) {
            round.spare = List.of();
            round.contact(unasked);
            unasked.forEach(node -> coordinator.sendGet(round, node, out));
        } else if (round.replies.keySet().containsAll(round.contacted)) {
            coordinator.refuse(
                    round,
                    "no replica had a version of " + round.key()
                            + " as new as the one that the session had seen",
                    out);
        }
        reasons.waitsForQuorum(round, out);
    }
}

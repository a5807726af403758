package dev.anachron.protocol.quorum;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.protocol.quorum.QuorumMessage.PutHint;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;

import java.util.List;

/**
 * Other nodes take the place of replicas that do not answer: a sloppy quorum, with hinted handoff (Dynamo, section 4.6).
 * Such a node keeps a hint and hands it over when the replica is back.
 */
final class StandIns {
    private final NodeContext context;
    private final Rules rules;
    private final Quorums quorums;
    private final Replica replica;
    private final Coordinator coordinator;

    StandIns(
            NodeContext context,
            Rules rules,
            Quorums quorums,
            Replica replica,
            Coordinator coordinator) {
        this.context = context;
        this.rules = rules;
        this.quorums = quorums;
        this.replica = replica;
        this.coordinator = coordinator;
    }

    void replaceMissing(Round round, Outbox out) {
        Cell written = round.written();
        if (written == null) {
            List<NodeId> standIns = standIns(round, round.cells.size());
            if (!standIns.isEmpty() && !round.isAnswered()) {
                out.refuses(
                        context.self(),
                        to -> to.value("it had stopped waiting for the replicas, and let "
                                + NodeId.list(standIns) + " stand in for them"));
            }
            standIns.forEach(node -> coordinator.get(round, node, out));
        } else if (!round.readsOnly() || !round.isAnswered()) {
            writeElsewhere(round, written, out);
        }
    }

    /**
     * Writes to stand-ins, which count for the quorum. For a replica without one, the coordinator keeps the hint, unless
     * the request only reads.
     */
    private void writeElsewhere(Round round, Cell cell, Outbox out) {
        List<NodeId> missing = round.replicas.stream()
                .filter(node -> !round.acknowledged.contains(node))
                .toList();
        List<NodeId> standIns = standIns(round, round.acknowledged.size());
        if (!standIns.isEmpty() && !round.isAnswered()) {
            out.refuses(
                    context.self(),
                    to -> to.value("it had stopped waiting for " + NodeId.list(missing)
                            + ", and asked " + NodeId.list(standIns) + " to stand in"));
        }
        for (int i = 0; i < missing.size(); i++) {
            NodeId home = missing.get(i);
            if (i < standIns.size()) {
                putHint(round, home, standIns.get(i), cell, out);
            } else if (rules.hints() && !round.readsOnly()) {
                keepHint(round, home, cell, out);
            }
        }
    }

    private void putHint(Round round, NodeId home, NodeId standIn, Cell cell, Outbox out) {

        if (standIn.equals(context.self())) {
            keepHint(round, home, cell, out);
            coordinator.onAcknowledged(round, standIn, out);
        } else {
            out.send(standIn, new PutHint(round.ticket, home, round.key(), cell));
        }
    }

    private void keepHint(Round round, NodeId home, Cell cell, Outbox out) {
        long now = context.clock().nowNanos();
        if (rules.hintWindowNanos() > 0
                && replica.hasHintBefore(home, now - rules.hintWindowNanos())) {
            out.refuses(
                    context.self(),
                    to -> to.value("it had stopped keeping hints for " + home + ", after "
                            + SimTime.length(rules.hintWindowNanos())));
            return; // away for too long: only a repair brings this replica up to date
        }
        replica.keepHint(new Replica.Hint(home, round.key(), cell, now), out);
    }

    /** One for each replica that is missing, as far as there are other nodes; none without a sloppy quorum. */
    private List<NodeId> standIns(Round round, int answered) {
        int missing = rules.sloppy() ? round.replicas.size() - answered : 0;
        List<NodeId> standIns = quorums.standInsOf(round.key());
        return standIns.subList(0, Math.min(missing, standIns.size()));
    }
}

package dev.anachron.protocol.pbft;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.pbft.PbftMessage.Ask;
import dev.anachron.protocol.pbft.PbftMessage.Known;
import dev.anachron.protocol.pbft.PbftTimer.Behind;
import dev.anachron.spi.Outbox;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lets a replica that was down or cut off ask the others for the requests decided meanwhile. It
 * believes f+1 equal answers: one of them is honest. This takes the place of the state transfer in
 * sections 4.3 and 4.4.
 */
final class Learning {
    private final Replica replica;
    private final Checkpoints checkpoints;
    private final ViewChanges viewChanges;
    /** By sequence number, the decision that each replica reported. */
    private final SortedMap<Long, Map<NodeId, Order>> answers = new TreeMap<>();
    /** The highest number that others are known to have decided. */
    private long goal;

    private boolean timerSet;

    Learning(Replica replica, Checkpoints checkpoints, ViewChanges viewChanges) {
        this.replica = replica;
        this.checkpoints = checkpoints;
        this.viewChanges = viewChanges;
    }

    /**
     * Notes that others have decided this sequence number. The replica asks them only if it has not
     * caught up after a timeout.
     */
    void heardOf(long number, Outbox out) {
        if (number > replica.executed()) {
            goal = Math.max(goal, number);
            setTimer(out);
        }
    }

    private void setTimer(Outbox out) {
        if (!timerSet) {
            timerSet = true;
            out.setTimer(Behind.ONLY, replica.rules.timeoutNanos());
        }
    }

    void onBehind(Outbox out) {
        timerSet = false;
        if (replica.executed() < goal) {
            ask(out);
            setTimer(out);
        }
    }

    void ask(Outbox out) {
        replica.broadcast(new Ask(replica.executed() + 1), out);
    }

    void onAsk(NodeId from, Ask ask, Outbox out) {
        Known known = new Known(ask.from(), replica.decidedFrom(ask.from()), viewChanges.latest());
        if (!known.decided().isEmpty() || known.began() != null) {
            out.send(from, known);
        }
        checkpoints.tell(from, out);
    }

    void onKnown(NodeId from, Known known, Outbox out) {
        long number = known.from();
        for (Order order : known.decided()) {
            if (!replica.knows(number)) {
                Map<NodeId, Order> byReplica =
                        answers.computeIfAbsent(number, _ -> new LinkedHashMap<>());
                byReplica.put(from, order);
                long same = byReplica.values().stream().filter(order::equals).count();
                if (same >= replica.rules.oneHonest()) {
                    replica.decide(number, order, out);
                }
            }
            number++;
        }
        answers.headMap(replica.executed() + 1).clear();
        if (known.began() != null) {
            viewChanges.onNewView(from, known.began(), out);
        }
    }
}

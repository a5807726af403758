package dev.anachron.protocol.pbft;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.pbft.PbftDurable.Stable;
import dev.anachron.protocol.pbft.PbftMessage.Checkpoint;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Outbox;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges and counts the checkpoints of PBFT (section 4.3). A checkpoint that a quorum reports is
 * <i>stable</i>, and older messages are discarded.
 */
final class Checkpoints {
    private final Replica replica;
    private final Ordering ordering;
    /** By sequence number, the digest of its state that each replica reported. */
    private final SortedMap<Long, Map<NodeId, Long>> digests = new TreeMap<>();

    private long stable;
    /** This replica's own latest checkpoint. */
    private @Nullable Checkpoint latest;

    Checkpoints(Replica replica, Ordering ordering) {
        this.replica = replica;
        this.ordering = ordering;
        for (Durable durable : replica.context.saved()) {
            if (durable instanceof Stable saved) {
                stable = saved.number();
                ordering.discard(stable);
            }
        }
    }

    long stable() {
        return stable;
    }

    /** Reports new checkpoints; called whenever requests may have been executed. */
    void tellReached(Outbox out) {
        for (Checkpoint reached : replica.takeReached()) {
            latest = reached;
            if (reached.number() > stable) {
                replica.broadcast(reached, out);
                count(replica.self(), reached, out);
            }
        }
    }

    /**
     * Resends the latest checkpoint. If it were lost, none would become stable, and the primary
     * would run out of sequence numbers.
     */
    void repeat(Outbox out) {
        if (latest != null) {
            replica.broadcast(latest, out);
        }
    }

    void tell(NodeId replicaThatLags, Outbox out) {
        if (latest != null) {
            out.send(replicaThatLags, latest);
        }
    }

    /**
     * Counts a replica's checkpoint; returns whether f+1 replicas, and so at least one honest one,
     * have reported it.
     */
    boolean onCheckpoint(NodeId from, Checkpoint checkpoint, Outbox out) {
        return count(from, checkpoint, out) >= replica.rules.oneHonest();
    }

    private long count(NodeId from, Checkpoint checkpoint, Outbox out) {
        if (checkpoint.number() <= stable) {
            return 0;
        }
        Map<NodeId, Long> reported =
                digests.computeIfAbsent(checkpoint.number(), _ -> new LinkedHashMap<>());
        reported.putIfAbsent(from, checkpoint.digest());
        long matching = Collections.frequency(reported.values(), checkpoint.digest());
        if (matching >= replica.rules.quorum() && replica.executed() >= checkpoint.number()) {
            stable = checkpoint.number();
            out.save(new Stable(stable));
            digests.headMap(stable + 1).clear();
            ordering.discard(stable);
            ordering.proposeWaiting(out);
        }
        return matching;
    }
}

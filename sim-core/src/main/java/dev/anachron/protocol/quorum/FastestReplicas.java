package dev.anachron.protocol.quorum;

import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The setting {@code reads-from: fastest}: a read asks only a quorum, the replicas that answered
 * fastest, and the others if these are slow (Cassandra's dynamic snitch and speculative retry).
 */
final class FastestReplicas {
    /**
     * This often, a read asks all replicas, so that one which was slow can become the fastest
     * again.
     */
    private static final long MEASURE_EVERY_NANOS = SimTime.SECOND;

    private final NodeContext context;
    private final Coordinator coordinator;

    /**
     * The time that each replica took for its latest answer. A replica that has missed a read has
     * none.
     */
    private final NavigableMap<NodeId, Long> tookNanos = new TreeMap<>();

    private long nextMeasurementNanos = Long.MIN_VALUE;

    /** The replicas that were asked have taken twice as long as before. */
    record ReadIsSlow(RequestKey requestKey) implements QuorumTimer {
        @Override
        public void describe(Description to) {
            requestKey.describeAs("ReadIsSlow", to);
        }
    }

    FastestReplicas(NodeContext context, Coordinator coordinator) {
        this.context = context;
        this.coordinator = coordinator;
        tookNanos.put(context.self(), -1L); // the coordinator's own copy comes first
    }

    /** The replicas to ask first. */
    List<NodeId> choose(Round round, List<NodeId> replicas, Quorum r, Outbox out) {
        List<NodeId> fastest = r.firstOf(replicas.stream()
                .sorted(Comparator.comparingLong(this::tookNanos))
                .toList());
        long slowestNanos = fastest.stream().mapToLong(this::tookNanos).max().orElse(-1);
        round.askedNanos = context.clock().nowNanos();
        if (slowestNanos < 0 || fastest.size() == replicas.size()) {
            return fastest;
        }
        if (slowestNanos == SimTime.NEVER || round.askedNanos >= nextMeasurementNanos) {
            nextMeasurementNanos = SimTime.plus(round.askedNanos, MEASURE_EVERY_NANOS);
            return replicas;
        }
        if (round.request.level().equals(ReplicaPlacement.EACH_QUORUM)) {
            return fastest; // Cassandra asks no further replica at this level (CASSANDRA-11980)
        }
        round.spare = replicas.stream().filter(node -> !fastest.contains(node)).toList();
        out.setTimer(
                new ReadIsSlow(round.requestKey), SimTime.plus(slowestNanos, slowestNanos + 1));
        return fastest;
    }

    private long tookNanos(NodeId node) {
        return tookNanos.getOrDefault(node, SimTime.NEVER);
    }

    /** Called before the reply counts. */
    void onReply(Round round, NodeId from) {
        if (!from.equals(context.self())) {
            long sentNanos = round.spare.contains(from) ? round.spareAskedNanos : round.askedNanos;
            tookNanos.put(from, context.clock().nowNanos() - sentNanos);
        }
    }

    void onReadQuorum(Round round, Outbox out) {
        if (!round.spare.isEmpty()) {
            out.cancelTimer(new ReadIsSlow(round.requestKey));
        }
    }

    /** The replicas for which a read still waits come last from now on. */
    void forgetSilent(Round round) {
        if (round.phase instanceof Round.Phase.Reading) {
            round.contacted.stream()
                    .filter(node -> !round.replies.containsKey(node))
                    .forEach(tookNanos::remove);
        }
    }

    void onReadIsSlow(ReadIsSlow slow, Outbox out) {
        Round round = coordinator.round(slow.requestKey());
        if (round != null && round.phase instanceof Round.Phase.Reading) {
            forgetSilent(round);
            round.spareAskedNanos = context.clock().nowNanos();
            round.contact(round.spare);
            round.spare.forEach(node -> coordinator.sendGet(round, node, out));
        }
    }
}

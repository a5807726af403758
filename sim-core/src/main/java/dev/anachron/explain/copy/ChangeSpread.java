package dev.anachron.explain.copy;

import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which changes each node can know of, assuming that every message carries all that its
 * sender knows. It serves stories about stores that record no versions. Each {@code BitSet} holds
 * ids of operations.
 */
final class ChangeSpread {
    private static final BitSet NONE = new BitSet();

    /**
     * Two concurrent changes met: a message {@code brought} one to a node that {@code held}
     * another, which the sender did not know.
     */
    record Meeting(Delivered message, Operation brought, Operation held) {}

    private final Dossier part;
    private final BitSet followed = new BitSet();
    private final Map<NodeId, BitSet> knownToClients = new TreeMap<>();
    private final Map<NodeId, BitSet> knownToNodes = new TreeMap<>();
    private final Map<Long, BitSet> byMessageId = new TreeMap<>();
    private @Nullable Meeting meeting;

    /** Reads the trace up to a moment, or to the first meeting. */
    ChangeSpread(List<Operation> changes, long untilNanos, Dossier part) {
        this.part = part;
        changes.forEach(change -> followed.set(change.id()));
        for (TraceEvent event : part.trace().events()) {
            if (meeting != null || event.atNanos() > untilNanos) {
                break;
            }
            take(event);
        }
    }

    Optional<Meeting> firstMeeting() {
        return Optional.ofNullable(meeting);
    }

    boolean reached(NodeId node) {
        return !knownToNodes.getOrDefault(node, NONE).isEmpty();
    }

    private void take(TraceEvent event) {
        switch (event) {
            case TraceEvent.Invoked invoked -> {
                BitSet known = new BitSet();
                known.set(invoked.operation(), followed.get(invoked.operation()));
                knownToClients.put(invoked.client(), known);
            }
            case Sent sent ->
                byMessageId.put(
                        sent.id(),
                        knownToClients.getOrDefault(
                                sent.from(), knownToNodes.getOrDefault(sent.from(), NONE)));
            case TraceEvent.Dropped dropped -> byMessageId.remove(dropped.id());
            case Delivered got
            when byMessageId.containsKey(got.id()) -> deliver(got, byMessageId.remove(got.id()));
            default -> {}
        }
    }

    private void deliver(Delivered message, BitSet carried) {
        BitSet known = knownToNodes.getOrDefault(message.to(), NONE);
        BitSet brought = without(carried, known);
        if (brought.isEmpty()) {
            return;
        }
        BitSet held = without(known, carried);
        if (!held.isEmpty()
                && part.shard().nodes().containsAll(List.of(message.from(), message.to()))) {
            meeting = new Meeting(message, first(brought), first(held));
        }
        brought.or(known);
        knownToNodes.put(message.to(), brought);
    }

    private Operation first(BitSet changes) {
        return part.history().find(changes.nextSetBit(0)).orElseThrow();
    }

    private static BitSet without(BitSet all, BitSet removed) {
        BitSet rest = new BitSet();
        rest.or(all);
        rest.andNot(removed);
        return rest;
    }
}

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

/** Finds out of which changes a node can have heard, from chains of messages alone. */
final class ChangeSpread {
    private static final BitSet NONE = new BitSet();

    /** A message brought a change to a node which had another one that the sender had not heard of. */
    record Meeting(Delivered message, Operation brought, Operation held) {}

    private final Dossier part;
    private final BitSet followed = new BitSet();
    private final Map<NodeId, BitSet> ofClients = new TreeMap<>();
    private final Map<NodeId, BitSet> ofNodes = new TreeMap<>();
    private final Map<Long, BitSet> underWay = new TreeMap<>();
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
        return !ofNodes.getOrDefault(node, NONE).isEmpty();
    }

    private void take(TraceEvent event) {
        switch (event) {
            case TraceEvent.Invoked invoked -> {
                BitSet known = new BitSet();
                known.set(invoked.operation(), followed.get(invoked.operation()));
                ofClients.put(invoked.client(), known);
            }
            case Sent sent ->
                underWay.put(
                        sent.id(),
                        ofClients.getOrDefault(
                                sent.from(), ofNodes.getOrDefault(sent.from(), NONE)));
            case TraceEvent.Dropped dropped -> underWay.remove(dropped.id());
            case Delivered got
            when underWay.containsKey(got.id()) -> deliver(got, underWay.remove(got.id()));
            default -> {}
        }
    }

    private void deliver(Delivered message, BitSet carried) {
        BitSet known = ofNodes.getOrDefault(message.to(), NONE);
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
        ofNodes.put(message.to(), brought);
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

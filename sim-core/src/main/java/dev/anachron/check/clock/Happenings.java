package dev.anachron.check.clock;

import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier.Question;
import dev.anachron.spi.Fact.Event;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The happened-before relation (Lamport, 1978): the events of one node in order, the sending of a
 * message before its receipt, and everything that follows from these. It is computed from the
 * messages in the trace, without the clocks of nodes.
 */
final class Happenings {
    static final Question<Happenings> QUESTION = run -> of(run.trace());

    /** All events, in order of time. */
    private final List<Happening> all = new ArrayList<>();

    private final SortedMap<NodeId, List<Happening>> byNode = new TreeMap<>();
    /** By node, send events whose message has not left yet. */
    private final SortedMap<NodeId, Deque<Happening>> sending = new TreeMap<>();

    private final Map<Long, Happening> sendByMessage = new LinkedHashMap<>();
    /** By node, the send event of the message that it is handling. */
    private final SortedMap<NodeId, Happening> handling = new TreeMap<>();

    private Happenings() {}

    private static Happenings of(Trace trace) {
        Happenings happenings = new Happenings();
        if (!trace.events().noted(Event.class).iterator().hasNext()) {
            return happenings;
        }
        for (TraceEvent event : trace.events()) {
            switch (event) {
                case Noted noted
                when noted.fact() instanceof Event happened -> happenings.happened(noted, happened);
                case Sent sent -> happenings.sent(sent);
                case Delivered delivered -> happenings.delivered(delivered);
                default -> {}
            }
        }
        return happenings;
    }

    /** All events, in order of time. */
    List<Happening> all() {
        return Collections.unmodifiableList(all);
    }

    SortedMap<NodeId, List<Happening>> byNode() {
        return Collections.unmodifiableSortedMap(byNode);
    }

    private void happened(Noted noted, Event event) {
        NodeId node = noted.node();
        List<Happening> before = byNode.computeIfAbsent(node, _ -> new ArrayList<>());
        List<Happening> causes = new ArrayList<>();
        if (!before.isEmpty()) {
            causes.add(before.getLast());
        }
        Happening sending = handling.get(node);
        if (event.kind() == Event.Kind.RECEIVES && sending != null) {
            causes.add(sending);
        }
        SortedMap<NodeId, Integer> past = new TreeMap<>();
        causes.forEach(cause ->
                cause.past().forEach((other, count) -> past.merge(other, count, Math::max)));
        past.merge(node, 1, Integer::sum);
        Happening happening = new Happening(noted, event, causes, past);
        all.add(happening);
        before.add(happening);
        if (event.kind() == Event.Kind.SENDS) {
            this.sending.computeIfAbsent(node, _ -> new ArrayDeque<>()).add(happening);
        }
    }

    private void sent(Sent sent) {
        Deque<Happening> waiting = sending.get(sent.from());
        if (waiting != null && !waiting.isEmpty()) {
            sendByMessage.put(sent.id(), waiting.remove());
        }
    }

    private void delivered(Delivered delivered) {
        handling.remove(delivered.to());
        Happening sending = sendByMessage.get(delivered.id());
        if (sending != null) {
            handling.put(delivered.to(), sending);
        }
    }
}

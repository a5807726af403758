package dev.anachron.picture.view.messages;

import dev.anachron.base.Described;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.history.Operation;
import dev.anachron.player.EntryLabel;
import dev.anachron.report.messages.MessageDiagram;
import dev.anachron.report.text.DescriptionParts;
import dev.anachron.spi.Fact;
import dev.anachron.trace.ReplicaState;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Says on a node's lane what became of the diagram's writes in its log: "x=2 in log" or "x=2 gone".
 * Otherwise a follower that has not applied an entry, or has lost it, would only show its old
 * value. A diagram without requests shows the terms of the last entries instead: "log 1 1 2".
 */
final class LogDetails {
    /** A lane shows the terms of at most this many entries. */
    private static final int MOST_TERMS = 5;

    /**
     * An entry of a log that holds a write of the diagram.
     *
     * @param accepted whether the node accepted it as a proposal, and did not append it
     */
    private record Entry(Described content, boolean accepted) {}

    private final MessageDiagram diagram;
    private final Interval time;
    private final LaneValues values;
    private final LaneDetails details;
    private final Map<DescriptionParts.Request, Operation> writes;
    private final Map<NodeId, NavigableMap<Version, Entry>> entriesByNode = new LinkedHashMap<>();

    /** The moments at which a node that had stored a write of the diagram cut its log. */
    private final Map<NodeId, Set<Long>> truncations = new LinkedHashMap<>();

    LogDetails(MessageDiagram diagram, Interval time, LaneValues values, LaneDetails details) {
        this.diagram = diagram;
        this.time = time;
        this.values = values;
        this.details = details;
        this.writes = diagram.names();
        writes.values().removeIf(Operation::isRead); // a read in the log changes no value
    }

    /**
     * Remembers a fact from the diagram's time, if it stores a write of the diagram or may remove
     * one.
     */
    void take(Noted noted) {
        Map<Version, Entry> entries = entries(noted.node());
        switch (noted.fact()) {
            case Fact.Append(Version entry, Described content)
            when holdsDrawnWrite(content) -> entries.put(entry, new Entry(content, false));
            case Fact.Accepted(Version proposal, Described value)
            when holdsDrawnWrite(value) -> entries.put(proposal, new Entry(value, true));
            case Fact.Truncate _
            when !entries.isEmpty() ->
                truncations
                        .computeIfAbsent(noted.node(), _ -> new TreeSet<>())
                        .add(noted.atNanos());
            default -> {}
        }
    }

    /** Sets the detail of a node's lane from the state of its log. */
    void show(long nanos, ReplicaState state) {
        NodeId node = state.node();
        if (diagram.requests().isEmpty()) {
            boolean hadDetail =
                    nanos > time.fromNanos() && !details.at(node, nanos).isEmpty();
            String terms = terms(state);
            details.put(
                    node, nanos, Phrase.of(terms.isEmpty() && hadDetail ? "log empty" : terms, ""));
        } else if (!entries(node).isEmpty()) {
            details.put(node, nanos, pendingOrGone(entries(node), state));
        }
    }

    boolean appliesDrawnWrite(Noted noted) {
        return noted.fact() instanceof Fact.Apply apply
                && entries(noted.node()).containsKey(apply.entry());
    }

    boolean isTruncatedAt(NodeId node, long nanos) {
        return truncations.containsKey(node) && truncations.get(node).contains(nanos);
    }

    private NavigableMap<Version, Entry> entries(NodeId node) {
        return entriesByNode.computeIfAbsent(node, _ -> new TreeMap<>());
    }

    private boolean holdsDrawnWrite(Described content) {
        return DescriptionParts.requests(content).stream().anyMatch(writes::containsKey);
    }

    /**
     * Names the newest write that is stored but not applied, or else the newest that the log has
     * lost.
     */
    private Phrase pendingOrGone(NavigableMap<Version, Entry> entries, ReplicaState state) {
        Phrase gone = Phrase.of("");
        for (Map.Entry<Version, Entry> known : entries.descendingMap().entrySet()) {
            long index = known.getKey().position();
            Entry entry = known.getValue();
            Fact.Append stored = state.entry(index);
            if (stored != null && stored.entry().equals(known.getKey())) {
                if (index > state.applied().position()) {
                    return label(entry)
                            .map(form -> entry.accepted ? "accepted " + form : form + " in log");
                }
            } else if (index > state.base().position() && gone.form(0).isEmpty()) {
                var requests = DescriptionParts.requests(entry.content);
                boolean moved = entries.keySet().stream()
                        .flatMap(other -> Stream.ofNullable(state.entry(other.position())))
                        .anyMatch(other ->
                                DescriptionParts.requests(other.content()).equals(requests));
                gone = moved ? gone : label(entry).map(form -> form + " gone");
            }
        }
        return gone;
    }

    private Phrase label(Entry entry) {
        return values.label(new EntryLabel(entry.content, "").brief());
    }

    private static String terms(ReplicaState state) {
        long first = Math.max(state.base().position() + 1, state.lastIndex() - MOST_TERMS + 1);
        StringBuilder terms = new StringBuilder();
        for (long index = first; index <= state.lastIndex(); index++) {
            Fact.Append entry = state.entry(index);
            terms.append(entry == null ? " –" : " " + entry.entry().epoch());
        }
        return terms.isEmpty() ? "" : (first > 1 ? "log …" : "log") + terms;
    }
}

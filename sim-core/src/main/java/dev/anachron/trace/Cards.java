package dev.anachron.trace;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.spi.NodeState.Meaning.Kind;
import dev.anachron.trace.States.Change;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Looks up chosen fields of the nodes' states (their "cards"), such as the term, at any moment. A
 * removed field stays, without a value.
 */
public final class Cards {
    private final Map<NodeId, NavigableMap<Long, List<Change>>> cards = new TreeMap<>();

    public Cards(States states, long untilNanos, Predicate<Change> wanted) {
        Map<NodeId, Map<String, Change>> fieldsByNode = new LinkedHashMap<>();
        for (Change change : states.changes()) {
            if (change.atNanos() > untilNanos) {
                break;
            } else if (change.value() == null
                    ? fieldsByNode
                            .getOrDefault(change.node(), new TreeMap<>())
                            .containsKey(change.field())
                    : wanted.test(change)) {
                Map<String, Change> fields =
                        fieldsByNode.computeIfAbsent(change.node(), _ -> new TreeMap<>());
                fields.put(change.field(), change);
                cards.computeIfAbsent(change.node(), _ -> new TreeMap<>())
                        .put(change.atNanos(), List.copyOf(fields.values()));
            }
        }
    }

    /** The last change of each field, by the moment from which these held. */
    public NavigableMap<Long, List<Change>> of(NodeId node) {
        return cards.getOrDefault(node, new TreeMap<>());
    }

    public List<Change> at(NodeId node, long nanos) {
        Map.Entry<Long, List<Change>> step = of(node).floorEntry(nanos);
        return step == null ? List.of() : step.getValue();
    }

    /** The field with this meaning, if the node has one. */
    public Optional<Change> find(Kind kind, NodeId node, long nanos) {
        for (Change change : at(node, nanos)) {
            if (change.meaning().kind() == kind) {
                return Optional.of(change);
            }
        }
        return Optional.empty();
    }

    /** Whether that field differs between these nodes, or changes, while they run. */
    public boolean differ(Kind kind, List<NodeId> nodes, Interval time, ClusterTimeline timeline) {
        Set<String> values = new TreeSet<>();
        for (NodeId node : nodes) {
            Stream.concat(
                            Stream.of(time.fromNanos()),
                            of(node).tailMap(time.fromNanos()).keySet().stream())
                    .filter(nanos -> timeline.stop(node, nanos) == null)
                    .forEach(nanos ->
                            values.add(find(kind, node, nanos).map(Change::text).orElse("")));
        }
        return values.size() > 1;
    }
}

package dev.anachron.picture.view.timeline;

import dev.anachron.base.NodeId;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.picture.layout.TimeSpan;
import dev.anachron.report.Grouping;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Assigns a recorded history's operations to lanes. Jepsen starts a new client after each timeout,
 * so clients without a labelled operation share lanes.
 */
final class RecordedLanes {
    private static final int LANES = 8;

    private RecordedLanes() {}

    static SortedMap<NodeId, List<Operation>> of(
            History history, TimeSpan span, Highlights highlights) {
        Stream<Operation> within = history.operations().stream()
                .filter(operation ->
                        span.meets(operation.invokedNanos(), operation.returnedNanos()));
        Map<NodeId, List<Operation>> byClient =
                Grouping.by(within, operation -> operation.client().owner());
        SortedMap<NodeId, List<Operation>> lanes = new TreeMap<>();
        List<List<Operation>> others = new ArrayList<>();
        byClient.values().forEach(ofClient -> {
            if (ofClient.stream()
                    .anyMatch(operation -> highlights.labels().containsKey(operation.id()))) {
                add(lanes, ofClient);
            } else {
                others.add(ofClient);
            }
        });
        shared(others, Math.max(1, LANES - lanes.size())).forEach(lane -> add(lanes, lane));
        return lanes;
    }

    /**
     * Each client beyond the last lane continues the lane that has been idle for the longest time.
     */
    private static List<List<Operation>> shared(List<List<Operation>> clients, int most) {
        List<List<Operation>> lanes = new ArrayList<>();
        for (List<Operation> ofClient : clients) {
            if (lanes.size() < most) {
                lanes.add(ofClient);
            } else {
                Collections.min(
                                lanes,
                                Comparator.comparingLong(lane -> lane.getLast().invokedNanos()))
                        .addAll(ofClient);
            }
        }
        return lanes;
    }

    private static void add(Map<NodeId, List<Operation>> lanes, List<Operation> lane) {
        long more = lane.stream()
                        .map(operation -> operation.client().owner())
                        .distinct()
                        .count()
                - 1;
        String name = shortened(lane.getFirst().client().owner() + (more == 0 ? "" : " +" + more));
        lanes.computeIfAbsent(new NodeId(name), _ -> new ArrayList<>()).addAll(lane);
    }

    /**
     * Cuts the beginning of a name until it fits beside the lane. Names of clients usually differ
     * at their ends.
     */
    private static String shortened(String name) {
        String shown = name;
        for (int from = 0; Styles.LANE.width(shown) > OperationTimeline.LEFT - 10; ) {
            from = name.offsetByCodePoints(from, 1);
            shown = "…" + name.substring(from);
        }
        return shown;
    }
}

package dev.anachron.picture.view.chart.cluster;

import dev.anachron.base.NodeId;
import dev.anachron.engine.Run;
import dev.anachron.report.Grouping;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Messages of one type that were under way between two parties at a moment.
 *
 * @param count the number of messages
 */
record UnderWay(NodeId from, NodeId to, String type, int count) {
    private record Way(NodeId from, NodeId to, String type) {}

    /** The messages under way at each moment, which must be in order. */
    static List<List<UnderWay>> at(List<Long> moments, Run run) {
        List<List<UnderWay>> found = new ArrayList<>();
        SortedMap<Long, Sent> inFlight = new TreeMap<>();
        for (TraceEvent event : run.trace().events()) {
            while (found.size() < moments.size() && event.atNanos() >= moments.get(found.size())) {
                found.add(counted(inFlight.values()));
            }
            if (found.size() == moments.size()) {
                return found;
            }
            switch (event) {
                case Sent sent when !sent.from().equals(sent.to()) -> inFlight.put(sent.id(), sent);
                case Delivered delivered -> inFlight.remove(delivered.id());
                case Dropped dropped -> inFlight.remove(dropped.id());
                default -> {}
            }
        }
        while (found.size() < moments.size()) {
            found.add(counted(inFlight.values()));
        }
        return found;
    }

    private static List<UnderWay> counted(Collection<Sent> inFlight) {
        List<UnderWay> counted = new ArrayList<>();
        Grouping.by(
                        inFlight.stream(),
                        sent -> new Way(
                                sent.from().owner(),
                                sent.to().owner(),
                                sent.message().type()))
                .forEach((way, all) ->
                        counted.add(new UnderWay(way.from, way.to, way.type, all.size())));
        return counted;
    }

    String text() {
        return type + (count == 1 ? "" : " × " + count);
    }
}

package dev.anachron.picture.view.messages;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.picture.view.messages.LaneState.Source;
import dev.anachron.report.messages.Arrow;
import dev.anachron.report.messages.Exchange;
import dev.anachron.report.messages.MessageDiagram;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds out how a new value came to a lane: by a drawn arrow, from the log, from the disk, or
 * unseen.
 */
final class ValueSources {
    private final MessageDiagram diagram;

    /** For the number of each delivery that is drawn, whether the message belongs to a write. */
    private final Map<Integer, Boolean> drawnDeliveries = new TreeMap<>();

    /** The moments at which a node noted a fact, each with the source of a value that came then. */
    private final Map<NodeId, Map<Long, Source>> notedSources = new LinkedHashMap<>();

    ValueSources(MessageDiagram diagram) {
        this.diagram = diagram;
        for (Exchange exchange : diagram.exchanges()) {
            boolean write =
                    exchange.request().filter(operation -> !operation.isRead()).isPresent();
            for (Arrow arrow : exchange.arrows()) {
                if (arrow.end() instanceof Delivered came) {
                    drawnDeliveries.merge(came.number(), write, Boolean::logicalOr);
                }
            }
        }
    }

    /**
     * Remembers why a node noted a fact.
     *
     * @param starting whether the node was starting, and so read the fact from its disk
     * @param applied whether the fact applies a write of the diagram from the log
     */
    void take(Noted noted, boolean starting, boolean applied) {
        Source whileRunning = drawnDeliveries.containsKey(noted.cause())
                ? Source.DRAWN
                : applied ? Source.LOG : Source.NOT_DRAWN;
        notedBy(noted.node())
                .merge(noted.atNanos(), starting ? Source.DISK : whileRunning, Source::or);
    }

    boolean isCausedByDrawnWrite(Noted noted) {
        return drawnDeliveries.getOrDefault(noted.cause(), false);
    }

    /**
     * The source of a value that appears at a moment. An arrow that leaves then explains the value,
     * too. If the node noted no fact, an arrow that it handled in the last millisecond counts.
     */
    Source at(NodeId lane, long nanos) {
        List<Arrow> arrows = diagram.arrows();
        if (arrows.stream()
                .anyMatch(arrow -> arrow.from().equals(lane) && arrow.sentNanos() == nanos)) {
            return Source.DRAWN;
        }
        boolean justHandled = arrows.stream()
                .anyMatch(arrow -> arrow.to().equals(lane)
                        && arrow.fate() == Arrow.Fate.DELIVERED
                        && arrow.handledNanos() <= nanos
                        && nanos <= arrow.handledNanos() + SimTime.MILLI);
        return notedBy(lane).getOrDefault(nanos, justHandled ? Source.DRAWN : Source.NOT_DRAWN);
    }

    private Map<Long, Source> notedBy(NodeId node) {
        return notedSources.computeIfAbsent(node, _ -> new TreeMap<>());
    }
}

package dev.anachron.picture.view.timeline;

import dev.anachron.base.SimTime;
import dev.anachron.history.Operation;
import dev.anachron.picture.layout.TimeSpan;
import dev.anachron.report.content.HistoryReport;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The operations that a timeline emphasises.
 *
 * @param marked the ids of the operations that are drawn in the colour of errors
 * @param stale the ids of the stale reads; they need not be marked
 * @param labels the texts at single operations, by their ids
 * @param missed the missed operation and the one that missed it, which an arrow connects; null for
 *     none
 * @param source the file of a recorded history; null for a simulated run
 */
public record Highlights(
        SortedSet<Integer> marked,
        SortedSet<Integer> stale,
        SortedMap<Integer, String> labels,
        @Nullable Arrow missed,
        HistoryReport.@Nullable Source source) {

    boolean recorded() {
        return source != null;
    }

    boolean timed() {
        return source == null || source.timed();
    }

    String text(Operation operation) {
        return source == null
                ? operation.text()
                : operation.client().owner() + " " + source.words().apply(operation);
    }

    /** A time, or the number of an event in a history without times. */
    public String moment(long nanos) {
        return timed() ? SimTime.moment(nanos) : "event " + nanos / SimTime.MILLI;
    }

    public String text(TimeSpan span) {
        return moment(span.fromNanos()) + " to " + moment(span.toNanos());
    }

    /**
     * A violation of real-time order.
     *
     * @param earlier the operation that had ended
     * @param later the operation that did not see it
     */
    public record Arrow(int earlier, int later) {}
}

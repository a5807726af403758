package dev.anachron.result;

import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import java.util.Iterator;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads a trace from beginning to end, one event at a time, from memory or from a file. */
public interface TraceLines {
    /**
     * The next event; null at the end.
     *
     * @throws DamagedResultException if the next line is not an event
     */
    @Nullable
    TraceLine next() throws DamagedResultException;

    /** The events of a run in memory. */
    static TraceLines of(Trace trace) {
        return of(trace, TraceLine::of);
    }

    /**
     * The lines of a trace in the words of the page, which can only be compared with other such
     * lines.
     */
    static TraceLines shown(Trace trace) {
        return of(
                trace,
                event -> new TraceLine(event.atNanos(), event.shownPlace(), event.shownText()));
    }

    private static TraceLines of(Trace trace, Function<TraceEvent, TraceLine> line) {
        Iterator<TraceEvent> events = trace.events().iterator();
        return () -> events.hasNext() ? line.apply(events.next()) : null;
    }
}

package dev.anachron.result;

import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import java.util.Iterator;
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
        Iterator<TraceEvent> events = trace.events().iterator();
        return () -> events.hasNext() ? TraceLine.of(events.next()) : null;
    }
}

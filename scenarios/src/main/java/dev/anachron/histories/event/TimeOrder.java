package dev.anachron.histories.event;

import dev.anachron.base.SimTime;
import dev.anachron.histories.KnownOrder;
import dev.anachron.histories.edn.Edn;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Notes where the times of events contradict their order, since the verdict follows the order. */
public final class TimeOrder {
    private final boolean realTime;
    private final Findings findings;

    /** The latest time of all events, or of each process if only the order within a process counts. */
    private final Map<String, Long> latestNanos = new HashMap<>();

    private @Nullable Edn previous;
    private boolean asInFile = true;
    private int firstLine;
    private long backNanos;

    public TimeOrder(KnownOrder order, Findings findings) {
        this.realTime = order.realTime();
        this.findings = findings;
    }

    /** Takes the next event of a client. */
    public void take(Event event, long nanos) {
        Edn place = event.place();
        asInFile &= previous == null
                || previous.line() < place.line()
                || (previous.line() == place.line() && previous.column() <= place.column());
        previous = place;
        if (nanos == Recorded.UNKNOWN) {
            return;
        }
        String process =
                realTime || event.process() == null ? "" : event.process().name();
        long latest = Math.max(nanos, latestNanos.getOrDefault(process, 0L));
        latestNanos.put(process, latest);
        if (nanos < latest && backNanos == 0) {
            firstLine = place.line();
        }
        backNanos = Math.max(backNanos, latest - nanos);
    }

    /** Writes the note, after the last event. */
    public void end() {
        if (backNanos > 0) {
            findings.note("Its times contradict the order of its events, first in line " + firstLine
                    + ", by up to " + SimTime.span(backNanos) + "; the order of "
                    + (asInFile ? "the file" : ":index") + " was taken.");
        }
    }
}

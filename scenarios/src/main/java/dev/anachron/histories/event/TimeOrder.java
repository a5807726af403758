package dev.anachron.histories.event;

import dev.anachron.base.SimTime;
import dev.anachron.histories.KnownOrder;
import dev.anachron.histories.edn.Edn;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks the times of a history's events against their order, which decides the verdict. A small
 * step back in time gets a note, since a recorder may log an event late. A <i>swap</i> is an
 * operation that, by its times, ended before an earlier, finished operation began. A wide swap or a
 * very late event is an error: logs were probably joined without sorting.
 */
public final class TimeOrder {
    /** An event that is logged this late is an error, unless it has an {@code :index}. */
    private static final long STALL_NANOS = SimTime.seconds(1);

    /**
     * A swap across this share of the history's duration is wide, too, since the unit of the times
     * may be wrong.
     */
    private static final double FAR_SHARE = 0.25;

    /**
     * An invocation; {@code after} is the time of the latest invocation among the operations that
     * ended before it in the order of events.
     */
    private record Call(double time, double after) {}

    private final Map<String, Call> open = new HashMap<>();
    private final Map<String, Double> latestEndedCall = new HashMap<>();
    private double firstTime = Double.MAX_VALUE;
    private double lastTime;
    private double widestSwap;
    private @Nullable Edn swapped;
    private @Nullable Edn stalled;

    private final boolean realTime;
    private final Findings findings;

    /**
     * The latest time of all events, or of each process if only the order within a process counts.
     */
    private final Map<String, Long> latestNanos = new HashMap<>();

    private @Nullable Edn previous;
    private boolean inFileOrder = true;
    private int firstLine;
    private long maxBackNanos;

    public TimeOrder(KnownOrder order, Findings findings) {
        this.realTime = order.realTime();
        this.findings = findings;
    }

    /** Takes the next event of a client. */
    public void take(Event event, long nanos) {
        Edn place = event.place();
        inFileOrder &= previous == null
                || previous.line() < place.line()
                || (previous.line() == place.line() && previous.column() <= place.column());
        previous = place;
        String processName = event.process() == null ? "" : event.process().name();
        String process = realTime ? "" : processName;
        findSwap(
                event,
                processName,
                process,
                nanos == Recorded.UNKNOWN ? Times.fraction(event) : (double) nanos);
        if (nanos == Recorded.UNKNOWN) {
            return;
        }
        long latest = Math.max(nanos, latestNanos.getOrDefault(process, 0L));
        latestNanos.put(process, latest);
        if (nanos < latest && maxBackNanos == 0) {
            firstLine = place.line();
        }
        maxBackNanos = Math.max(maxBackNanos, latest - nanos);
        if (stalled == null
                && nanos > 0
                && latest - nanos >= STALL_NANOS
                && event.number(":index") < 0) {
            stalled = place;
        }
    }

    private void findSwap(Event event, String process, String scope, double time) {
        Call call = open.remove(process);
        if (event.typeKeyword().equals(":invoke")) {
            open.put(process, new Call(time, latestEndedCall.getOrDefault(scope, 0.0)));
        } else if (call != null && time > 0) {
            firstTime = Math.min(firstTime, call.time());
            lastTime = Math.max(lastTime, time);
            latestEndedCall.merge(scope, call.time(), Math::max);
            if (call.after() - time > widestSwap) {
                widestSwap = call.after() - time;
                swapped = event.place();
            }
        }
    }

    /** Writes the problem or the note, after the last event. */
    public void end() {
        boolean wide = widestSwap > (double) Moments.TOLERATED_NANOS
                || (realTime && widestSwap > FAR_SHARE * (lastTime - firstTime));
        Edn offender = swapped != null && wide ? swapped : stalled;
        if (offender != null) {
            findings.add(
                    offender,
                    "by its :time, this happened long before events that precede it; expected one order of events."
                            + " If logs were joined, sort the events by :time and remove any :index. If the clocks are wrong, remove :time");
        } else if (maxBackNanos > 0) {
            findings.note("Its times contradict the order of its events, first in line " + firstLine
                    + ", by up to " + SimTime.span(maxBackNanos) + "; the order of "
                    + (inFileOrder ? "the file" : ":index") + " was taken.");
        }
    }
}

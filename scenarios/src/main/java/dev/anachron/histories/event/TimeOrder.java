package dev.anachron.histories.event;

import dev.anachron.base.SimTime;
import dev.anachron.histories.KnownOrder;
import dev.anachron.histories.edn.Edn;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Notes where the times of events contradict their order, since the verdict follows the order. A recorder that stalls
 * logs an event late, but never swaps two whole operations, as joined logs do. Such swaps are refused.
 */
public final class TimeOrder {
    /** Only {@code :index} vouches for the place of an event that is logged this late. */
    private static final long STALL_NANOS = SimTime.seconds(1);

    /** The unit of the times may be wrong, so a swap across this share of the history is far, too. */
    private static final double FAR_SHARE = 0.25;

    /** @param after the latest invocation among the operations that had ended before, by the order */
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
        String own = event.process() == null ? "" : event.process().name();
        String process = realTime ? "" : own;
        findSwap(
                event,
                own,
                process,
                nanos == Recorded.UNKNOWN ? Times.fraction(event) : (double) nanos);
        if (nanos == Recorded.UNKNOWN) {
            return;
        }
        long latest = Math.max(nanos, latestNanos.getOrDefault(process, 0L));
        latestNanos.put(process, latest);
        if (nanos < latest && backNanos == 0) {
            firstLine = place.line();
        }
        backNanos = Math.max(backNanos, latest - nanos);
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
        Edn far = swapped != null && wide ? swapped : stalled;
        if (far != null) {
            findings.add(
                    far,
                    "by its :time, this happened long before events that precede it; expected one order of events."
                            + " If logs were joined, sort the events by :time and remove any :index. If the clocks are wrong, remove :time");
        } else if (backNanos > 0) {
            findings.note("Its times contradict the order of its events, first in line " + firstLine
                    + ", by up to " + SimTime.span(backNanos) + "; the order of "
                    + (asInFile ? "the file" : ":index") + " was taken.");
        }
    }
}

package dev.anachron.histories.event;

import dev.anachron.base.SimTime;
import dev.anachron.histories.KnownOrder;
import dev.anachron.histories.RecordedTimes;
import dev.anachron.observation.FaultReport;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives a time to each event of a history, such that times never contradict the order of its
 * operations. The file's {@code :time} may: until 2020, Jepsen read the clock before it ordered the
 * events, and some tests write 0 or -1 for every event. The file's times are used unless some are
 * missing, many are far out of order, or one is a second late; then events are a millisecond apart.
 */
public final class Moments {
    /** Times may go back this far between events without being taken for a wrong order. */
    public static final long TOLERATED_NANOS = SimTime.millis(10);

    /** If many events are this late, the times do not show how old a read was. */
    private static final long FAR_NANOS = SimTime.millis(100);

    private final Times units;
    private final TimeOrder order;
    private final Nemesis nemesis = new Nemesis();
    private final boolean realTime;

    /** The events at which operations begin. Without the order of real time, that may be any. */
    private final BitSet calls = new BitSet();

    /** The times of the file. */
    private long[] recorded = new long[1 << 10];

    /** The times for verdicts, once they are settled. */
    private long[] times = new long[0];

    private int eventCount;

    /**
     * Whether Anachron wrote the history. Then events with equal times happened at the same time.
     */
    private boolean fromAnachron;

    private @Nullable String remark;

    public Moments(Times units, KnownOrder known, Findings findings) {
        this.units = units;
        this.realTime = known.realTime();
        this.order = new TimeOrder(known, findings);
    }

    /** Adds the event of a client and returns its number. */
    public int take(Event event) {
        long nanos = units.nanos(event);
        // A log has one order, that of its lines, whatever its clock did.
        order.take(event, event.loggedNanos() == Recorded.UNKNOWN ? nanos : Recorded.UNKNOWN);
        if (eventCount == recorded.length) {
            recorded = Arrays.copyOf(recorded, 2 * eventCount);
        }
        recorded[eventCount] = nanos;
        calls.set(eventCount, !realTime || event.typeKeyword().equals(":invoke"));
        fromAnachron |= event.more(":client") != null;
        return eventCount++;
    }

    public void takeOfNemesis(Event event, long nanos) {
        nemesis.take(event, nanos, eventCount);
    }

    /** The recorded faults, once the times are settled. */
    public List<FaultReport> faults() {
        return nemesis.faults(this);
    }

    /** Decides the times, once, after the last event. */
    public void settle() {
        units.end();
        order.end();
        times = settledTimes();
    }

    public long at(int event) {
        return times[event];
    }

    /**
     * The file's times for the operation between two events; null unless they are usable and differ
     * from the settled ones.
     *
     * @param end negative if the operation has none
     */
    public @Nullable RecordedTimes moved(int call, int end) {
        boolean kept = recorded[call] == times[call] && (end < 0 || recorded[end] == times[end]);
        if (remark != null || kept) {
            return null;
        }
        long invokedNanos = Math.max(0, recorded[call]);
        return new RecordedTimes(
                invokedNanos, end < 0 ? SimTime.NEVER : Math.max(invokedNanos, recorded[end]));
    }

    /**
     * The time of a nemesis event just before this client event: {@code ownNanos} if the file's
     * times are used, or else the time of that client event.
     */
    long between(int event, long ownNanos) {
        if (remark == null && ownNanos != Recorded.UNKNOWN) {
            return Math.max(0, ownNanos);
        }
        return eventCount == 0 ? 0 : times[Math.min(event, eventCount - 1)];
    }

    /** Sets the times of all operations. */
    void settle(List<Recorded> operations) {
        settle();
        for (Recorded operation : operations) {
            int call = (int) operation.invokedNanos;
            int end = operation.returnedNanos == SimTime.NEVER ? -1 : (int) operation.returnedNanos;
            operation.invokedNanos = at(call);
            operation.returnedNanos = end < 0 ? SimTime.NEVER : at(end);
            operation.moved = moved(call, end);
        }
    }

    /**
     * The time of each event: the file's if it can be used, otherwise one millisecond per event.
     */
    private long[] settledTimes() {
        long[] moments = Arrays.copyOf(recorded, eventCount);
        remark = whyUnusable(moments);
        if (remark != null) {
            for (int i = 0; i < eventCount; i++) {
                moments[i] = SimTime.millis(i);
            }
            return moments;
        }
        long gapNanos = fromAnachron ? 0 : 1;
        long afterCallsNanos = 0;
        long afterAllNanos = 0;
        for (int i = 0; i < eventCount; i++) {
            // No verdict depends on the order of two ends, so an end only follows the calls.
            moments[i] = Math.max(moments[i], calls.get(i) ? afterAllNanos : afterCallsNanos);
            afterAllNanos = Math.max(afterAllNanos, moments[i] + gapNanos);
            afterCallsNanos = calls.get(i) ? afterAllNanos : afterCallsNanos;
        }
        return moments;
    }

    private static @Nullable String whyUnusable(long[] moments) {
        int unknown = 0;
        long latest = 0;
        long maxStepBack = 0;
        int farEvents = 0;
        for (long nanos : moments) {
            unknown += nanos == Recorded.UNKNOWN ? 1 : 0;
            maxStepBack = Math.max(maxStepBack, latest - nanos);
            farEvents += latest - nanos > FAR_NANOS ? 1 : 0;
            latest = Math.max(latest, nanos);
        }
        if (unknown == moments.length) {
            return "It does not say when";
        } else if (unknown > 0) {
            return "It does not say of every event when";
        } else if (farEvents > Math.max(1, moments.length / 100) || maxStepBack >= SimTime.SECOND) {
            return "Its times cannot be used, since they go back by " + SimTime.span(maxStepBack);
        }
        return moments.length > 1 && moments[0] == latest && maxStepBack == 0
                ? "Its times are all the same"
                : null;
    }

    /** The reason why the times of the file are not used; null if they are. */
    public @Nullable String remark() {
        return remark;
    }
}

package dev.anachron.check.measure;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.Interval;
import dev.anachron.check.Dossier;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Computes, for any stretch of a run, the share of the active clients that were in no
 * {@linkplain Outages outage}. The measure of availability uses it.
 */
public final class AvailableShare {

    /** The times with an active client, in order. */
    private final List<Stretch> stretches = new ArrayList<>();

    /**
     * A time with a constant share. In a scripted run its weight is the number of active clients,
     * so that each step counts alike.
     */
    private record Stretch(Interval time, double available, int weight) {}

    private record Change(long atNanos, int counted, int waiting) {}

    public AvailableShare(Dossier run) {
        this(run, List.of());
    }

    /** @param furtherOutages times that count against every active client */
    AvailableShare(Dossier run, List<Interval> furtherOutages) {
        Outages outages = Outages.of(run);
        boolean scripted = OutageRules.isScripted(run);
        List<Change> changes = new ArrayList<>();

        run.byClient().forEach((client, operations) -> {

            // A single step must not improve the numbers of workloads.
            boolean idle = !scripted
                    && operations.size() == 1
                    && run.load().client(client).workload().nanos() == 0;
            List<Interval> counted = new ArrayList<>(idle ? List.of() : outages.observed(client));
            List<Interval> unavailable = new ArrayList<>(outages.unavailable(client));
            Interval workload = run.load().client(client).workload();
            furtherOutages.forEach(
                    time -> unavailable.add(scripted ? time : time.within(workload)));
            counted.addAll(unavailable);
            add(counted, 1, 0, changes);
            add(unavailable, 0, 1, changes);
        });
        changes.sort(Comparator.comparingLong(Change::atNanos));
        Change now = new Change(0, 0, 0);
        for (Change next : changes) {
            Interval time = new Interval(now.atNanos, next.atNanos);
            if (time.nanos() > 0 && now.counted > 0) {
                stretches.add(new Stretch(
                        time, 1 - now.waiting / (double) now.counted, scripted ? now.counted : 1));
            }
            now = new Change(next.atNanos, now.counted + next.counted, now.waiting + next.waiting);
        }
    }

    private static void add(List<Interval> times, int counted, int waiting, List<Change> changes) {
        for (Interval time : Interval.union(times)) {
            changes.add(new Change(time.fromNanos(), counted, waiting));
            changes.add(new Change(time.toNanos(), -counted, -waiting));
        }
    }

    /**
     * The share of the time between two moments that no outage took, from 0 to 1, or {@code NaN} if
     * no client was active.
     */
    public double whileActive(long fromNanos, long toNanos) {
        double activeNanos = 0;
        double servedNanos = 0;
        for (int i = BinarySearch.firstIndex(
                        stretches, stretch -> stretch.time.toNanos() > fromNanos);
                i < stretches.size() && stretches.get(i).time.fromNanos() < toNanos;
                i++) {
            double nanos = (double) stretches.get(i).weight
                    * stretches.get(i).time.overlapNanos(fromNanos, toNanos);
            activeNanos += nanos;
            servedNanos += stretches.get(i).available * nanos;
        }
        return servedNanos / activeNanos;
    }
}

package dev.anachron.check.measure;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.measure.Phases.Phase;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The share of clients that were in no {@linkplain Outages outage}, over time. An idle client does not show that the store
 * would have answered, so it does not count while another is in an outage.
 */
public final class AvailableShare {
    /** A client is idle in a longer pause, unless it was answered under the same faults before and after it. */
    static final long PAUSE_NANOS = SimTime.SECOND;

    /** The times with an outage, in order. */
    private final List<Dip> dips = new ArrayList<>();

    private record Dip(Interval time, double unavailable) {}

    private record Change(long atNanos, int counted, int waiting) {}

    /** The share among some clients. */
    public AvailableShare(Dossier run, Predicate<NodeId> clients) {
        Map<NodeId, List<Interval>> outages = Outages.of(run).byClient();
        if (outages.values().stream().allMatch(List::isEmpty)) {
            return;
        }
        List<Change> changes = new ArrayList<>();
        run.answer(Outages.OPERATIONS).forEach((client, operations) -> {
            if (clients.test(client)) {
                List<Interval> own = outages.getOrDefault(client, List.of());
                List<Interval> counted = activeTimes(operations, Phases.of(run), Ends.ofRun(run));
                counted.addAll(own);
                add(counted, 1, 0, changes);
                add(own, 0, 1, changes);
            }
        });
        changes.sort(Comparator.comparingLong(Change::atNanos));
        Change now = new Change(0, 0, 0);
        for (Change next : changes) {
            if (now.waiting > 0 && now.atNanos < next.atNanos) {
                dips.add(new Dip(
                        new Interval(now.atNanos, next.atNanos),
                        now.waiting / (double) now.counted));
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

    /** An answer also covers the pauses beside it, but only within its own phase. A single operation shows no activity. */
    private static List<Interval> activeTimes(
            List<Operation> operations, Phases phases, long endNanos) {
        List<Interval> times = new ArrayList<>();
        int count = operations.size();
        for (int i = 0; i < count && count > 1; i++) {
            Operation one = operations.get(i);
            if (one.ok()) {
                Phase phase = phases.get(phases.at(one.returnedNanos()));
                long before = i == 0 ? 0 : Ends.of(operations.get(i - 1), endNanos);
                long after = i + 1 == count ? endNanos : operations.get(i + 1).invokedNanos();
                boolean sameFaults = after - one.returnedNanos() > PAUSE_NANOS
                        && after < phase.toNanos()
                        && operations.get(i + 1).ok()
                        && phase.hasFault();
                long from = one.invokedNanos() - before > PAUSE_NANOS
                        ? one.invokedNanos()
                        : Math.min(one.invokedNanos(), Math.max(before, phase.fromNanos()));
                long to = after - one.returnedNanos() > PAUSE_NANOS && !sameFaults
                        ? one.returnedNanos()
                        : Math.min(after, phase.toNanos());
                boolean joins = !times.isEmpty() && times.get(times.size() - 1).toNanos() >= from;
                times.add(new Interval(
                        joins ? times.remove(times.size() - 1).fromNanos() : from, to));
            }
        }
        return times;
    }

    /** The mean between two moments, from 0 to 1. */
    public double between(long fromNanos, long toNanos) {
        double lostNanos = 0;
        for (int i = BinarySearch.firstIndex(dips, dip -> dip.time.toNanos() > fromNanos);
                i < dips.size() && dips.get(i).time.fromNanos() < toNanos;
                i++) {
            lostNanos += dips.get(i).unavailable
                    * (double) dips.get(i).time.overlapNanos(fromNanos, toNanos);
        }
        return Math.max(
                0, ((double) (toNanos - fromNanos) - lostNanos) / (double) (toNanos - fromNanos));
    }
}

package dev.anachron.check.measure;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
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
        run.byClient().forEach((client, operations) -> {
            if (clients.test(client)) {
                List<Interval> own = Outages.of(run).unavailable(client);
                List<Interval> counted = activeTimes(client, operations, run);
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

    /** The time of its workload, and that between two answers under the same conditions. */
    private static List<Interval> activeTimes(
            NodeId client, List<Operation> operations, Dossier run) {
        Interval workload = run.load().client(client).workload();
        List<Interval> times = new ArrayList<>(List.of(workload));
        Phases phases = Phases.of(run);
        for (int i = 1; i < operations.size() && workload.nanos() == 0; i++) {
            Operation before = operations.get(i - 1);
            Operation next = operations.get(i);
            boolean keptAsking =
                    next.invokedNanos() - before.returnedNanos() <= ClientOutages.PAUSE_NANOS;
            int phase = phases.at(before.invokedNanos());
            if (before.ok()
                    && next.ok()
                    && phase == phases.at(next.invokedNanos())
                    && (keptAsking || phases.get(phase).hasFault())) {
                times.add(new Interval(before.invokedNanos(), next.returnedNanos()));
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

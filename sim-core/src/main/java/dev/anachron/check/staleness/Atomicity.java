package dev.anachron.check.staleness;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.linearizability.Linearizable;
import dev.anachron.check.staleness.SortedClusters.Cluster;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Measures how far registers are from linearizable, in time and in versions, by the answers to
 * clients alone (Golab, Li and Shah, "Analyzing consistency properties for fun and profit", PODC
 * 2011). Only registers with unique written values are measured.
 */
public final class Atomicity {
    private static final Question<List<Atomicity>> QUESTION = Atomicity::find;

    private static final Atomicity LINEARIZABLE = new Atomicity(SortedClusters.NONE, List.of());

    private final SortedClusters clusters;
    private final List<Operation> operations;
    private long deltaNanos = -1;

    private Atomicity(SortedClusters clusters, List<Operation> operations) {
        this.clusters = clusters;
        this.operations = operations;
    }

    /** One result for each register that can be measured. */
    public static List<Atomicity> of(Dossier run) {
        return run.answer(QUESTION);
    }

    private static List<Atomicity> find(Dossier run) {
        List<Atomicity> registers = new ArrayList<>();
        Set<String> linearizable = Linearizable.registers(run);
        for (History ofKey : run.byObject()) {
            if (linearizable.contains(ofKey.operations().getFirst().command().key())) {
                registers.add(LINEARIZABLE);
                continue;
            }
            SortedClusters clusters = SortedClusters.of(ofKey.operations());
            if (clusters != null) {
                registers.add(new Atomicity(clusters, ofKey.operations()));
            }
        }
        return registers;
    }

    /**
     * The least time Δ for which the register is linearizable if every read counts as called Δ
     * earlier. {@link SimTime#NEVER} if there is no such time, since a value was read before its
     * write was called.
     *
     * <p>If each of two values must come before the other, the reads of one of them must count as
     * called before the first return of the other. The smaller of the two shifts is what this
     * conflict demands. The conflicts that remain after this shift demand more, until none remains.
     */
    public long deltaNanos() {
        if (deltaNanos < 0) {
            deltaNanos = findDeltaNanos();
        }
        return deltaNanos;
    }

    private long findDeltaNanos() {
        if (clusters.foreseen()) {
            return SimTime.NEVER;
        }
        long delta = 0;
        long required = requiredShift(0);
        while (required > delta) {
            delta = required;
            required = requiredShift(delta);
        }
        return delta;
    }

    /**
     * The greatest shift that any conflict demands if reads already count as called this much
     * earlier; 0 without a conflict.
     */
    private long requiredShift(long earlierNanos) {
        List<Cluster> inOrder = clusters.inOrder();
        Cluster[] farthest = new Cluster[inOrder.size()];
        long most = 0;
        @Nullable Cluster latestCalled = null;
        for (int i = 0; i < farthest.length; i++) {
            Cluster cluster = inOrder.get(i);
            long lastCall = cluster.lastCallNanos(earlierNanos);
            if (cluster.firstReturnNanos() < lastCall) {
                if (latestCalled != null
                        && cluster.firstReturnNanos() < latestCalled.lastCallNanos(earlierNanos)) {
                    most = Math.max(most, requiredShift(cluster, latestCalled));
                }
                if (latestCalled == null || latestCalled.lastCallNanos(earlierNanos) < lastCall) {
                    latestCalled = cluster;
                }
            }
            farthest[i] = latestCalled == null ? cluster : latestCalled;
        }
        for (Cluster cluster : inOrder) {
            long lastCall = cluster.lastCallNanos(earlierNanos);
            int before = lastCall <= cluster.firstReturnNanos() ? countKnownBefore(lastCall) : 0;
            if (before > 0
                    && cluster.firstReturnNanos()
                            < farthest[before - 1].lastCallNanos(earlierNanos)) {
                most = Math.max(most, requiredShift(cluster, farthest[before - 1]));
            }
        }
        return most;
    }

    private static long requiredShift(Cluster left, Cluster right) {
        return Math.min(
                left.earlierBy(right.firstReturnNanos()), right.earlierBy(left.firstReturnNanos()));
    }

    /** The number of values that some client knew before a moment. */
    private int countKnownBefore(long nanos) {
        return BinarySearch.firstIndex(
                clusters.inOrder(), cluster -> cluster.firstReturnNanos() >= nanos);
    }

    /**
     * A number k for which some order exists in which each read returns one of the k latest writes.
     * The number is 1 if, and only if, the register is linearizable. If it is more than 2, a
     * smaller number may be possible, because only one order is tried: that in which clients first
     * knew the values. {@link Integer#MAX_VALUE} if no number is enough.
     */
    public int versions() {
        long delta = deltaNanos();
        if (delta == 0) {
            return 1;
        }
        return delta == SimTime.NEVER ? Integer.MAX_VALUE : 1 + mostMissed();
    }

    /**
     * The greatest number of writes that a read missed. A read comes after everything that had
     * returned when it was called, and at best directly after its write.
     */
    private int mostMissed() {
        List<Integer> byReturn = new ArrayList<>();
        for (int i = 0; i < operations.size(); i++) {
            if (operations.get(i).ok()) {
                byReturn.add(i);
            }
        }
        byReturn.sort(Comparator.comparingLong(i -> operations.get(i).returnedNanos()));
        int[] places = new int[operations.size()];
        int reached = 0;
        int returned = 0;
        int most = 1;
        for (int i = 0; i < places.length; i++) {
            Operation operation = operations.get(i);
            while (returned < byReturn.size()
                    && operations.get(byReturn.get(returned)).returnedNanos()
                            < operation.invokedNanos()) {
                reached = Math.max(reached, places[byReturn.get(returned++)]);
            }
            Cluster cluster = operation.ok() ? clusters.of(operation) : null;
            if (cluster != null) {
                int written = cluster.place();
                places[i] = operation.isRead() ? Math.max(reached, written) : written;
                most = Math.max(most, places[i] - written);
            }
        }
        return most;
    }
}

package dev.anachron.check.linearizability;

import static dev.anachron.check.linearizability.ZoneClusters.INITIAL;
import static dev.anachron.check.linearizability.ZoneClusters.NONE;

import dev.anachron.base.SimTime;

/**
 * Finds the first return at which a register is not linearizable, by one pass over its calls and
 * returns in the order of time. Nothing needs to be sorted.
 *
 * <p>A cluster is a write with the reads of its value; f is its earliest return and s its latest
 * call (see {@link Zones}). The first return of a cluster fixes its f, so clusters form a line in
 * the order of their f. Its s only grows. As it grows, the cluster passes all others in the line
 * whose f is less than s, since these come before it. For each of them, it checks for a
 * contradiction, and notes that no operation of the passed cluster may be called later than its own
 * f.
 *
 * <p>Without a contradiction, a passed cluster had an operation open at the f of the one that
 * passes it. So a cluster passes no more others than there are open operations. No cluster is
 * passed twice, because two that could pass the same one contradict each other.
 */
final class ZoneWalk {
    private final Entries entries;
    private final ZoneClusters clusters = new ZoneClusters();
    private final Returns open = new Returns();
    /** The cluster with the latest first return. */
    private int tail;
    /** The cluster of the operation called last. */
    private int recent;

    ZoneWalk(Entries entries) {
        this.entries = entries;
    }

    /** Judges a register. Does nothing if it is linearizable. */
    void through(ZonedRegister register) {
        clusters.clear(register.writes() + 1);
        open.clear();
        tail = INITIAL;
        recent = INITIAL;
        for (int entry = register.begin(); entry < register.end(); entry++) {
            close(register, entries.called(entry));
            if (register.isUndecidedOrBroken()) {
                return;
            }
            if (!entries.failed(entry)) {
                open(register, entry);
            }
        }
        close(register, SimTime.NEVER);
    }

    private void open(ZonedRegister register, int entry) {
        if (entries.foreign(entry)) {
            register.leave();
            return;
        }
        int cluster = clusters.of(entries.content(entry), recent);
        recent = cluster;
        if (entries.writes(entry)) {
            if (written(cluster)) {
                register.leave();
            }
            clusters.writer[cluster] = entry;
            noteCall(cluster, entry);
        }
        if (entries.returns(entry)) {
            open.add(entries.answered(entry), entry, cluster);
        }
    }

    private boolean written(int cluster) {
        return cluster == INITIAL || clusters.writer[cluster] != NONE;
    }

    private void noteCall(int cluster, int entry) {
        clusters.lastCall[cluster] = Math.max(clusters.lastCall[cluster], entries.called(entry));
    }

    /** Handles all returns before a moment. */
    private void close(ZonedRegister register, long moment) {
        while (!register.isUndecidedOrBroken() && !open.isEmpty() && open.firstNanos() < moment) {
            int cluster = open.firstCluster();
            int entry = open.firstOperation();
            open.removeFirst();
            int other = written(cluster) ? close(cluster, entry) : cluster;
            if (other != NONE) {
                register.clash(clash(register, entry, cluster, other));
            }
        }
    }

    /**
     * Handles a return. Returns a cluster that contradicts that of the operation, or
     * {@link ZoneClusters#NONE}.
     */
    private int close(int cluster, int entry) {
        noteCall(cluster, entry);
        if (clusters.firstReturn[cluster] == SimTime.NEVER) {
            clusters.firstReturn[cluster] = entries.answered(entry);
            clusters.next[tail] = cluster;
            tail = cluster;
        }
        return contradicted(cluster) ? lastContradicting(cluster) : NONE;
    }

    /**
     * The contradiction of two clusters. It begins with the first write of their values, since a
     * read cannot return a value earlier. The initial value exists from the start.
     */
    private Clash clash(ZonedRegister register, int stuck, int ownCluster, int otherCluster) {
        int first = Math.min(clusters.writer[ownCluster], clusters.writer[otherCluster]);
        return new Clash(
                entries,
                stuck,
                clusters.content(ownCluster),
                clusters.content(otherCluster),
                first == NONE ? register.begin() : first,
                register.end());
    }

    /** Whether another cluster has to come both before and after this one. */
    private boolean contradicted(int cluster) {
        long lastCall = clusters.lastCall[cluster];
        int passer = clusters.passedBy[cluster];
        if (passer != NONE && clusters.firstReturn[passer] < lastCall) {
            return true;
        }
        long firstReturn = clusters.firstReturn[cluster];
        int other = clusters.next[clusters.passed[cluster]];
        while (other != NONE && clusters.firstReturn[other] < lastCall) {
            if (firstReturn < clusters.lastCall[other]) {
                return true;
            }
            clusters.passedBy[other] = cluster;
            clusters.passed[cluster] = other;
            other = clusters.next[other];
        }
        return false;
    }

    /** The last of the clusters that contradict this one, because the closest one explains most. */
    private int lastContradicting(int cluster) {
        int latest = NONE;
        for (int other = INITIAL; other != NONE; other = clusters.next[other]) {
            if (other != cluster
                    && clusters.firstReturn[other] < clusters.lastCall[cluster]
                    && clusters.firstReturn[cluster] < clusters.lastCall[other]) {
                latest = other;
            }
        }
        return latest;
    }
}

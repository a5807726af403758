package dev.anachron.engine.recording;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.SimTime;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.spi.Fact;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.WarmUp;

import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the moment at which every shard has had a leader. A start that meets a fault, needs many attempts or takes three
 * quarters of the workloads' time has no such moment. Open clients ask it, so it must not depend on what a scenario measures.
 */
final class FirstElection {
    /** Leaves each node room for a split vote, with pre-votes. */
    private static final int CANDIDACIES_PER_NODE = 4;

    private final Shards shards;
    private final SortedMap<String, Long> leaderNanos = new TreeMap<>();
    private final long latestNanos;
    private int candidaciesLeft;
    private boolean stood;
    private boolean redirected;
    private boolean notesRoles;

    /** @param loaded the time in which workloads run */
    FirstElection(Setup setup, Interval loaded) {
        this.shards = setup.cluster().shards();
        this.candidaciesLeft = CANDIDACIES_PER_NODE * setup.cluster().nodes().size();
        this.latestNanos = setup.faults().stream()
                .filter(one ->
                        one.fault().type() != FaultType.TIMEOUT) // it only chooses the leader
                .mapToLong(one -> disturbsFromNanos(one, setup.cluster()))
                .reduce(threeQuartersNanos(loaded), Math::min);
    }

    /** A fault that lasts the whole run shows in the rest of it, unless it causes a failover or prolongs the election. */
    private static long disturbsFromNanos(PlannedFault one, Setup.Cluster cluster) {
        boolean permanent =
                one.atNanos() == 0 && one.forNanos() == SimTime.NEVER && !one.isTriggered();
        return permanent
                ? cluster.protocol().firstElectionNanos(cluster.settings())
                : one.atNanos();
    }

    static long threeQuartersNanos(Interval time) {
        return time.toNanos() - time.nanos() / 4;
    }

    /** Whether the nodes are still in an ordinary first election. */
    boolean lasts(long atNanos) {
        return notesRoles && lacksLeader() && isOrdinary(atNanos);
    }

    /** An early request counts if it still waits a second after the last first leader, or when a fault strikes. */
    WarmUp warmUp() {
        long lastNanos = Collections.max(leaderNanos.values());
        return new WarmUp(
                shards,
                Collections.unmodifiableSortedMap(new TreeMap<>(leaderNanos)),
                Math.min(latestNanos, lastNanos + SimTime.SECOND));
    }

    private boolean lacksLeader() {
        return leaderNanos.size() < shards.all().size();
    }

    void redirected() {
        redirected = true;
    }

    /** Whether clients look for a leader that no fact will announce. */
    boolean needsStates() {
        return redirected && !notesRoles && lacksLeader();
    }

    /** Whether the cluster runs from this role on. */
    boolean endsWith(NodeId node, Fact.Role role, long atNanos) {
        notesRoles = true;
        stood |= role.stands();
        candidaciesLeft -= role.stands() ? 1 : 0;
        return role.leads() && endsWithLeader(node, atNanos);
    }

    boolean endsWithLeader(NodeId node, long atNanos) {
        String shard = Objects.requireNonNullElse(
                        shards.home(node), shards.all().get(0))
                .name();
        boolean first = leaderNanos.putIfAbsent(shard, atNanos) == null;
        // A store that starts with its primary has no election.
        return first && !lacksLeader() && (stood || redirected) && isOrdinary(atNanos);
    }

    private boolean isOrdinary(long atNanos) {
        return candidaciesLeft >= 0 && atNanos <= latestNanos;
    }
}

package dev.anachron.engine.recording;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.SimTime;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.spi.Fact;
import dev.anachron.trace.FaultType;

import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;

/**
 * Finds the moment from which a cluster is running: every shard has a leader, and the requests that waited for one have returned.
 * A start that meets a fault, needs many attempts or takes three quarters of the measured time has no such moment.
 */
final class FirstElection {
    /** Leaves each node room for a split vote, with pre-votes. */
    private static final int CANDIDACIES_PER_NODE = 4;

    private final Shards shards;
    private final Set<String> leaderless = new LinkedHashSet<>();
    private final Set<Integer> waiting = new LinkedHashSet<>();
    private final Set<NodeId> unserved = new LinkedHashSet<>();
    private final long latestNanos;
    private long lastCallNanos = SimTime.NEVER;
    private int candidaciesLeft;
    private boolean asked;
    private boolean redirected;
    private boolean notesRoles;

    /** @param loaded the time that is measured if the start counts */
    FirstElection(Setup setup, Interval loaded) {
        this.shards = setup.cluster().shards();
        shards.all().forEach(shard -> leaderless.add(shard.name()));
        this.candidaciesLeft = CANDIDACIES_PER_NODE * setup.cluster().nodes().size();
        this.latestNanos = setup.faults().stream()
                .filter(one ->
                        one.fault().type() != FaultType.TIMEOUT) // it only chooses the leader
                .mapToLong(one -> disturbsFromNanos(one, setup.cluster()))
                .reduce(loaded.toNanos() - loaded.nanos() / 4, Math::min);
    }

    /** A fault that lasts the whole run shows in the rest of it, unless it causes a failover or prolongs the election. */
    private static long disturbsFromNanos(PlannedFault one, Setup.Cluster cluster) {
        boolean permanent =
                one.atNanos() == 0 && one.forNanos() == SimTime.NEVER && !one.isTriggered();
        return permanent
                ? cluster.protocol().firstElectionNanos(cluster.settings())
                : one.atNanos();
    }

    /** The outage of a client that gave up waiting lasts until its next request is answered. */
    void failed(int operation, NodeId client) {
        if (waiting.contains(operation)) {
            unserved.add(client);
        }
    }

    void invoked(int operation, NodeId client, long atNanos) {
        if ((unserved.remove(client) || !leaderless.isEmpty())
                && atNanos < Math.min(latestNanos, lastCallNanos)) {
            asked = true;
            waiting.add(operation);
        }
    }

    void redirected() {
        redirected = true;
    }

    /** Whether clients look for a leader that no fact will announce. */
    boolean needsStates() {
        return redirected && !notesRoles && !leaderless.isEmpty();
    }

    /** Whether the cluster runs from this role on. */
    boolean endsWith(NodeId node, Fact.Role role, long atNanos) {
        notesRoles = true;
        candidaciesLeft -= role.stands() ? 1 : 0;
        return role.leads() && endsWithLeader(node, atNanos);
    }

    boolean endsWithLeader(NodeId node, long atNanos) {
        boolean first = leaderless.remove(
                Objects.requireNonNullElse(shards.home(node), shards.all().get(0))
                        .name());
        if (first && leaderless.isEmpty()) {
            // A client that is still unserved after that was not waiting for the election.
            lastCallNanos = atNanos + SimTime.SECOND;
        }
        return first && isOver(atNanos);
    }

    /** Whether the cluster runs from the return of this operation on. */
    boolean endsWith(int operation, long atNanos) {
        return !waiting.isEmpty() && waiting.remove(operation) && isOver(atNanos);
    }

    private boolean isOver(long atNanos) {
        return asked
                && leaderless.isEmpty()
                && waiting.isEmpty()
                && candidaciesLeft >= 0
                && atNanos <= latestNanos;
    }
}

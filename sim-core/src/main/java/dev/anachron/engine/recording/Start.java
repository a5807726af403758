package dev.anachron.engine.recording;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.SimTime;
import dev.anachron.history.Operation;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Fact;
import dev.anachron.trace.WarmUp;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Keeps the start-up of a run out of its measurements: the time until the first leader has
 * answered. It tells clients with a rate to hold back their requests, whose backlog would look like
 * an outage, and then moves the measuring window. If a fault makes the election fail, the window
 * begins with that election.
 */
final class Start {
    /** Fewer waiting requests make no queue worth mentioning, so an idle client may send. */
    private static final int WAITING_AT_MOST = 4;

    final FirstElection election;

    private final Shards shards;

    /**
     * Moves the beginning of the measuring window to the present, unless the whole start counts.
     */
    private final BooleanSupplier beginWindow;

    private final Map<NodeId, Long> heldNanos = new LinkedHashMap<>();
    private boolean windowMoved;
    private boolean hindered;
    private long firstLeaderNanos = SimTime.NEVER;
    private int waiting;

    /** The requests from before the first leader that are still waiting. */
    private int earlyWaiting;

    private boolean awaitsAnswer;
    private boolean heldSinceLeader;

    Start(Setup setup, BooleanSupplier beginWindow) {
        this.election = new FirstElection(setup);
        this.shards = setup.cluster().shards();
        this.beginWindow = beginWindow;
    }

    /** Whether a request that is due now is not sent. */
    boolean holdsBack(NodeId client, boolean busy, long atNanos) {
        if (!busy && waiting < WAITING_AT_MOST) {
            return false;
        } else if (election.lasts(atNanos)) {
            if (!busy) {
                heldNanos.putIfAbsent(client, atNanos);
            }
            return true;
        }
        heldSinceLeader |= awaitsAnswer(atNanos);
        return awaitsAnswer;
    }

    /**
     * A new leader may need further round trips until it can answer, and until all nodes know it.
     */
    private boolean awaitsAnswer(long atNanos) {
        if (awaitsAnswer && atNanos - firstLeaderNanos > FirstElection.SLACK_NANOS) {
            awaitsAnswer = atNanos - firstLeaderNanos
                    <= FirstElection.SLACK_NANOS + 3 * election.roundTripsNanos();
        }
        return awaitsAnswer;
    }

    void invoked() {
        waiting++;
    }

    void returned(Operation ended) {
        waiting--;
        earlyWaiting -= ended.invokedNanos() <= firstLeaderNanos ? 1 : 0;
        if (!ended.ok()) {
            return;
        } else if (firstLeaderNanos == SimTime.NEVER && !ended.command().readsOnly()) {
            election.acknowledged(ended.command().key(), ended.returnedNanos());
        } else if (earlyWaiting <= 0 && awaitsAnswer(ended.returnedNanos())) {
            awaitsAnswer = false;
            windowMoved |= heldSinceLeader && beginWindow.getAsBoolean();
        }
    }

    void disturbed(long atNanos) {
        awaitsAnswer &= election.disturbedNanos != SimTime.NEVER;
        election.disturbed(atNanos);
        updateWindow(atNanos);
    }

    void changed(NodeId node, boolean runs, long atNanos) {
        awaitsAnswer &= runs;
        election.changed(node, runs, atNanos);
        updateWindow(atNanos);
    }

    void noted(NodeId node, Fact.Role role, long atNanos) {
        awaitsAnswer &= !role.leads();
        election.noted(node, role, atNanos);
        updateWindow(atNanos);
    }

    void leads(NodeId node, long atNanos) {
        election.leads(node, atNanos);
        updateWindow(atNanos);
    }

    /**
     * The window begins with an election that a fault may hinder, and begins again if it succeeds
     * all the same.
     */
    private void updateWindow(long atNanos) {
        if (firstLeaderNanos == SimTime.NEVER && election.succeeded()) {
            firstLeaderNanos = atNanos;
            earlyWaiting = waiting;
            awaitsAnswer = waiting > 0;
            windowMoved |= beginWindow.getAsBoolean();
        } else if (!hindered && election.hinderedNanos == atNanos) {
            hindered = true;
            windowMoved |= beginWindow.getAsBoolean();
        }
    }

    /**
     * @param windowNanos where the measuring window began
     * @param alwaysNanos an early request that waits beyond this moment counts even without a fault
     */
    WarmUp warmUp(long windowNanos, long alwaysNanos, long endNanos) {
        SortedMap<String, Long> earlyNanos = new TreeMap<>();
        if (windowMoved) {
            shards.all()
                    .forEach(shard -> earlyNanos.put(
                            shard.name(),
                            Math.min(
                                    windowNanos,
                                    election.leaderNanos.getOrDefault(shard.name(), windowNanos))));
        }
        long untilNanos = firstLeaderNanos > windowNanos
                ? windowNanos
                : Math.max(election.disturbedNanos, windowNanos);
        Map<NodeId, Interval> heldBack = new LinkedHashMap<>();
        heldNanos.forEach((client, nanos) ->
                heldBack.put(client, new Interval(nanos, election.endNanos(endNanos))));
        return new WarmUp(
                shards,
                Collections.unmodifiableSortedMap(earlyNanos),
                Math.min(untilNanos, alwaysNanos),
                windowMoved && firstLeaderNanos > windowNanos,
                Collections.unmodifiableMap(heldBack));
    }
}

package dev.anachron.search.hunt;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.check.invariant.Guard;
import dev.anachron.fault.Cue;
import dev.anachron.history.Operation;
import dev.anachron.observation.Observer;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.spi.Fact;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Timer;
import dev.anachron.subject.Promise;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Observes one run of a hunt: checks safety promises and recovery, records coverage, and ends the
 * run at a violation or once it has recovered.
 */
final class Monitor implements Observer {

    /**
     * Nodes that apply this many entries in a row without a client's command are not working off a
     * backlog.
     */
    private static final int EMPTY_ENTRIES_AT_MOST = 300;

    final LivenessWatch recovery;
    boolean endsAtBrokenRule;

    private final HuntedScenario hunted;
    private final Shards shards;
    private final List<NodeId> nodes;
    private final Map<String, Guard> guards = new LinkedHashMap<>();
    private final ClusterState state;

    /** Null for a run that the hunt does not go on from. */
    private final @Nullable Coverage coverage;

    private final boolean coversByMessages;
    private final boolean checksSteps;

    /** By node, the epoch in which it led last. */
    private final Map<NodeId, Long> lastLedEpoch = new HashMap<>();

    /** The last moment that the scenario names, or a later one until which the run must go on. */
    private final long plannedNanos;

    private Guard.@Nullable Breach breach;
    private boolean threw;
    private long lastHash;

    /** The entries that all nodes together have applied since the last command of a client. */
    private long emptyEntries;

    /** The number of messages that clients sent. */
    long requests;

    /** The end of a time without requests; 0 if there is none. */
    long restEndsNanos;

    /**
     * The last moment before that end at which a node stored or committed something for clients, or
     * answered a client.
     */
    long workedNanos;

    Monitor(
            HuntedScenario hunted,
            Setup setup,
            List<Promise> promises,
            List<Command> demanded,
            long leastNanos,
            @Nullable Coverage coverage) {
        this.hunted = hunted;
        this.shards = setup.cluster().shards();
        this.coverage = coverage;
        this.checksSteps = FailureMode.BENIGN.containsAll(SetupFailures.modes(setup));
        this.nodes = setup.cluster().nodes();
        this.recovery = new LivenessWatch(setup, demanded, hunted.quietNanos());
        this.state = new ClusterState(nodes);
        this.coversByMessages = !hunted.calibration.vocabulary.cues().contains(Cue.APPEND);
        this.plannedNanos = LongStream.concat(
                        setup.faults().stream().mapToLong(PlannedFault::atNanos),
                        setup.script().stream()
                                .mapToLong(
                                        step -> step.atNanos() + 2 * hunted.longestTimeoutNanos()))
                .reduce(
                        setup.endsWithReads()
                                ? setup.durationNanos()
                                : Math.max(leastNanos, hunted.longestTimeoutNanos()),
                        Math::max);
        if (!Collections.disjoint(promises, Guard.PROMISES)) {
            shards.all().forEach(shard -> guards.put(shard.name(), new Guard(promises)));
        }
    }

    /** Whether the monitor has guarded this promise, and seen a fact that concerns it. */
    boolean hasTested(Promise promise) {
        return guards.values().stream().anyMatch(guard -> guard.hasTested(promise));
    }

    Guard.@Nullable Breach breach() {
        return breach;
    }

    @Override
    public void noted(long atNanos, NodeId party, Fact fact) {
        checkSafety(party, new TraceEvent.Noted(atNanos, party, fact));
        recovery.noted(atNanos, party, fact);
        if (fact instanceof Fact.Apply applied) {
            emptyEntries = applied.command() == null ? emptyEntries + 1 : 0;
        }
        if (atNanos < restEndsNanos
                && emptyEntries <= EMPTY_ENTRIES_AT_MOST
                && (Cue.of(fact) == Cue.APPEND || Cue.of(fact) == Cue.COMMIT)) {
            workedNanos = atNanos;
        }
        if (coverage != null) {
            coverage.vocabulary.add(Cue.of(fact));
            addSituations(coverage.situations, party, fact);
            if (state.noted(party, fact)) {
                recordState(coverage, atNanos);
            }
        }
    }

    private void addSituations(Set<Situation> reached, NodeId node, Fact fact) {
        switch (fact) {
            case Fact.Role role
            when role.leads() -> {
                Long before = lastLedEpoch.put(node, role.epoch());
                reached.add(Situation.LEADER);
                if (before != null && before != role.epoch()) {
                    reached.add(Situation.SAME_LEADER_AGAIN);
                }
                if (lastLedEpoch.size() > shards.all().size()) {
                    reached.add(Situation.OTHER_LEADER);
                }
            }
            case Fact.Append _ -> reached.add(Situation.LOG);
            case Fact.Truncate _ -> reached.add(Situation.TRUNCATION);
            default -> {}
        }
    }

    @Override
    public boolean endsAtBrokenRule() {
        return endsAtBrokenRule;
    }

    @Override
    public boolean needsCheckedSteps() {
        return checksSteps;
    }

    @Override
    public void sent(long atNanos, NodeId sender, Message message) {
        requests += message instanceof Request ? 1 : 0;
        if (atNanos < restEndsNanos && message instanceof Response) {
            workedNanos = atNanos;
        }
        if (coverage != null) {
            coverage.vocabulary.add(message);
        }
    }

    @Override
    public void delayed(long arrivalNanos) {
        recovery.delayed(arrivalNanos);
    }

    @Override
    public void dequeued(long atNanos, long arrivedNanos) {
        recovery.dequeued(atNanos, arrivedNanos);
    }

    private void checkSafety(NodeId party, TraceEvent.Insight event) {
        Shard home = breach != null || guards.isEmpty()
                ? null
                : shards.divided() ? shards.home(party) : shards.all().getFirst();
        if (home != null) {
            breach = Objects.requireNonNull(guards.get(home.name())).see(event);
        }
    }

    private void recordState(Coverage reachedStates, long atNanos) {
        long hash = state.hash();
        if (hash != lastHash) {
            lastHash = hash;
            reachedStates.reached(hash, atNanos);
        }
    }

    @Override
    public void received(long atNanos, NodeId receiver, Message message) {
        if (coverage != null && coversByMessages && state.received(receiver, message)) {
            recordState(coverage, atNanos);
        }
    }

    @Override
    public void processChanged(
            long atNanos, NodeId party, TraceEvent.ProcessChanged.Change change) {
        checkSafety(party, new TraceEvent.ProcessChanged(atNanos, party, change));
        recovery.processChanged(party, change);
        if (coverage != null && change == TraceEvent.ProcessChanged.Change.RESTARTED) {
            coverage.vocabulary.add(Cue.RESTART);
            coverage.situations.add(Situation.RESTART);
        }
    }

    @Override
    public void turnedByzantine(List<NodeId> traitors) {
        guards.values().forEach(guard -> guard.turnedByzantine(traitors));
    }

    @Override
    public void faultChanged(long atNanos, int fault, FaultType type, boolean lasts) {
        threw |= type == FaultType.EXCEPTION;
        recovery.faultChanged(atNanos, fault, lasts);
    }

    @Override
    public void timerSet(NodeId party, Timer timer, long delayNanos) {
        if (hunted.calibration.isBackedOff(delayNanos) && nodes.contains(party)) {
            recovery.backedOff(delayNanos);
        }
    }

    @Override
    public void invoked(long atNanos, NodeId client, Command command) {
        recovery.invoked(client, command);
    }

    @Override
    public void completed(Operation operation) {
        recovery.completed(operation);
    }

    @Override
    public boolean hasSeenEnough(long nowNanos) {
        if (breach != null || threw) {
            return true;
        }
        if (nowNanos <= plannedNanos) {
            return false;
        }
        long quietNanos = recovery.quietForNanos(nowNanos);
        return recovery.demandsAnything()
                ? recovery.hasWaitedEnough(nowNanos) || (quietNanos >= 0 && recovery.hasServed())
                : quietNanos >= 2 * hunted.longestTimeoutNanos();
    }
}

package dev.anachron.search.hunt;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards.Shard;
import dev.anachron.base.SimTime;
import dev.anachron.client.ClientSettings;
import dev.anachron.client.ReadPolicies;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.run.bounded.FailureSignature;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.scenario.Setup.ScriptStep;
import dev.anachron.spi.Fact;
import dev.anachron.spi.FailureMode;
import dev.anachron.subject.Promise;
import dev.anachron.trace.AppliedEntries;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides during a hunt's run whether the cluster stalls: after the last fault, reads and changes
 * must succeed again, and nodes catch up.
 */
final class LivenessWatch {

    /** A stall needs this many failed attempts, since fewer may all fail by chance. */
    private static final int ATTEMPTS = 4;

    /** The number of nodes that a client asks by default before it gives up. */
    private static final int NODES_ASKED = 10;

    /** A timeout that doubles may do so a few more times before a leader is found. */
    private static final int BACK_OFFS = 16;

    /** The number of requests of each kind that are repeated in {@link #rested}. */
    private static final int REPEATED = 16;

    /** The time in which the cluster must serve. */
    private long quietNanos;

    private long backOffNanos;

    /**
     * The longest timeout of the clients that count. A request that a fault hit may wait that long.
     */
    private final long timeoutNanos;

    /** The numbers of the faults that never end. */
    private final BitSet permanentFaults = new BitSet();

    /** The numbers of the other faults that act now. */
    private final BitSet activeFaults = new BitSet();

    /** The clients whose failures count. */
    private final Set<NodeId> patientClients = new HashSet<>();

    private final List<Kind> kinds;
    private long faultNanos;

    /** Until then, messages that faults have delayed or multiplied may block a link or a queue. */
    private long drainedNanos;

    private final boolean duplicates;

    /** Stays empty unless every node must catch up. */
    private final AppliedEntries entries = new AppliedEntries();

    private final boolean catchesUp;

    /** Operations that read, or those that change something. */
    private static final class Kind {
        final boolean reads;
        boolean served;
        int pending;

        /** The number of attempts that began since the last fault. */
        int attempts;

        Kind(boolean reads) {
            this.reads = reads;
        }

        boolean hasFailed() {
            return !served && (attempts >= ATTEMPTS || (attempts == 0 && pending > 0));
        }
    }

    /**
     * Prepares for a run.
     *
     * @param demanded commands of the kinds that must be served
     */
    LivenessWatch(Setup setup, List<Command> demanded, long quietNanos) {
        this.quietNanos = quietNanos;
        this.duplicates = SetupFailures.modes(setup).contains(FailureMode.DUPLICATION);
        setup.clients().stream()
                .filter(client -> isPatient(client, setup))
                .forEach(client -> patientClients.add(client.settings().id()));
        this.timeoutNanos = timeoutNanos(setup);
        this.kinds = Stream.of(true, false)
                .filter(reads -> !patientClients.isEmpty())
                .filter(reads ->
                        demanded.stream().anyMatch(command -> command.readsOnly() == reads))
                .map(Kind::new)
                .toList();
        for (int i = 0; i < setup.faults().size(); i++) {
            permanentFaults.set(i, isForGood(setup.faults().get(i)));
        }
        this.catchesUp = !kinds.isEmpty()
                && permanentFaults.isEmpty()
                && ExpectedLiveness.of(setup).catchesUp()
                && !setup.cluster().shards().divided()
                && setup.faults().stream()
                        .noneMatch(fault -> fault.fault().type() == FaultType.REMOVAL);
    }

    private static long timeoutNanos(Setup setup) {
        return setup.clients().stream()
                .filter(client -> isPatient(client, setup))
                .mapToLong(client -> client.settings().timeoutNanos())
                .reduce(0, Math::max);
    }

    /**
     * The time in which one client fails often enough for a stall, with its reads or with its
     * changes.
     */
    static long attemptsNanos(Setup setup) {
        return 2 * ATTEMPTS * Math.min(timeoutNanos(setup), SimTime.seconds(60));
    }

    /**
     * Whether a client keeps asking, can find a leader, and has the time to ask every node if it
     * asks again at all.
     */
    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    private static boolean isPatient(ClientPlan client, Setup setup) {
        Cluster cluster = setup.cluster();
        Shard shard = cluster.shards().all().getFirst();
        ClientSettings settings = client.settings();
        boolean finds = cluster.service(shard).writesAnywhere()
                || !cluster.shards().routers().isEmpty()
                || (settings.policy() != ReadPolicies.STICKY
                        && settings.sees().size() == cluster.nodes().size());
        boolean hasTime = !ExpectedLiveness.retries(client)
                || settings.timeoutNanos() / settings.retryNanos()
                        >= Math.min(shard.nodes().size(), NODES_ASKED);
        return client.workload() != null && finds && hasTime;
    }

    static boolean isForGood(PlannedFault planned) {
        return planned.fault().lasts()
                && planned.forNanos() == SimTime.NEVER
                && planned.until() == null;
    }

    void faultChanged(long atNanos, int fault, boolean lasts) {
        activeFaults.set(fault, lasts && !permanentFaults.get(fault));
        faultNanos = atNanos;
        quietNanos =
                Math.max(quietNanos, Math.min(SimTime.LAST / BACK_OFFS, backOffNanos) * BACK_OFFS);
        quietNanos =
                Math.max(quietNanos, Math.min(SimTime.LAST / ATTEMPTS, timeoutNanos) * ATTEMPTS);
        for (Kind kind : kinds) {
            kind.served = false;
            kind.attempts = 0;
        }
    }

    void delayed(long arrivalNanos) {
        if (!activeFaults.isEmpty()) {
            drainedNanos = Math.max(drainedNanos, arrivalNanos);
        }
    }

    /**
     * Extends the wait while duplicated messages fill a queue. Without duplicates, a queue that
     * never drains is the protocol's mistake.
     */
    void dequeued(long atNanos, long arrivedNanos) {
        if (duplicates && arrivedNanos <= Math.max(faultNanos, drainedNanos)) {
            drainedNanos = Math.max(drainedNanos, atNanos);
        }
    }

    void noted(long atNanos, NodeId node, Fact fact) {
        if (catchesUp) {
            entries.noted(atNanos, node, fact);
        }
    }

    void processChanged(NodeId node, TraceEvent.ProcessChanged.Change change) {
        entries.processChanged(node, change);
    }

    /**
     * A node has set a longer timer than usual. The cluster then gets more time to recover, since
     * faults may have caused the back-off.
     */
    void backedOff(long delayNanos) {
        backOffNanos = Math.max(backOffNanos, delayNanos);
    }

    long quietNanos() {
        return quietNanos;
    }

    /**
     * The set-up in which clients stop at the end of this run, and after a rest slowly repeat their
     * last requests of each kind.
     */
    Setup rested(Setup setup, Run run, long restNanos) {
        long backNanos = run.simulatedNanos() + restNanos;
        List<ScriptStep> script = new ArrayList<>();
        for (Kind kind : kinds) {
            run.history().operations().reversed().stream()
                    .filter(last -> last.command().readsOnly() == kind.reads
                            && patientClients.contains(last.client().owner()))
                    .limit(REPEATED)
                    .forEach(last -> script.add(new ScriptStep(
                            backNanos + script.size() * (quietNanos / 2 / REPEATED),
                            last.client().owner(),
                            last.command(),
                            null)));
        }
        List<ClientPlan> clients = setup.clients().stream()
                .map(client -> new ClientPlan(
                        client.settings().endingBy(run.simulatedNanos()),
                        client.workload(),
                        client.workloadSettings(),
                        client.region()))
                .toList();
        return new Setup(
                backNanos + 2 * quietNanos + attemptsNanos(setup),
                setup.cluster(),
                setup.network(),
                clients,
                script,
                setup.faults());
    }

    /**
     * Whether a run that has not served may end. Clients with long timeouts need more time for
     * their attempts.
     */
    boolean hasWaitedEnough(long nowNanos) {
        return isOverdue(nowNanos)
                && (kinds.stream().anyMatch(Kind::hasFailed)
                        || kinds.stream().allMatch(kind -> kind.served || kind.attempts == 0));
    }

    boolean isOverdue(long nowNanos) {
        return Math.min(quietForNanos(nowNanos), nowNanos - drainedNanos) >= quietNanos;
    }

    void invoked(NodeId client, Command command) {
        for (Kind kind : kinds) {
            if (kind.reads == command.readsOnly() && patientClients.contains(client)) {
                kind.pending++;
                kind.attempts++;
            }
        }
    }

    void completed(Operation operation) {
        for (Kind kind : kinds) {
            if (kind.reads == operation.command().readsOnly()) {
                kind.pending -= patientClients.contains(operation.client()) ? 1 : 0;
                kind.served |= operation.ok() && operation.invokedNanos() >= faultNanos;
            }
        }
    }

    /** For how long no fault has begun or ended; negative while one acts that will end. */
    long quietForNanos(long nowNanos) {
        return activeFaults.isEmpty() ? nowNanos - faultNanos : -1;
    }

    boolean isHealed() {
        return activeFaults.isEmpty() && permanentFaults.isEmpty();
    }

    boolean demandsAnything() {
        return !kinds.isEmpty();
    }

    /** Whether a demanded operation has succeeded since the last fault. */
    boolean hasServedAny() {
        return kinds.stream().anyMatch(kind -> kind.served);
    }

    boolean hasServed() {
        for (Kind kind : kinds) {
            if (!kind.served) {
                return false;
            }
        }
        return behind() == null;
    }

    /**
     * A node that has applied nothing of what was new after the last fault; null if there is none.
     */
    private AppliedEntries.@Nullable Behind behind() {
        AppliedEntries.Behind behind = entries.behind();
        return behind == null || entries.firstNanos(behind.entry() - 1) > faultNanos
                ? null
                : behind;
    }

    /** The stall at this moment; null if there is none. */
    @Nullable
    FailureSignature stall(long nowNanos) {
        List<Kind> stalled = kinds.stream().filter(Kind::hasFailed).toList();
        if (!isOverdue(nowNanos)) {
            return null;
        }
        long sinceNanos = Math.max(faultNanos, drainedNanos);
        if (stalled.isEmpty()) {
            AppliedEntries.Behind behind = behind();
            return behind == null || nowNanos - behind.sinceNanos() < quietNanos / 2
                    ? null
                    : new FailureSignature(
                            FailureSignature.Kind.LAG,
                            Promise.LIVENESS.key(),
                            behind.node() + " has not applied entry " + behind.entry() + " in the "
                                    + SimTime.span(quietNanos) + " after "
                                    + SimTime.moment(sinceNanos)
                                    + ", although all nodes were up and connected.");
        }
        String what =
                stalled.size() > 1 ? "operation" : stalled.getFirst().reads ? "read" : "change";
        return new FailureSignature(
                FailureSignature.Kind.STALL,
                Promise.LIVENESS.key(),
                "No " + what + " succeeded in the " + SimTime.span(quietNanos) + " after "
                        + SimTime.moment(sinceNanos) + ", although "
                        + (permanentFaults.isEmpty() ? "all nodes were" : "enough nodes were")
                        + " up and connected.");
    }
}

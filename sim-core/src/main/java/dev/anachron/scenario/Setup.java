package dev.anachron.scenario;

import dev.anachron.base.Command;
import dev.anachron.base.Distribution;
import dev.anachron.base.Latency;
import dev.anachron.base.LogRequest;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.base.SimTime;
import dev.anachron.client.ClientSettings;
import dev.anachron.fault.Fault;
import dev.anachron.fault.Filter;
import dev.anachron.fault.Trigger;
import dev.anachron.fault.link.Delay;
import dev.anachron.fault.link.LinkFault;
import dev.anachron.network.Topology;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Regions;
import dev.anachron.spi.Service;
import dev.anachron.spi.Settings;
import dev.anachron.storage.Buffer;
import dev.anachron.subject.Measuring;
import dev.anachron.trace.FaultType;
import dev.anachron.workload.WorkloadKind;
import dev.anachron.workload.probe.ProbeWorkload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Everything that determines a run except the seed: the input of a simulation. The nested records
 * are its parts.
 *
 * @param durationNanos the end of the run
 * @param cluster the nodes
 * @param network the links
 * @param clients the clients
 * @param script single operations beside the workloads
 * @param faults the faults
 * @param finalReads the healing and the reads with which the run ends
 * @param measuring how the run is measured
 * @param grown the timeouts of the cluster and its clients that follow from the distances
 */
public record Setup(
        long durationNanos,
        Cluster cluster,
        Links network,
        List<ClientPlan> clients,
        List<ScriptStep> script,
        List<PlannedFault> faults,
        FinalReads finalReads,
        Measuring measuring,
        GrownTimeouts grown) {

    /** A set-up without final reads, whose whole run is measured. */
    public Setup(
            long durationNanos,
            Cluster cluster,
            Links network,
            List<ClientPlan> clients,
            List<ScriptStep> script,
            List<PlannedFault> faults) {
        this(
                durationNanos,
                cluster,
                network,
                clients,
                script,
                faults,
                FinalReads.NONE,
                Measuring.WHOLE_RUN,
                GrownTimeouts.NONE);
    }

    public Setup {
        clients = List.copyOf(clients);
        script = List.copyOf(script);
        faults = List.copyOf(faults);
    }

    /** This set-up with another duration. */
    public Setup lasting(long nanos) {
        return new Setup(
                nanos, cluster, network, clients, script, faults, finalReads, measuring, grown);
    }

    /** Whether the run has final reads. */
    public boolean endsWithReads() {
        return !finalReads.equals(FinalReads.NONE);
    }

    /** This set-up, measured in another way. */
    public Setup with(Measuring other) {
        return new Setup(
                durationNanos, cluster, network, clients, script, faults, finalReads, other, grown);
    }

    /** This set-up with other faults. */
    public Setup with(List<PlannedFault> others) {
        return new Setup(
                durationNanos,
                cluster,
                network,
                clients,
                script,
                others,
                finalReads,
                measuring,
                grown);
    }

    /** This set-up with other settings of its nodes and clients. */
    public Setup with(Cluster nodes, List<ClientPlan> plans, GrownTimeouts timeouts) {
        return new Setup(
                durationNanos,
                nodes,
                network,
                plans,
                script,
                faults,
                finalReads,
                measuring,
                timeouts);
    }

    /** This set-up with only the faults that have these indexes. They keep their random choices. */
    public Setup withOnly(IntPredicate kept) {
        List<PlannedFault> remaining = new ArrayList<>();
        Map<Long, List<FaultType>> omitted = new TreeMap<>();
        for (int i = 0; i < faults.size(); i++) {
            PlannedFault planned = faults.get(i);
            List<FaultType> before =
                    omitted.computeIfAbsent(planned.atNanos(), _ -> new ArrayList<>());
            if (kept.test(i)) {
                remaining.add(planned.after(
                        before.size(), before.contains(planned.fault().type())));
            } else {
                before.add(planned.fault().type());
            }
        }
        return with(remaining);
    }

    /**
     * The end of a run as Jepsen has it: heal, wait, and read every changed object at every node.
     *
     * @param healNanos the moment at which workloads stop and all faults end
     * @param waitNanos the time from then until the reads
     */
    public record FinalReads(long healNanos, long waitNanos) {
        public static final FinalReads NONE = new FinalReads(SimTime.NEVER, 0);

        /** The moment of the reads; {@link SimTime#NEVER} if there are none. */
        public long atNanos() {
            return SimTime.plus(healNanos, waitNanos);
        }
    }

    /** The measurements that probing clients request. */
    public Probing probing() {
        SortedSet<NodeId> probing = new TreeSet<>();
        long trials = 0;
        long stepNanos = SimTime.NEVER;
        SortedSet<Long> freshAtNanos = new TreeSet<>();
        for (ClientPlan client : clients) {
            if (ProbeWorkload.KIND.equals(client.workload())) {
                probing.add(client.settings().id());
                Settings settings = client.workloadSettings();
                trials += settings.number(ProbeWorkload.TRIALS);
                stepNanos = Math.min(stepNanos, settings.duration(ProbeWorkload.STEP));
                freshAtNanos.addAll(settings.durations(ProbeWorkload.FRESH_AT));
            }
        }
        long patienceNanos = SimTime.seconds(60);
        long end = Math.min(SimTime.LAST, SimTime.plus(durationNanos, trials * patienceNanos));
        return new Probing(probing, (int) trials, stepNanos, freshAtNanos, end);
    }

    /**
     * The measurements for clients with the workload {@code probe}.
     *
     * @param trials the number of trials of all clients together
     * @param stepNanos the smallest step of a sweep
     * @param freshAtNanos the times after a write for which the share of fresh reads is computed
     * @param endNanos the end of the measurement, even if there are fewer trials
     */
    public record Probing(
            SortedSet<NodeId> clients,
            int trials,
            long stepNanos,
            SortedSet<Long> freshAtNanos,
            long endNanos) {}

    /**
     * The nodes.
     *
     * @param protocol their protocol
     * @param nodes their names
     * @param regions their regions
     * @param shards their shards
     * @param settings the protocol's settings, including defaults
     * @param clocks the errors of single nodes' clocks; all others show true time
     * @param work the duration of their work
     * @param versions other versions of the nodes' software, by name
     */
    public record Cluster(
            Protocol protocol,
            List<NodeId> nodes,
            Regions regions,
            Shards shards,
            Settings settings,
            Map<NodeId, ClockError> clocks,
            Work work,
            SortedMap<String, Version> versions) {
        public Cluster {
            versions = Collections.unmodifiableSortedMap(new TreeMap<>(versions));
        }

        /** A cluster whose nodes all have the same version. */
        public Cluster(
                Protocol protocol,
                List<NodeId> nodes,
                Regions regions,
                Shards shards,
                Settings settings,
                Map<NodeId, ClockError> clocks,
                Work work) {
            this(protocol, nodes, regions, shards, settings, clocks, work, new TreeMap<>());
        }

        /** A cluster with a single shard and without regions. */
        public Cluster(
                Protocol protocol,
                List<NodeId> nodes,
                Settings settings,
                Map<NodeId, ClockError> clocks,
                Work work) {
            this(protocol, nodes, Regions.NONE, Shards.undivided(nodes), settings, clocks, work);
        }

        /** Whether clients send it transactions, and nothing else. */
        public boolean transactions() {
            return protocol.transactions(settings);
        }

        /** The version that a node has at the start. */
        public Version version(NodeId node) {
            return versions.values().stream()
                    .filter(version -> version.nodes().contains(node))
                    .findFirst()
                    .orElse(new Version(protocol, settings, nodes));
        }

        /** This cluster as it is when all nodes have this version. */
        public Cluster as(Version version) {
            return new Cluster(
                    version.protocol(), nodes, regions, shards, version.settings(), clocks, work);
        }

        /** The nodes of a shard, which run the protocol together. */
        public Deployment deployment(Shard shard) {
            return new Deployment(shard.nodes(), regions.among(shard.nodes()), settings);
        }

        /** The interface of a shard for clients. */
        public Service service(Shard shard) {
            return protocol.service(deployment(shard));
        }
    }

    /**
     * A version of the nodes' software.
     *
     * @param settings the protocol's settings, including defaults
     * @param nodes the nodes that have it at the start
     */
    public record Version(Protocol protocol, Settings settings, List<NodeId> nodes) {
        public Version {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * The duration of a node's work.
     *
     * @param handler for one message or timer
     * @param byType for messages of single types
     * @param diskWrite to make its writes durable
     * @param flushEveryNanos the interval at which the buffer is flushed; 0 if a node waits
     *     until its writes are durable
     * @param buffer where writes wait for that
     * @param queue the greatest number of clients' requests that wait for it; 0 for no limit
     * @param exceptionsCrash whether an exception in a handler crashes the node, instead of ending
     *     the simulation
     * @param checksSteps whether the protocol's rules of single steps are checked, which changes no
     *     hash
     */
    public record Work(
            Latency handler,
            SortedMap<String, Latency> byType,
            Latency diskWrite,
            long flushEveryNanos,
            Buffer buffer,
            long queue,
            boolean exceptionsCrash,
            boolean checksSteps) {

        /** Work in which an exception ends the simulation. */
        public Work(
                Latency handler,
                SortedMap<String, Latency> byType,
                Latency diskWrite,
                long flushEveryNanos,
                long queue) {
            this(
                    handler,
                    byType,
                    diskWrite,
                    flushEveryNanos,
                    Buffer.PAGE_CACHE,
                    queue,
                    false,
                    false);
        }

        public Work {
            byType = Collections.unmodifiableSortedMap(new TreeMap<>(byType));
        }

        /** Work that takes no time. */
        public static final Work NONE = of(Latency.constant(0), Latency.constant(0));

        public static Work of(Latency handler, Latency diskWrite) {
            return new Work(handler, new TreeMap<>(), diskWrite, 0, 0);
        }

        /** Whether a crash of the process alone can lose writes that were done. */
        public boolean crashLosesWrites() {
            return flushEveryNanos > 0 && (buffer.inProcess() || buffer.handOverNanos() > 0);
        }

        /** Whether the duration of handlers is random. */
        public boolean varies() {
            return varies(handler) || byType.values().stream().anyMatch(Work::varies);
        }

        private static boolean varies(Latency latency) {
            return !(latency.nanos() instanceof Distribution.Constant);
        }
    }

    /**
     * The error of a clock.
     *
     * @param offsetNanos its error at the start
     * @param driftPpb the nanoseconds that it gains in each second; negative if it is slow
     * @param uncertaintyNanos the greatest error that it claims
     */
    public record ClockError(long offsetNanos, long driftPpb, long uncertaintyNanos) {
        public static final ClockError NONE = new ClockError(0, 0, 0);
    }

    /**
     * The links.
     *
     * @param topology latencies and order
     * @param loss the probability that any message is lost
     * @param single links with other properties
     * @param retransmitNanos what TCP's first timeout adds to the round trip; 0 if lost messages
     *     are never sent again
     */
    public record Links(
            Topology topology,
            double loss,
            Map<Topology.Link, Quality> single,
            long retransmitNanos) {
        /** Links with equal properties. */
        public Links(Topology topology, double loss) {
            this(topology, loss, Collections.emptyMap(), 0);
        }
    }

    /**
     * The properties of a single link.
     *
     * @param loss the probability that a message is lost
     * @param bytesPerSecond its bandwidth; 0 for no limit
     * @param queueBytes the size of its queue
     */
    public record Quality(double loss, long bytesPerSecond, long queueBytes) {}

    /** The kinds of changes that workloads may send, and of all commands in the script. */
    public Set<Class<? extends Command>> commands() {
        Set<Class<? extends Command>> kinds = new LinkedHashSet<>();
        for (ClientPlan client : clients) {
            if (client.workload != null) {
                kinds.addAll(client.workload
                        .factory()
                        .apply(client.workloadSettings, 1)
                        .changes());
            }
        }
        script.forEach(step -> kinds.add(step.command().getClass()));
        return kinds;
    }

    /**
     * Whether a client has a workload or a step of the script. An idle one must not change what the
     * others do.
     */
    public boolean works(ClientPlan client) {
        return client.workload != null
                || script.stream().anyMatch(step -> step.client().equals(client.settings.id()));
    }

    /** Whether a workload or the script sends requests to logs. */
    public boolean usesLogs() {
        return commands().contains(LogRequest.class)
                || script.stream().anyMatch(step -> step.command() instanceof LogRequest);
    }

    /**
     * A client.
     *
     * @param settings its settings
     * @param workload its operations; null if only the script has some
     * @param workloadSettings the workload's settings, including defaults
     * @param region its region; empty for none
     */
    public record ClientPlan(
            ClientSettings settings,
            @Nullable WorkloadKind workload,
            Settings workloadSettings,
            String region) {
        /** A client in no region. */
        public ClientPlan(
                ClientSettings settings,
                @Nullable WorkloadKind workload,
                Settings workloadSettings) {
            this(settings, workload, workloadSettings, "");
        }

        /**
         * Whether the client has a session with a coordination service, and does only what its
         * workload says.
         */
        public boolean hasSession() {
            return workload != null
                    && workload.factory().apply(workloadSettings, 1).needsSessions();
        }
    }

    /**
     * A command that the client sends at this instant, or after its current operation.
     *
     * @param level the level of the operation; null for the client's default
     * @param asks the first node to ask; null for the choice of the client
     */
    public record ScriptStep(
            long atNanos,
            NodeId client,
            Command command,
            @Nullable ConsistencyLevel level,
            @Nullable NodeId asks) {
        /** A step whose client chooses the node itself. */
        public ScriptStep(
                long atNanos, NodeId client, Command command, @Nullable ConsistencyLevel level) {
            this(atNanos, client, command, level, null);
        }

        /** This step at another time. */
        public ScriptStep at(long nanos) {
            return new ScriptStep(nanos, client, command, level, asks);
        }

        /** This step, sent first to the given node; null lets the client choose. */
        public ScriptStep asking(@Nullable NodeId node) {
            return new ScriptStep(atNanos, client, command, level, node);
        }

        /** This step, taken by another client. */
        public ScriptStep by(NodeId other) {
            return new ScriptStep(atNanos, other, command, level, asks);
        }
    }

    /**
     * The faults that were removed before a fault at the same moment. They are remembered so that
     * the remaining fault keeps its random choices.
     *
     * @param faults their number
     * @param ofItsKind whether one of them was of the same kind
     */
    public record Omitted(int faults, boolean ofItsKind) {}

    /**
     * A fault with its times.
     *
     * @param atNanos when it strikes, or from when it waits for its trigger
     * @param forNanos its duration; {@code SimTime.NEVER} for no end
     * @param everyNanos the interval at which it heals and strikes again until then;
     *     {@code SimTime.NEVER} for a single strike
     * @param fault the fault
     * @param when the event at which it strikes; null to strike at once
     * @param until the event that ends it before its time is over; null for none
     * @param omitted the faults that came before it at the same moment, and were removed
     */
    public record PlannedFault(
            long atNanos,
            long forNanos,
            long everyNanos,
            Fault fault,
            @Nullable Trigger when,
            @Nullable Trigger until,
            Omitted omitted) {

        /** A fault before which none was removed. */
        public PlannedFault(
                long atNanos,
                long forNanos,
                long everyNanos,
                Fault fault,
                @Nullable Trigger when,
                @Nullable Trigger until) {
            this(atNanos, forNanos, everyNanos, fault, when, until, new Omitted(0, false));
        }

        /** This fault with more removed faults before it. */
        public PlannedFault after(int faults, boolean ofItsKind) {
            Omitted all = new Omitted(omitted.faults + faults, omitted.ofItsKind || ofItsKind);
            return new PlannedFault(atNanos, forNanos, everyNanos, fault, when, until, all);
        }

        /** A fault at fixed times. */
        public PlannedFault(long atNanos, long forNanos, long everyNanos, Fault fault) {
            this(atNanos, forNanos, everyNanos, fault, null, null);
        }

        /** Whether the beginning or the end of the fault depends on the run. */
        public boolean isTriggered() {
            return when != null || until != null;
        }

        /**
         * Whether the fault is a delay that lasts the whole run. That describes the network, and is
         * not an event in it. The loader removes the end of such a delay, so that the answer is the
         * same for a run that is {@linkplain Setup#lasting cut short}.
         */
        public boolean isLastingDelay() {
            return delaysAllOf(SimTime.NEVER);
        }

        /** Whether the fault is a delay throughout a run of this duration. */
        public boolean delaysAllOf(long durationNanos) {
            return fault instanceof LinkFault(Filter _, Delay _)
                    && atNanos == 0
                    && forNanos >= durationNanos
                    && !isTriggered();
        }

        /** A fault that strikes once. */
        public PlannedFault(long atNanos, long forNanos, Fault fault) {
            this(atNanos, forNanos, SimTime.NEVER, fault);
        }
    }
}

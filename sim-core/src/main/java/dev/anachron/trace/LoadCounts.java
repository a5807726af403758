package dev.anachron.trace;

import dev.anachron.base.Command;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.Periods;
import dev.anachron.base.SimTime;
import dev.anachron.spi.PreferredLeader;
import dev.anachron.subject.Measuring;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * What the engine counted about the load of a run, beside its events. None of it is in the hash.
 *
 * @param preferredLeaders one for each shard that has one
 * @param loaded the part of the measuring window from the start of the first workload to the end of
 *     the last
 * @param skipped the requests that were due while their client was busy, in the order of time
 * @param nodes the work of each node while workloads ran
 * @param messages the number of messages sent in the measuring window
 * @param weakReads the reads below the level strong that reached a node in that window
 * @param weakReadsBehindFlush those of them that had to wait for a flush
 * @param allowances the time that each answer normally needs
 * @param replicas for each requested key that only some nodes of its shard keep, these nodes
 * @param finalReplicas the same, after all planned changes of the ring
 */
public record LoadCounts(
        Measuring measuring,
        WarmUp warmUp,
        List<PreferredLeader> preferredLeaders,
        Interval loaded,
        Map<NodeId, Client> clients,
        List<Skipped> skipped,
        List<Work> nodes,
        long messages,
        long weakReads,
        long weakReadsBehindFlush,
        Allowances allowances,
        Map<String, List<NodeId>> replicas,
        Map<String, List<NodeId>> finalReplicas) {
    /** This value is used for a history without a run. */
    public static final LoadCounts NONE = new LoadCounts(
            Measuring.WHOLE_RUN,
            WarmUp.NONE,
            List.of(),
            Measuring.WHOLE_RUN.window(),
            Collections.emptyMap(),
            List.of(),
            List.of(),
            0,
            0,
            0,
            Allowances.NONE,
            Collections.emptyMap(),
            Collections.emptyMap());

    /** The loaded time is divided into this many equal slices. */
    public static final int SLICES = 8;

    /**
     * @param workload the time in which this client sends at its own pace; without length if it has
     *     no such workload
     * @param blind whether that workload draws its requests regardless of the answers
     */
    public record Client(long timeoutNanos, Interval workload, boolean blind) {
        private static final Client UNKNOWN = new Client(SimTime.NEVER, new Interval(0, 0), false);
    }

    public record Skipped(long atNanos, NodeId client, Command command) {}

    /** @param longestQueues the most messages that waited for the node, in each slice */
    public record Work(
            NodeId node, long processorNanos, long diskNanos, List<Integer> longestQueues) {}

    /** Whether measuring began after the first election, although the scenario gave no start. */
    public boolean omitsElection() {
        return !measuring.window().equals(measuring.givenWindow()) && !warmUp.hindered();
    }

    /** The parts of {@link #loaded} in which a workload of these clients ran. */
    public Periods whileWorking(Predicate<NodeId> counted) {
        return whileWorking(clients, counted).within(loaded);
    }

    /**
     * The times of these clients' workloads. Clients that only follow a script may send at any
     * time.
     */
    public static Periods whileWorking(Map<NodeId, Client> clients, Predicate<NodeId> counted) {
        List<Interval> workloads = clients.entrySet().stream()
                .filter(client -> counted.test(client.getKey()))
                .map(client -> client.getValue().workload())
                .filter(time -> time.nanos() > 0)
                .toList();
        return Periods.of(
                workloads.isEmpty() ? List.of(new Interval(0, SimTime.NEVER)) : workloads);
    }

    /**
     * Whether exactly these nodes keep the key of a request. An empty list stands for any nodes.
     */
    public boolean isKeptBy(List<NodeId> nodes, String key) {
        return nodes.isEmpty() || nodes.equals(replicas.get(key));
    }

    /** The client of this name, or the one that has this connection. */
    public Client client(NodeId id) {
        return clients.getOrDefault(id.owner(), Client.UNKNOWN);
    }
}

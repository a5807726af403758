package dev.anachron.protocol.primarybackup;

import dev.anachron.base.NodeId;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A service beside the cluster that records which node is the primary, and which nodes are offline,
 * as the control plane of a cloud or ZooKeeper does. It never fails, and every running node reaches
 * it at once. So it needs no majority of the nodes. With 'outside-log' it also keeps the log, as
 * HDFS does, and is on the larger side of a partition. {@link Supervised} is a node's side of it.
 */
final class OutsideService {
    /**
     * The primary loses the log after this many missed heartbeats in a row, which are too many to
     * be chance.
     */
    private static final long LOG_ROUNDS = 10;

    private final List<NodeId> nodes;
    private final long patienceRounds;
    private long epoch = 1;
    private NodeId primary;

    /** The primary does not wait for these nodes, so they may lack any change. */
    private final Set<NodeId> offline = new LinkedHashSet<>();

    /** For each node, how often each other node has reported since that one did. */
    private final Map<NodeId, Map<NodeId, Long>> silentRounds = new LinkedHashMap<>();

    /**
     * For each backup, the clients that have reached the primary since that backup began to miss
     * it.
     */
    private final Map<NodeId, Set<NodeId>> clientsAtPrimary = new LinkedHashMap<>();

    /**
     * For each backup, the clients that have wanted a change there since it last heard the primary.
     */
    private final Map<NodeId, Set<NodeId>> clientsAtBackup = new LinkedHashMap<>();

    /** With 'outside-log', the log of the primaries. */
    final Log log = new Log();

    /** For each backup, how often it has reported since the primary last heard it. */
    private final Map<NodeId, Long> unheardRounds = new LinkedHashMap<>();

    /** How often the primary has reported since a client last asked it. */
    private long unaskedRounds;

    /** @param patienceRounds a node is down if another one has reported this often without it */
    OutsideService(List<NodeId> nodes, long patienceRounds) {
        this.nodes = nodes;
        this.patienceRounds = patienceRounds;
        this.primary = nodes.getFirst();
        nodes.forEach(node -> silentRounds.put(node, new LinkedHashMap<>()));
    }

    long epoch() {
        return epoch;
    }

    NodeId primary() {
        return primary;
    }

    /**
     * A node reports that it runs. The service counts reports and not time, so neither wrong clocks
     * nor a pause of all nodes make a node seem down.
     */
    void report(NodeId running) {
        if (running.equals(primary)) {
            unaskedRounds++;
        } else {
            unheardRounds.merge(running, 1L, Long::sum);
        }
        silentRounds.forEach((node, rounds) -> {
            if (node.equals(running)) {
                rounds.clear();
            } else {
                rounds.merge(
                        running, 1L, (silent, more) -> Math.min(silent + more, patienceRounds));
            }
        });
    }

    boolean isDown(NodeId node) {
        return silentRounds
                .getOrDefault(node, Collections.emptyMap())
                .containsValue(patienceRounds);
    }

    void onBackupHeard(NodeId backup) {
        unheardRounds.remove(backup);
    }

    /** Whether the primary has been on the smaller side long enough to be missed by the log. */
    boolean isLogOutOfReach() {
        return isOutnumberedFor(LOG_ROUNDS);
    }

    /** Whether the primary has been on the smaller side for so long that its session is over. */
    boolean isSessionOver() {
        return isOutnumberedFor(patienceRounds);
    }

    /**
     * Whether most nodes have gone this many rounds unheard by the primary. A node that has missed
     * over 2 reports is on neither side.
     */
    private boolean isOutnumberedFor(long rounds) {
        int reachedMinusUnreached = 0;
        for (NodeId node : nodes) {
            if (silentRounds.getOrDefault(node, Collections.emptyMap()).getOrDefault(primary, 0L)
                    <= 2) {
                reachedMinusUnreached += unheardRounds.getOrDefault(node, 0L) >= rounds ? -1 : 1;
            }
        }
        return reachedMinusUnreached < 0;
    }

    /**
     * Whether no client has asked the primary for half the time after which a node counts as down.
     */
    boolean isPrimaryDeserted() {
        return unaskedRounds > patienceRounds / 2;
    }

    boolean isOnline(NodeId node) {
        return !offline.contains(node);
    }

    /** The nodes that are online, by priority. */
    List<NodeId> online() {
        return nodes.stream().filter(this::isOnline).toList();
    }

    void takeOffline(NodeId node) {
        offline.add(node);
    }

    void bringOnline(NodeId node) {
        offline.remove(node);
    }

    void appoint(NodeId node) {
        epoch++;
        primary = node;
        clientsAtBackup.clear();
        unheardRounds.clear();
        unaskedRounds = 0;
        offline.remove(node);
    }

    void onPrimaryHeard(NodeId backup) {
        clientsAtBackup.remove(backup);
    }

    void onChangeWanted(NodeId backup, NodeId client) {
        clientsAtBackup.computeIfAbsent(backup, _ -> new LinkedHashSet<>()).add(client);
    }

    List<NodeId> clientsThatWantChangesAt(Set<NodeId> backups) {
        return backups.stream()
                .flatMap(backup ->
                        clientsAtBackup.getOrDefault(backup, Collections.emptySet()).stream())
                .toList();
    }

    /** A backup begins to miss the primary. */
    void onSuspicion(NodeId backup) {
        clientsAtPrimary.put(backup, new LinkedHashSet<>());
    }

    void onPrimaryAsked(NodeId client) {
        unaskedRounds = 0;
        clientsAtPrimary.values().forEach(clients -> clients.add(client));
    }

    Set<NodeId> clientsOfPrimarySinceSuspicion(NodeId backup) {
        return clientsAtPrimary.getOrDefault(backup, Collections.emptySet());
    }
}

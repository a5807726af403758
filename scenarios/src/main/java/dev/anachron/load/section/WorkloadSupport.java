package dev.anachron.load.section;

import dev.anachron.base.NodeId;
import dev.anachron.client.ClientSettings;
import dev.anachron.load.systems.ConsistencyKeys;
import dev.anachron.load.yaml.Fields;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Demand;
import dev.anachron.spi.Protocol.Objection;
import dev.anachron.workload.Workload;
import dev.anachron.workload.WorkloadKind;
import dev.anachron.workload.probe.ProbeWorkload;

import java.util.List;

/**
 * Checks that the protocol offers what a client's workload needs, such as locks, transactions or
 * sessions, and reports what is missing.
 */
record WorkloadSupport(Fields client, WorkloadKind kind) {
    void check(ClientPlan plan, Cluster cluster) {
        Workload workload = kind.factory().apply(plan.workloadSettings(), 1);
        String andProtocol = ", and the protocol '" + cluster.protocol().name() + "' ";
        if (kind.needsLocks() && !Consistency.service(cluster).keepsLocks()) {
            refuse(" asks for a lock" + andProtocol + "has none; expected protocol: lock");
        }
        if (plan.settings().insistence().open() && workload.isSequential()) {
            refuse(
                    " needs each answer for its next operation; expected no 'arrivals: open', or a group of clients");
        }
        boolean probe = ProbeWorkload.KIND.equals(kind);
        if (probe && !Consistency.service(cluster).leaderless()) {
            refuse(" follows writes to the replicas of a store without a leader" + andProtocol
                    + "has one; expected protocol: quorum");
        } else if (probe) {
            checkProbes(plan.settings().sees(), cluster);
        }
        if (!workload.changes().stream().allMatch(cluster.protocol()::serves)) {
            refuse(notServed(cluster));
        } else if (workload.transactions() != cluster.transactions()) {
            refuse(
                    workload.transactions()
                            ? " asks for transactions" + andProtocol
                                    + "has none; expected protocol: transactions, or for a system its"
                                    + " level: settings: { isolation: serializable }"
                            : " asks for single operations" + andProtocol
                                    + "takes transactions only; expected for example workload: bank");
        } else if (workload.needsSessions()) {
            checkSessions(plan.settings(), cluster);
        } else {
            String objection = objection(cluster, new Demand.Conditions());
            if (!objection.isEmpty() && workload.conditional()) {
                refuse(" has conditional commands: " + objection);
            }
        }
    }

    void refuse(String why) {
        client.refuse("workload", "the workload '" + kind.name() + "'" + why);
    }

    /** The end of a message about commands that the protocol does not know. */
    static String notServed(Cluster cluster) {
        return " is not served by the protocol '" + cluster.protocol().name()
                + "'; expected protocol: program";
    }

    /**
     * Checks a client whose workload needs a session: the protocol must keep sessions, and the
     * client sets its own pace.
     */
    private void checkSessions(ClientSettings settings, Cluster cluster) {
        if (!cluster.protocol().keepsSessions(cluster.settings())) {
            refuse(" needs a session with a coordination service;"
                    + " expected protocol: zab, with the setting session-timeout");
        } else if (cluster.shards().divided()) {
            refuse(" needs one service; expected no shards");
        } else if (settings.levels().reads().equals(ConsistencyLevel.STRONG)) {
            client.refuse(
                    ConsistencyKeys.KEY,
                    "a client with a session reads from its own server, never by a broadcast;"
                            + " expected the level 'session', or 'leader' for a sync before each read");
        }
        if (!settings.active().equals(ClientSettings.Active.ALWAYS)) {
            client.problems()
                    .add(
                            client.place(),
                            "a client with a session has no 'from' and 'until'; expected think, the time before it begins");
        }
        if (client.has("rate")) {
            client.refuse(
                    "rate",
                    "a client with a session has no rate, since it reacts to what it is told;"
                            + " expected think, the time before it begins");
        }
    }

    /** The first objection of a shard to a demand; empty if there is none. */
    static String objection(Cluster cluster, Demand demand) {
        return cluster.shards().all().stream()
                .flatMap(shard ->
                        cluster.protocol().objections(cluster.deployment(shard), demand).stream())
                .map(Objection::expected)
                .findFirst()
                .orElse("");
    }

    private void checkProbes(List<NodeId> sees, Cluster cluster) {
        String objection = cluster.shards().divided()
                ? "the replicas of one object are not those of another; expected no shards"
                : objection(cluster, new Demand.Probes(sees));
        if (!objection.isEmpty()) {
            refuse(" follows messages: " + objection);
        }
    }
}

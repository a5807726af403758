package dev.anachron.adapter.hazelcast;

import com.hazelcast.config.cp.RaftAlgorithmConfig;
import com.hazelcast.cp.internal.raft.QueryPolicy;

import dev.anachron.base.SimTime;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Demand;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.Liveness;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;

import java.util.List;

/**
 * Offers Hazelcast 5.4.0's unmodified Raft as the protocol {@code hazelcast}. The settings'
 * defaults are those of its {@code RaftAlgorithmConfig}.
 */
public final class HazelcastProtocol implements Protocol {
    static {
        // The library catches a failed assert and goes on, so with asserts it would not behave as
        // in production.
        HazelcastProtocol.class.getClassLoader().setPackageAssertionStatus("com.hazelcast", false);
    }

    @Override
    public String name() {
        return "hazelcast";
    }

    @Override
    public String summary() {
        return "The Raft of Hazelcast's CP subsystem, with registers as its state machine.";
    }

    @Override
    public Node create(NodeContext context) {
        return new HazelcastNode(context);
    }

    @Override
    public Service service(Deployment deployment) {
        return Service.BY_LEADER.reading(
                ConsistencyLevel.STRONG, ConsistencyLevel.LEADER, ConsistencyLevel.EVENTUAL);
    }

    static QueryPolicy policy(ConsistencyLevel level) {
        if (level.equals(ConsistencyLevel.LEADER)) {
            return QueryPolicy.LEADER_LOCAL;
        }
        return level.equals(ConsistencyLevel.EVENTUAL)
                ? QueryPolicy.ANY_LOCAL
                : QueryPolicy.LINEARIZABLE;
    }

    @Override
    public List<Objection> objections(Deployment deployment, Demand demand) {
        long members = deployment.nodes().size() - deployment.settings().number("spares");
        return demand instanceof Demand.Run && members < 3
                ? List.of(new Objection(
                        Objection.NODES, "expected three or more besides spares, as in a CP group"))
                : List.of();
    }

    @Override
    public Liveness liveness(Deployment deployment) {
        return deployment.settings().number("spares") > 0
                ? Liveness.ALL_NODES
                : Liveness.majority(deployment).catchingUp();
    }

    @Override
    public List<Setting> settings() {
        return List.of(
                Setting.duration("election-timeout", "2s", "Its leaderElectionTimeoutInMillis."),
                Setting.duration("heartbeat", "5s", "Its leaderHeartbeatPeriodInMillis."),
                Setting.number("missed-heartbeats", "5", "Its maxMissedLeaderHeartbeatCount."),
                Setting.number("snapshot-every", "10000", "Its commitIndexAdvanceCountToSnapshot."),
                Setting.number("entries-per-message", "100", "Its appendRequestMaxEntryCount."),
                Setting.nodes(
                        "spares",
                        "0",
                        "The number of nodes, from the last, that wait until they replace a member."),
                Setting.flag(
                        "rethrow",
                        "false",
                        "Whether an exception that Hazelcast only logs is an exception of the node."));
    }

    static RaftAlgorithmConfig config(Settings settings) {
        return new RaftAlgorithmConfig()
                .setLeaderElectionTimeoutInMillis(
                        settings.duration("election-timeout") / SimTime.millis(1))
                .setLeaderHeartbeatPeriodInMillis(
                        settings.duration("heartbeat") / SimTime.millis(1))
                .setMaxMissedLeaderHeartbeatCount(
                        Math.toIntExact(settings.number("missed-heartbeats")))
                .setCommitIndexAdvanceCountToSnapshot(
                        Math.toIntExact(settings.number("snapshot-every")))
                .setAppendRequestMaxEntryCount(
                        Math.toIntExact(settings.number("entries-per-message")));
    }
}

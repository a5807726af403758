package dev.anachron.adapter.microraft;

import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.KeptPromises;
import dev.anachron.spi.Liveness;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Precondition;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;

import java.util.List;

/**
 * MicroRaft 0.7 or 0.9, unmodified. The defaults of the settings are those of its
 * {@code RaftConfig}.
 */
public final class MicroRaftProtocol implements Protocol {
    static final ConsistencyLevel LEASE = new ConsistencyLevel("lease");

    @Override
    public String name() {
        return "microraft";
    }

    @Override
    public String summary() {
        return "The library MicroRaft, with registers as its state machine.";
    }

    @Override
    public Node create(NodeContext context) {
        return new MicroRaftNode(context);
    }

    @Override
    public Service service(Deployment deployment) {
        return Service.BY_LEADER.reading(ConsistencyLevel.STRONG, LEASE, ConsistencyLevel.EVENTUAL);
    }

    @Override
    public List<KeptPromises> promises() {
        return List.of(
                KeptPromises.of(
                        "election-safety",
                        "leader-append-only",
                        "log-matching",
                        "leader-completeness",
                        "state-machine-safety",
                        "durability"),
                KeptPromises.of("linearizable").when(Precondition.reads(ConsistencyLevel.STRONG)));
    }

    @Override
    public Liveness liveness(Deployment deployment) {
        return Liveness.majority(deployment).catchingUp();
    }

    @Override
    public List<Setting> settings() {
        return List.of(
                Setting.duration("election-timeout", "1s", "Its leaderElectionTimeoutMillis."),
                Setting.number("heartbeat-seconds", "2", "Its leaderHeartbeatPeriodSecs."),
                Setting.number(
                        "heartbeat-timeout-seconds", "10", "Its leaderHeartbeatTimeoutSecs."),
                Setting.number("snapshot-every", "50000", "Its commitCountToTakeSnapshot."),
                Setting.number(
                        "entries-per-message", "1000", "Its appendEntriesRequestBatchSize."));
    }
}

package dev.anachron.protocol.labstore;

import dev.anachron.spi.ConnectionClosed;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Demand;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.Liveness;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Requirement;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Spelling;
import dev.anachron.spi.Timer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The {@code lab-store} protocol, a naive replicated store from a student lab: declares its
 * settings, and creates its {@link LabNode}s.
 */
public final class LabProtocol implements Protocol {
    static final ConsistencyLevel READ_YOUR_WRITES = new ConsistencyLevel("read-your-writes");

    private static final List<Setting> SETTINGS = List.of(
            Setting.nodes(
                    "write-quorum",
                    "2",
                    "WRITE_QUORUM: how many nodes, the leader included, should have a write."),
            Setting.nodes(
                    "read-quorum", "1", "READ_QUORUM: how many nodes should answer a strong read."),
            Setting.duration("heartbeat", "2s", "How often the leader makes itself heard."),
            Setting.duration(
                    "election-timeout",
                    "6s",
                    "How often a node looks whether it has heard a leader for this long."),
            Setting.duration(
                    "peer-timeout",
                    "500ms",
                    "How long a node waits for the answers of the others."),
            Setting.flag(
                            "connections",
                            "false",
                            "Whether a request to a crashed node fails at once, and not after 'peer-timeout'.")
                    .needing(Requirement.SEVERAL_NODES),
            Setting.flag(
                    "deduplicate",
                    "true",
                    "Whether a change that a client repeats is executed only once. Without it, an addition can count twice."),
            Setting.names(
                    "repairs",
                    Spelling.all(Repair.values()),
                    Arrays.stream(Repair.values())
                            .map(repair -> Spelling.of(repair) + ": " + repair.effect())
                            .collect(Collectors.joining("; ", "What is repaired. ", "."))));

    @Override
    public String name() {
        return "lab-store";
    }

    @Override
    public String summary() {
        return "The store of a first lab: a leader with WRITE_QUORUM and READ_QUORUM, and the mistakes that such"
                + " code has.";
    }

    @Override
    public Liveness liveness(Deployment deployment) {
        return Liveness.NONE;
    }

    @Override
    public List<Setting> settings() {
        return SETTINGS;
    }

    @Override
    public List<Class<? extends Message>> messages() {
        return List.of(LabMessage.class, ConnectionClosed.class);
    }

    @Override
    public List<Class<? extends Timer>> timers() {
        return List.of(
                LabNode.HeartbeatDue.class, LabNode.ElectionCheck.class, LabNode.PeersLate.class);
    }

    @Override
    public Service service(Deployment deployment) {
        return Service.BY_LEADER
                .reading(ConsistencyLevel.EVENTUAL, ConsistencyLevel.STRONG, READ_YOUR_WRITES)
                .readingAtReplicas(
                        ConsistencyLevel.EVENTUAL, ConsistencyLevel.STRONG, READ_YOUR_WRITES)
                .heedingTokens();
    }

    @Override
    public List<Objection> objections(Deployment deployment, Demand demand) {
        List<Objection> objections = new ArrayList<>();
        if (demand instanceof Demand.Run) {
            for (String setting : List.of("heartbeat", "election-timeout", "peer-timeout")) {
                if (deployment.settings().duration(setting) <= 0) {
                    objections.add(
                            new Objection(setting, "'" + setting + "' is 0ms; expected more"));
                }
            }
        }
        return objections;
    }

    @Override
    public boolean usesDisks() {
        return false;
    }

    @Override
    public Node create(NodeContext context) {
        return new LabNode(context);
    }
}

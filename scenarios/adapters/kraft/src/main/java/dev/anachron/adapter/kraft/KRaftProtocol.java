package dev.anachron.adapter.kraft;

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
import java.util.stream.Stream;

/**
 * Kafka's KRaft, unmodified, with static voters. The defaults of the timeouts are those of its
 * {@code QuorumConfig}.
 */
public final class KRaftProtocol implements Protocol {
    static final List<Setting> TIMEOUTS = List.of(
            timeout("election-timeout", "1s"),
            timeout("election-backoff-max", "1s"),
            timeout("fetch-timeout", "2s"),
            timeout("request-timeout", "2s"),
            timeout("retry-backoff", "20ms"),
            timeout("append-linger", "25ms"));

    private static Setting timeout(String name, String fallback) {
        return Setting.duration(name, fallback, "Its " + property(name) + ".");
    }

    /** Kafka's name for one of the {@link #TIMEOUTS}. */
    static String property(String timeout) {
        return "controller.quorum." + timeout.replace('-', '.') + ".ms";
    }

    @Override
    public String name() {
        return "kraft";
    }

    @Override
    public String summary() {
        return "Kafka's KRaft, with registers as its state machine. Strong reads go through the log.";
    }

    @Override
    public Node create(NodeContext context) {
        return new KRaftNode(context);
    }

    @Override
    public Service service(Deployment deployment) {
        return Service.BY_LEADER.reading(ConsistencyLevel.STRONG, ConsistencyLevel.EVENTUAL);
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

    /**
     * A majority of the voters serves. Every node catches up, an observer while it has a bootstrap
     * server.
     */
    @Override
    public Liveness liveness(Deployment deployment) {
        long observers = deployment.settings().number("observers");
        long spare = (deployment.nodes().size() - observers - 1) / 2;
        long servers = deployment.settings().number("bootstrap-servers");
        if (observers > 0 && servers > 0) {
            spare = Math.min(spare, servers - 1);
        }
        return Liveness.despite((int) spare).catchingUp();
    }

    @Override
    public List<Setting> settings() {
        Stream<Setting> others = Stream.of(
                Setting.peers(
                        "observers",
                        "0",
                        "How many of the last nodes fetch without a vote, as brokers do."),
                Setting.nodes(
                        "bootstrap-servers",
                        "99",
                        "How many of the first voters an observer asks for the leader."),
                Setting.flag(
                        "busy-loop-throws",
                        "false",
                        "Whether a node that polls without ever waiting throws."));
        return Stream.concat(others, TIMEOUTS.stream()).toList();
    }
}

package dev.anachron.real.system;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.real.process.Executable;
import dev.anachron.real.process.Sockets;
import dev.anachron.run.real.RealServers.Plan;
import dev.anachron.run.real.RealServersException;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Settings;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Checks a scenario's settings for etcd and starts its members, with the flags of etcd's guide
 * "Clustering", section "Static".
 */
final class Etcd implements RealSystem {
    private static final String ELECTION_TIMEOUT = "election-timeout";
    private static final String HEARTBEAT = "heartbeat";
    /**
     * etcd demands an election timeout of at least this many heartbeats (embed/config.go,
     * Validate).
     */
    private static final int HEARTBEATS_PER_TIMEOUT = 5;
    /** The longest election timeout that etcd accepts (embed/config.go, maxElectionMs). */
    private static final long LONGEST_TIMEOUT_NANOS = 50 * SimTime.SECOND;

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public String title() {
        return "etcd";
    }

    @Override
    public Executable executable() {
        return new Executable("etcd", "etcd-server", "etcd");
    }

    @Override
    public List<String> settings(Setup.Cluster cluster) {
        return List.of(ELECTION_TIMEOUT, HEARTBEAT, "pre-vote");
    }

    @Override
    public Map<String, String> objections(Settings settings) {
        Settings.Range timeout = settings.range(ELECTION_TIMEOUT);
        long heartbeatNanos = settings.duration(HEARTBEAT);
        if (timeout.lowNanos() > LONGEST_TIMEOUT_NANOS) {
            return Map.of(ELECTION_TIMEOUT, "expected at most 50s..100s");
        }
        if (timeout.highNanos() != 2 * timeout.lowNanos()) {
            return Map.of(
                    ELECTION_TIMEOUT,
                    "etcd draws between a time and its double; expected "
                            + SimTime.span(timeout.lowNanos()) + ".."
                            + SimTime.span(2 * timeout.lowNanos()));
        }
        return heartbeatNanos % SimTime.MILLI != 0
                        || heartbeatNanos * HEARTBEATS_PER_TIMEOUT > timeout.lowNanos()
                ? Map.of(
                        HEARTBEAT,
                        "expected whole milliseconds, and at most a fifth of the least election-timeout")
                : Map.of();
    }

    @Override
    public void start(Plan plan, RealCluster cluster)
            throws IOException, InterruptedException, RealServersException {
        List<NodeId> nodes = plan.setup().cluster().nodes();
        Settings settings = plan.setup().cluster().settings();
        String members = nodes.stream()
                .map(node -> node + "=" + url(cluster.proxy().port(node)))
                .collect(Collectors.joining(","));
        String token = UUID.randomUUID().toString();
        EtcdKey key = EtcdKey.create(cluster.supervisor());
        List<EtcdClient> clients = new ArrayList<>();
        for (NodeId node : nodes) {
            int port = Sockets.freePort();
            int peerPort = Sockets.freePort();
            List<String> command = new ArrayList<>(List.of(
                    executable().find().toString(),
                    "--name=" + node,
                    "--data-dir=data-" + clients.size(),
                    "--logger=zap",
                    "--listen-client-urls=" + url(port),
                    "--advertise-client-urls=" + url(port),
                    "--listen-peer-urls=" + url(peerPort),
                    "--initial-advertise-peer-urls=" + url(cluster.proxy().port(node)),
                    "--initial-cluster=" + members,
                    "--initial-cluster-token=" + token,
                    "--pre-vote=" + settings.flag("pre-vote"),
                    "--heartbeat-interval=" + settings.duration(HEARTBEAT) / SimTime.MILLI,
                    "--election-timeout="
                            + settings.range(ELECTION_TIMEOUT).lowNanos() / SimTime.MILLI));
            command.addAll(key.flags());
            EtcdClient client = new EtcdClient(port, key.forClients());
            clients.add(client);
            cluster.start(
                    node, cluster.supervisor().server(command, port, "KILL"), peerPort, client);
        }
        EtcdClient wanted = clients.get(nodes.indexOf(plan.leader()));
        cluster.await("a leader", () -> {
            for (EtcdClient client : clients) {
                if (client.role().leads() && !client.equals(wanted)) {
                    client.moveLeaderTo(wanted);
                }
            }
            return wanted.role().leads();
        });
    }

    static String url(int port) {
        return "https://" + Sockets.HOST + ":" + port;
    }
}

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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Configures and starts real Redis for a scenario: a master, its replicas and Sentinels. All
 * announce the proxy's ports, so that faults reach their traffic (see "Sentinel, Docker, NAT, and
 * possible issues" in Redis's manual).
 */
final class Redis implements RealSystem {
    /** The name under which Sentinels know the master. */
    static final String GROUP = "anachron";

    private static final String FAILOVER_AFTER = "failover-after";
    private static final String MAX_LAG = "max-lag";

    @Override
    public String name() {
        return "redis";
    }

    @Override
    public String title() {
        return "Redis";
    }

    @Override
    public Executable executable() {
        return new Executable("redis-server", "redis-server", "redis");
    }

    @Override
    public List<String> settings(Setup.Cluster cluster) {
        return List.of(
                "appendfsync",
                "appendonly",
                FAILOVER_AFTER,
                MAX_LAG,
                "min-replicas-to-write",
                "watchers");
    }

    @Override
    public Map<String, String> objections(Settings settings) {
        if (settings.has(MAX_LAG)
                && (settings.duration(MAX_LAG) == 0
                        || settings.duration(MAX_LAG) % SimTime.SECOND != 0)) {
            return Map.of(MAX_LAG, "expected whole seconds, at least one");
        }
        Settings.Range after = settings.range(FAILOVER_AFTER);
        return after.highNanos() - after.lowNanos() <= SimTime.SECOND
                ? Map.of()
                : Map.of(
                        FAILOVER_AFTER,
                        "Sentinel waits for down-after-milliseconds and up to a second; expected "
                                + SimTime.span(after.lowNanos()) + ".."
                                + SimTime.span(after.lowNanos() + SimTime.SECOND));
    }

    @Override
    public void start(Plan plan, RealCluster cluster)
            throws IOException, InterruptedException, RealServersException {
        List<NodeId> nodes = plan.setup().cluster().nodes();
        Settings settings = plan.setup().cluster().settings();
        int sentinels = (int) settings.number("watchers");
        int servers = nodes.size() - sentinels;
        long downAfterNanos = settings.range(FAILOVER_AFTER).lowNanos();
        String master = Sockets.HOST + " " + cluster.proxy().port(plan.leader());
        Map<Integer, NodeId> byPort =
                nodes.stream().collect(Collectors.toMap(cluster.proxy()::port, node -> node));
        // Without a password, every user of the machine could write files through the server.
        String password = UUID.randomUUID().toString();
        AtomicLong promotions = new AtomicLong();
        List<RedisClient> clients = new ArrayList<>();
        for (NodeId node : nodes) {
            boolean sentinel = clients.size() >= servers;
            int port = Sockets.freePort();
            Path folder = Files.createDirectory(
                    cluster.supervisor().folder().resolve("data-" + clients.size()));
            List<String> lines = new ArrayList<>(
                    List.of("bind " + Sockets.HOST, "port " + port, "dir " + folder.getFileName()));
            lines.add("requirepass " + password);
            String announce = sentinel ? "sentinel announce" : "replica-announce";
            lines.add(announce + "-ip " + Sockets.HOST);
            lines.add(announce + "-port " + cluster.proxy().port(node));
            if (sentinel) {
                lines.add("sentinel monitor " + GROUP + " " + master + " " + (sentinels / 2 + 1));
                lines.add("sentinel auth-pass " + GROUP + " " + password);
                lines.add("sentinel down-after-milliseconds " + GROUP + " "
                        + downAfterNanos / SimTime.MILLI);
            } else {
                lines.add("masterauth " + password);
                lines.add("repl-diskless-sync-delay 0");
                Setup.Work work = plan.setup().cluster().work();
                lines.add("appendonly " + (work.crashLosesWrites() ? "no" : "yes"));
                lines.add("appendfsync " + (work.flushEveryNanos() == 0 ? "always" : "everysec"));
                if (settings.has(MAX_LAG)) {
                    lines.add("min-replicas-to-write 1");
                    lines.add(
                            "min-replicas-max-lag " + settings.duration(MAX_LAG) / SimTime.SECOND);
                }
                if (!node.equals(plan.leader())) {
                    lines.add("replicaof " + master);
                }
            }
            List<String> command = new ArrayList<>(List.of(
                    executable().find().toString(),
                    Files.write(folder.resolve("redis.conf"), lines).toString()));
            if (sentinel) {
                command.add("--sentinel");
            }
            RedisClient client = new RedisClient(port, password, sentinel, byPort, promotions);
            clients.add(client);
            cluster.start(node, cluster.supervisor().server(command, port, "KILL"), port, client);
            if (clients.size() == servers) {
                // A Sentinel that starts before the replicas learns of them only ten seconds later.
                cluster.await(
                        "the replicas",
                        () -> clients.get(nodes.indexOf(plan.leader())).replicatesTo(servers - 1));
            }
        }
        for (RedisClient sentinel : clients.subList(servers, clients.size())) {
            cluster.await(
                    "the Sentinels to find each other",
                    () -> sentinel.knows(servers - 1, sentinels - 1));
        }
    }
}

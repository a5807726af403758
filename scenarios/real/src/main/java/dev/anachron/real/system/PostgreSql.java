package dev.anachron.real.system;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.real.process.Executable;
import dev.anachron.real.process.Sockets;
import dev.anachron.real.process.Supervisor;
import dev.anachron.run.real.RealServers.Plan;
import dev.anachron.run.real.RealServersException;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Configures and starts real PostgreSQL for a scenario: one server for transactions, or a primary
 * that streams to standbys (PostgreSQL 16's manual, 27.2).
 */
final class PostgreSql implements RealSystem {
    /** The user that owns no files. PostgreSQL refuses to run as root. */
    private static final int NOBODY = 65_534;

    @Override
    public String name() {
        return "postgresql";
    }

    @Override
    public String title() {
        return "PostgreSQL";
    }

    @Override
    public Executable executable() {
        return new Executable("postgres", "postgresql", "postgresql-server");
    }

    @Override
    public List<String> settings(Setup.Cluster cluster) {
        return cluster.transactions()
                ? List.of("deadlock-timeout", "initially", "isolation", "statement")
                : List.of(
                        "acks", "replay-after", "synchronous_commit", "synchronous_standby_names");
    }

    @Override
    public void start(Plan plan, RealCluster cluster)
            throws IOException, InterruptedException, RealServersException {
        Supervisor supervisor = cluster.supervisor();
        Path postgres = executable().find().toRealPath();
        List<NodeId> nodes = plan.setup().cluster().nodes();
        List<String> asUser = List.of();
        // Without a password, every user of the machine could run programs through the server.
        String password = UUID.randomUUID().toString();
        Path passwordFile = Files.writeString(supervisor.folder().resolve("password"), password);
        if (Files.getAttribute(supervisor.folder(), "unix:uid").equals(0)) {
            Files.setAttribute(passwordFile, "unix:uid", NOBODY);
            Files.setAttribute(supervisor.folder(), "unix:uid", NOBODY);
            asUser = List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups");
        }
        supervisor.run(command(
                asUser,
                postgres.resolveSibling("initdb").toString(),
                "--pgdata=data-0",
                "--username=" + PostgreSqlClient.USER,
                "--auth=password",
                "--pwfile=password",
                "--encoding=UTF8",
                "--no-locale",
                "--no-sync"));
        for (int i = 1; i < nodes.size(); i++) {
            supervisor.run(command(asUser, "cp", "-Rp", "data-0", "data-" + i));
        }
        List<PostgreSqlClient> clients = new ArrayList<>();
        for (NodeId node : nodes) {
            Path data = supervisor.folder().resolve("data-" + clients.size());
            int port = Sockets.freePort();
            List<String> lines = configuration(plan.setup().cluster(), port);
            boolean standby = !node.equals(plan.leader());
            if (standby) {
                supervisor.run(
                        command(asUser, "touch", data.resolve("standby.signal").toString()));
                lines.add("primary_conninfo = 'host=" + Sockets.HOST + " port="
                        + cluster.proxy().port(plan.leader()) + " user=" + PostgreSqlClient.USER
                        + " password=" + password + "'");
            }
            Files.write(data.resolve("postgresql.conf"), lines, StandardOpenOption.APPEND);
            PostgreSqlClient client = new PostgreSqlClient(
                    port, password, standby ? plan.leader() : null, plan.setup());
            clients.add(client);
            cluster.start(
                    node,
                    supervisor.server(
                            command(asUser, postgres.toString(), "-D", data.toString()),
                            port,
                            "QUIT"),
                    port,
                    client);
            cluster.await("connections", () -> client.role().leads() != standby);
        }
        PostgreSqlClient primary = clients.get(nodes.indexOf(plan.leader()));
        primary.createTables();
        cluster.await("the standbys", () -> primary.standbys() == nodes.size() - 1);
        for (PostgreSqlClient client : clients) {
            cluster.await("the tables", client::hasTables);
            client.openConnections();
        }
    }

    private static List<String> command(List<String> asUser, String... words) {
        return Stream.concat(asUser.stream(), Stream.of(words)).toList();
    }

    private static List<String> configuration(Setup.Cluster cluster, int port) {
        Settings settings = cluster.settings();
        List<String> lines = new ArrayList<>(List.of(
                "listen_addresses = '" + Sockets.HOST + "'",
                "port = " + port,
                "unix_socket_directories = ''",
                "dynamic_shared_memory_type = mmap",
                "logging_collector = off",
                "max_connections = 500",
                // The default is 10, and a standby that reconnects may still hold its old sender.
                "max_wal_senders = " + (10 + 2 * cluster.nodes().size()),
                "wal_keep_size = 1GB",
                // After ANALYZE a small table is scanned whole, and serializable then aborts more
                // transactions.
                "autovacuum = off"));
        if (cluster.transactions()) {
            lines.add("deadlock_timeout = "
                    + Math.max(1, settings.duration("deadlock-timeout") / SimTime.MILLI));
            lines.add("default_transaction_isolation = '"
                    + switch (settings.choice("isolation")) {
                        case "serializable" -> "serializable";
                        case "snapshot-isolation" -> "repeatable read";
                        default -> "read committed";
                    }
                    + "'");
        } else {
            lines.add("synchronous_commit = " + synchronousCommit(cluster));
            if (!settings.choice("replication").equals("async")) {
                lines.add("synchronous_standby_names = 'ANY " + settings.number("acks") + " (*)'");
            }
            lines.add("recovery_min_apply_delay = "
                    + settings.duration("replay-after") / SimTime.MILLI);
        }
        return lines;
    }

    private static String synchronousCommit(Setup.Cluster cluster) {
        if (cluster.settings().choice("replication").equals("async")) {
            return cluster.work().flushEveryNanos() > 0 ? "off" : "local";
        }
        return switch (cluster.settings().choice("backups-acknowledge")) {
            case "applied" -> "remote_apply";
            case "received" -> "remote_write";
            default -> "on";
        };
    }
}

package dev.anachron.real.system;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.real.process.Proxy;
import dev.anachron.real.process.ServerProcess;
import dev.anachron.real.process.Supervisor;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The servers of one run, with their clients and their proxy. */
public final class RealCluster implements AutoCloseable {
    private static final long STARTS_WITHIN_SECONDS = 90;
    private static final long POLL_MILLIS = 50;

    private final Supervisor supervisor;
    private final Proxy proxy;
    private final Map<NodeId, Server> servers = new LinkedHashMap<>();

    /** A server with the client that talks to it. */
    public record Server(ServerProcess process, ServerClient client) {}

    public RealCluster(List<NodeId> nodes) throws IOException {
        proxy = new Proxy(nodes);
        supervisor = new Supervisor();
    }

    Supervisor supervisor() {
        return supervisor;
    }

    public Proxy proxy() {
        return proxy;
    }

    public Server server(NodeId node) {
        return Objects.requireNonNull(servers.get(node));
    }

    /** Starts a server, which its peers reach at this port by way of the proxy. */
    void start(NodeId node, ServerProcess process, int peerPort, ServerClient client)
            throws IOException {
        servers.put(node, new Server(process, client));
        proxy.forward(node, process, peerPort);
        process.start();
    }

    /** A question to servers, which fails while they start. */
    interface Readiness {
        boolean isReached() throws IOException, InterruptedException;
    }

    /** Waits until all servers listen and a condition holds. */
    void await(String what, Readiness readiness) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + SimTime.seconds(STARTS_WITHIN_SECONDS);
        String error = "";
        while (deadline - System.nanoTime() > 0) {
            requireAlive();
            try {
                if (servers.values().stream().allMatch(member -> member.process.isListening())
                        && readiness.isReached()) {
                    return;
                }
            } catch (IOException e) {
                error = ": " + e.getMessage();
            }
            Thread.sleep(POLL_MILLIS);
        }
        throw new IOException("waited " + STARTS_WITHIN_SECONDS + " s in vain for " + what + error);
    }

    /** Throws if a server has ended that no fault has killed. */
    private void requireAlive() throws IOException {
        for (Map.Entry<NodeId, Server> server : servers.entrySet()) {
            ServerProcess process = server.getValue().process;
            if (process.hasFailed()) {
                throw new IOException(server.getKey() + " has ended:" + process.lastLines());
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (proxy) {
            supervisor.close();
            servers.values().forEach(server -> server.client.disconnect());
        }
    }
}

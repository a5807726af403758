package dev.anachron.real.process;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.program.process.DaemonThreads;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A TCP proxy between the real servers, which applies the scenario's delays and partitions to their
 * bytes. It identifies a sender by the process that owns the socket, so it parses no protocol. A
 * cut link holds bytes until it heals, as TCP's retransmissions would.
 */
public final class Proxy implements AutoCloseable {
    private static final int RETRY_MILLIS = 10;
    private static final int CHUNK_BYTES = 1 << 16;

    /** The state of the network. */
    public interface Links {
        /** How long bytes travel now; {@link SimTime#NEVER} if the link is cut. */
        long transitNanos(NodeId from, NodeId to);
    }

    private final ExecutorService threads =
            Executors.newCachedThreadPool(new DaemonThreads("anachron-real"));
    private final Map<NodeId, ServerSocket> listeners = new LinkedHashMap<>();
    private final Map<NodeId, ServerProcess> servers = new ConcurrentHashMap<>();
    private volatile Links links = (from, to) -> 0;

    public Proxy(List<NodeId> nodes) throws IOException {
        for (NodeId node : nodes) {
            listeners.put(node, Sockets.listen(0));
        }
    }

    /** The port at which other servers reach this one. */
    public int port(NodeId node) {
        return Objects.requireNonNull(listeners.get(node)).getLocalPort();
    }

    /** Passes the connections for a node on to this port of its server. */
    public void forward(NodeId node, ServerProcess server, int port) {
        servers.put(node, server);
        ServerSocket listener = Objects.requireNonNull(listeners.get(node));
        threads.execute(() -> {
            try {
                while (true) {
                    Socket accepted = listener.accept();
                    threads.execute(() -> connect(accepted, node, server, port));
                }
            } catch (IOException | RejectedExecutionException e) {
                // The proxy is closed.
            }
        });
    }

    public void follow(Links state) {
        links = state;
    }

    private void connect(Socket accepted, NodeId to, ServerProcess server, int port) {
        try (accepted) {
            NodeId from = sender(accepted);
            if (from == null) {
                return;
            }
            // A handshake needs both directions, and the sender may give up before they heal.
            if (links.transitNanos(from, to) == SimTime.NEVER
                    || links.transitNanos(to, from) == SimTime.NEVER) {
                awaitLink(from, to);
                awaitLink(to, from);
                if (sender(accepted) == null) {
                    return;
                }
            }
            if (server.isListening()) {
                try (Socket onward = new Socket(accepted.getLocalAddress(), port)) {
                    threads.execute(() -> carry(onward, accepted, to, from));
                    carry(accepted, onward, from, to);
                }
            }
        } catch (IOException | InterruptedException | RejectedExecutionException e) {
            // The server is down or the proxy is closed, which the sender learns from its closed
            // socket.
        }
    }

    /**
     * Null for a process that is none of the servers. Children are searched last, since listing
     * them is slow.
     */
    private @Nullable NodeId sender(Socket accepted) {
        for (boolean withChildren : new boolean[] {false, true}) {
            long inode = Sockets.inode(accepted.getPort(), accepted.getLocalPort());
            for (Map.Entry<NodeId, ServerProcess> server : servers.entrySet()) {
                if (inode != 0 && server.getValue().hasSocket(inode, withChildren)) {
                    return server.getKey();
                }
            }
        }
        return null;
    }

    /** Carries one direction until its end, which travels as bytes do. */
    private void carry(Socket in, Socket out, NodeId from, NodeId to) {
        ExecutorService inOrder =
                Executors.newSingleThreadExecutor(new DaemonThreads("anachron-real"));
        byte[] buffer = new byte[CHUNK_BYTES];
        try (out) {
            out.setTcpNoDelay(true);
            int count;
            do {
                count = read(in, buffer);
                byte[] chunk = Arrays.copyOf(buffer, Math.max(0, count));
                long dueNanos = awaitLink(from, to) + System.nanoTime();
                inOrder.execute(() -> write(out, chunk, dueNanos));
            } while (count >= 0);
            inOrder.submit(() -> {}).get();
        } catch (IOException | InterruptedException | ExecutionException e) {
            // The other direction or the proxy has ended.
        } finally {
            inOrder.shutdownNow();
        }
    }

    private long awaitLink(NodeId from, NodeId to) throws InterruptedException {
        long nanos = links.transitNanos(from, to);
        while (nanos == SimTime.NEVER) {
            Thread.sleep(RETRY_MILLIS);
            nanos = links.transitNanos(from, to);
        }
        return nanos;
    }

    private static int read(Socket in, byte[] buffer) {
        try {
            return in.getInputStream().read(buffer);
        } catch (IOException reset) {
            return -1;
        }
    }

    private static void write(Socket out, byte[] chunk, long dueNanos) {
        while (dueNanos - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(dueNanos - System.nanoTime());
        }
        try {
            out.getOutputStream().write(chunk);
        } catch (IOException e) {
            // The receiver has closed its end, which the other direction tells the sender.
        }
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        for (ServerSocket listener : listeners.values()) {
            listener.close();
        }
    }
}

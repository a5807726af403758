package dev.anachron.real.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Ports on loopback, and the processes that have them, from {@code /proc/net/tcp} (Linux,
 * proc_net_tcp.rst).
 */
public final class Sockets {
    public static final String HOST = "127.0.0.1";

    private static final Path TABLE = Path.of("/proc/net/tcp");
    private static final int INODE_COLUMN = 9;
    // Linux gives outgoing connections ports from 32768 on, so none of them takes that of a crashed
    // server.
    private static final int FIRST_PORT = 15_000;
    private static final int PORTS = 17_000;
    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(PORTS));

    private Sockets() {}

    /** Whether the operating system shows the owners of sockets. */
    public static boolean areVisible() {
        return Files.isReadable(TABLE);
    }

    static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 0, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    }

    public static int freePort() throws IOException {
        for (int tries = 1; ; tries++) {
            try (ServerSocket free = listen(FIRST_PORT + NEXT.getAndIncrement() % PORTS)) {
                return free.getLocalPort();
            } catch (IOException taken) {
                if (tries == PORTS) {
                    throw taken;
                }
            }
        }
    }

    /**
     * The inode of the socket with these ports, or 0. A socket that listens has the remote port 0.
     */
    static long inode(int localPort, int remotePort) {
        String local = String.format(Locale.ROOT, ":%04X", localPort);
        String remote = String.format(Locale.ROOT, ":%04X", remotePort);
        try (Stream<String> lines = Files.lines(TABLE)) {
            return lines.filter(line -> line.contains(local))
                    .map(line -> line.strip().split(" +"))
                    .filter(columns -> columns[1].endsWith(local) && columns[2].endsWith(remote))
                    .mapToLong(columns -> Long.parseLong(columns[INODE_COLUMN]))
                    .findFirst()
                    .orElse(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static boolean has(ProcessHandle process, long inode) {
        try (Stream<Path> files = Files.list(Path.of("/proc/" + process.pid() + "/fd"))) {
            return files.anyMatch(file -> isSocket(file, inode));
        } catch (IOException | UncheckedIOException ended) {
            return false;
        }
    }

    private static boolean isSocket(Path file, long inode) {
        try {
            return Files.readSymbolicLink(file).toString().equals("socket:[" + inode + "]");
        } catch (IOException closed) {
            return false;
        }
    }
}

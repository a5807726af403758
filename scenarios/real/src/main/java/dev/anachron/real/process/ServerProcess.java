package dev.anachron.real.process;

import dev.anachron.base.SimTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts, pauses, resumes and kills the process of one real server with its children, over all its
 * restarts, and reads its log.
 */
public final class ServerProcess {
    private static final int ENDS_WITHIN_MILLIS = 2000;
    private static final int LAST_LINES = 8;

    private final Supervisor supervisor;
    private final List<String> command;
    private final int port;
    private final String endSignal;
    private final Path log;
    private volatile @Nullable Process process;
    private volatile @Nullable Process listening;

    ServerProcess(
            Supervisor supervisor, List<String> command, int port, String endSignal, Path log) {
        this.supervisor = supervisor;
        this.command = List.copyOf(command);
        this.port = port;
        this.endSignal = endSignal;
        this.log = log;
    }

    /** The port for clients. */
    public int port() {
        return port;
    }

    public void start() throws IOException {
        process = supervisor.start(command, log);
    }

    /**
     * Whether this very process listens at its port. Nothing connects before that, so no other
     * server is reached.
     */
    public boolean isListening() {
        Process current = process;
        if (current == null || !current.isAlive()) {
            return false;
        }
        if (!current.equals(listening) && Sockets.has(current.toHandle(), Sockets.inode(port, 0))) {
            listening = current;
        }
        return current.equals(listening);
    }

    /** Whether it has ended without being told to. */
    public boolean hasFailed() {
        Process current = process;
        return current != null && !current.isAlive();
    }

    boolean hasSocket(long inode, boolean withChildren) {
        Process current = process;
        return current != null
                && (withChildren ? family() : List.of(current.toHandle()))
                        .stream().anyMatch(owner -> Sockets.has(owner, inode));
    }

    /** The parent stops first, so that it starts no further child. */
    public void pause() {
        Process current = process;
        if (current != null) {
            supervisor.signal("STOP", List.of(current.toHandle()));
            supervisor.signal("STOP", family());
        }
    }

    public void resume() {
        supervisor.signal("CONT", family());
    }

    public void kill() {
        pause();
        stop("KILL");
    }

    void end() {
        resume();
        stop(endSignal);
    }

    private void stop(String signal) {
        List<ProcessHandle> family = family();
        Process parent = process;
        process = null;
        if (parent == null) {
            return;
        }
        supervisor.signal(signal, family);
        for (int i = 0;
                i < ENDS_WITHIN_MILLIS
                        && (parent.isAlive() || family.stream().anyMatch(ServerProcess::runs));
                i++) {
            LockSupport.parkNanos(SimTime.MILLI);
        }
        supervisor.own(List.of());
    }

    /** Java calls a zombie alive, and in a container it may never be reaped. */
    static boolean runs(ProcessHandle process) {
        try {
            String stat = Files.readString(
                    Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
            return process.isAlive() && !stat.startsWith(") Z", stat.lastIndexOf(')'));
        } catch (IOException ended) {
            return false;
        }
    }

    private List<ProcessHandle> family() {
        Process current = process;
        return current == null
                ? List.of()
                : Stream.concat(Stream.of(current.toHandle()), current.descendants())
                        .toList();
    }

    /** Its output so far. */
    public String log() throws IOException {
        return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    }

    /** The end of its output, indented for a message. */
    public String lastLines() throws IOException {
        List<String> lines = log().lines().toList();
        return lines.stream()
                .skip(Math.max(0, lines.size() - LAST_LINES))
                .map(line -> "\n  " + line)
                .collect(Collectors.joining());
    }
}

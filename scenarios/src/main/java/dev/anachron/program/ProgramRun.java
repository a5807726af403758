package dev.anachron.program;

import dev.anachron.base.NodeId;
import dev.anachron.guest.Guest;
import dev.anachron.guest.Sandbox;
import dev.anachron.program.facts.MessageEvidence;
import dev.anachron.program.facts.NotedLogs;
import dev.anachron.program.maelstrom.Services;
import dev.anachron.program.maelstrom.WireNames;
import dev.anachron.program.process.RealTime;
import dev.anachron.program.process.WorkingDirectory;
import dev.anachron.result.ShutdownHook;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Request;
import dev.anachron.trace.LogLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * One run of a user's program. Starts and ends the nodes' processes, and holds what they share:
 * services, clients' requests and noted facts.
 */
final class ProgramRun implements Protocol {
    private static final int LAST_LINES = 1000;

    /** All runs of this Java process. When it ends, it ends their programs. */
    private static final Set<ProgramRun> OPEN_RUNS = ConcurrentHashMap.newKeySet();

    private static volatile boolean javaEnds;

    static {
        ShutdownHook.add(() -> {
            javaEnds = true;
            OPEN_RUNS.forEach(ProgramRun::end);
        });
    }

    final ProgramProtocol protocol;
    private final Map<NodeId, Guest> running = new ConcurrentHashMap<>();
    private final Map<String, Request> lastRequests = new HashMap<>();
    private final Deque<LogLine> lastLines = new ArrayDeque<>();
    private final Set<NodeId> initialized = new HashSet<>();
    private @Nullable ProcessStarter processes;
    private @Nullable WorkingDirectory directory;

    final Services services = new Services();
    final WireNames names = new WireNames();
    final NotedLogs logs = new NotedLogs();
    final MessageEvidence evidence = new MessageEvidence();

    /** Whether the program is known to get no virtual time. */
    boolean lacksClock;

    private @Nullable RealTime realTime;
    private long readyNanos;
    private long localMessages;
    private long localAtLastAnswer;

    ProgramRun(ProgramProtocol protocol) {
        this.protocol = protocol;
        OPEN_RUNS.add(this);
    }

    @Override
    public String name() {
        return ProgramProtocol.NAME;
    }

    @Override
    public Node create(NodeContext context) {
        return new ProgramNode(context, this);
    }

    /**
     * Ends the node's previous process, if any, and starts the program with clocks that are ahead
     * by this much.
     */
    Guest start(NodeContext context, long aheadNanos) {
        stop(context.self());
        Guest fresh = startUnlessEnding(context, aheadNanos);
        awaitEndOfJava();
        return Objects.requireNonNull(fresh);
    }

    private synchronized @Nullable Guest startUnlessEnding(NodeContext context, long aheadNanos) {
        if (javaEnds) {
            return null;
        }
        Sandbox.Opened sandboxed = protocol.sandboxed();
        Guest fresh = sandboxed == null
                ? process(context, aheadNanos)
                : sandboxed.start(
                        context.self().name(),
                        context.random().nextLong(),
                        protocol.patience().left().toNanos());
        running.put(context.self(), fresh);
        return fresh;
    }

    private Guest process(NodeContext context, long aheadNanos) {
        try {
            if (processes == null) {
                processes = new ProcessStarter(protocol);
                lacksClock = processes.lacksClock();
                if (!protocol.hasPrivateFolders(context.settings()) && protocol.watchesFiles()) {
                    directory = new WorkingDirectory();
                }
            }
            return processes.start(context, aheadNanos);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends the process of a node, if it has one. */
    synchronized void stop(NodeId node) {
        Guest guest = running.remove(node);
        if (guest != null) {
            guest.end();
        }
    }

    /**
     * Blocks for ever if Java is shutting down. After Ctrl-C, a run must neither start a program
     * nor blame one for having ended.
     */
    static void awaitEndOfJava() {
        while (javaEnds) {
            LockSupport.park();
        }
    }

    long fileBytes(NodeId node) {
        return processes == null ? 0 : processes.fileBytes(node);
    }

    void initialized(NodeId node) {
        initialized.add(node);
    }

    /** Whether all these nodes have answered {@code init} in this run. */
    boolean areInitialized(List<NodeId> nodes) {
        return initialized.containsAll(nodes);
    }

    /** A handshake has lasted until this moment. */
    void handshakeLasted(long nowNanos) {
        readyNanos = Math.max(readyNanos, nowNanos);
    }

    /** Records a request, and returns the name under which programs know its client. */
    String asks(Request request) {
        String client = names.client(request.client().name());
        lastRequests.put(client, request);
        logs.asked(client, request);
        return client;
    }

    /** The last request of this client; null if there is none. */
    @Nullable
    Request lastOf(String client) {
        return lastRequests.get(client);
    }

    /** From now on the run is no faster than the machine's clock, by which a program waits. */
    void keepsTime(long nowNanos) {
        realTime = new RealTime(nowNanos);
        protocol.followsRealTime(
                "the program waits by the machine's clock, so it ran in real time, and runs with the same seed can differ"
                        + (processes == null || !processes.hasLibrary()
                                ? "; with a C compiler (cc) on Linux it gets virtual time"
                                : "; a program in Go gets virtual time if you name the folder of its sources"));
    }

    /** Null while no program has waited by the machine's clock. */
    @Nullable
    RealTime realTime() {
        return realTime;
    }

    /** Counts messages between a node and itself or a service. */
    void sentLocally(int count) {
        localMessages += count;
    }

    void logged(LogLine line) {
        if (lastLines.size() == LAST_LINES) {
            lastLines.remove();
        }
        lastLines.add(line);
    }

    void answered() {
        localAtLastAnswer = localMessages;
    }

    @Override
    public long localMessages() {
        return localAtLastAnswer;
    }

    @Override
    public void close() {
        protocol.endedWith(List.copyOf(lastLines), readyNanos);
        if (directory != null) {
            directory.changed().ifPresent(protocol::leftFile);
        }
        end();
    }

    private synchronized void end() {
        if (names.callsNilZero()) {
            protocol.remark(
                    "the program answers 0 for a key without a value; that counts as the null which Maelstrom's documents ask for");
        }
        running.values().forEach(Guest::end);
        running.clear();
        if (processes != null) {
            processes.end();
            processes = null;
        }
        OPEN_RUNS.remove(this);
    }

    static boolean javaEnds() {
        return javaEnds;
    }
}

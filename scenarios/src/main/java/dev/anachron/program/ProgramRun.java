package dev.anachron.program;

import dev.anachron.base.NodeId;
import dev.anachron.guest.Guest;
import dev.anachron.guest.Sandbox;
import dev.anachron.result.ShutdownHook;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Request;
import dev.anachron.trace.LogLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The processes of one run with the data that they share: the services, and the requests of
 * clients.
 */
final class ProgramRun implements Protocol {
    private static final int LAST_LINES = 1000;

    /** All runs of this Java process. When it ends, it ends their programs. */
    private static final Set<ProgramRun> ALL = ConcurrentHashMap.newKeySet();

    static {
        ShutdownHook.add(() -> ALL.forEach(ProgramRun::end));
    }

    private final ProgramProtocol protocol;
    private final Path folder;
    private final NodeJsRandom nodeJsRandom;
    private final boolean ofGo;
    private final @Nullable Path library;
    private final Map<NodeId, Guest> running = new ConcurrentHashMap<>();
    private final Map<String, Request> asked = new HashMap<>();
    private final Deque<LogLine> lastLines = new ArrayDeque<>();
    private int starts;

    final Services services = new Services();
    final WireNames names = new WireNames();

    /** Whether the program is known to get no virtual time. */
    final boolean lacksClock;

    private @Nullable RealTime realTime;
    private long localMessages;
    private long localUntilAnswer;

    /** The library that gives programs virtual time. It is compiled once. */
    private static final class Compiled {
        static final @Nullable Path LIBRARY = library();

        private static @Nullable Path library() {
            try {
                return VirtualClock.library(TemporaryFolders.untilExit("anachron-clock"));
            } catch (IOException e) {
                return null;
            }
        }
    }

    ProgramRun(ProgramProtocol protocol) {
        this.protocol = protocol;
        this.ofGo = protocol.program().isGo();
        this.library = ofGo ? null : Compiled.LIBRARY;
        this.lacksClock = protocol.sandboxed() == null
                && !ofGo
                && (library == null || protocol.program().isStatic());
        try {
            this.folder = Files.createTempDirectory("anachron-programs");
            this.nodeJsRandom = new NodeJsRandom(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ALL.add(this);
    }

    @Override
    public String name() {
        return ProgramProtocol.NAME;
    }

    @Override
    public Node create(NodeContext context) {
        return new ProgramNode(context, this);
    }

    /** Starts the program for this node, and ends the process of before a crash. */
    Guest start(NodeContext context) {
        starts++;
        NodeId node = context.self();
        Sandbox.Opened sandboxed = protocol.sandboxed();
        Guest fresh = sandboxed == null
                ? process(context)
                : sandboxed.start(
                        node.name(),
                        context.random().nextLong(),
                        protocol.patience().toNanos());
        Guest before = running.put(node, fresh);
        if (before != null) {
            before.end();
        }
        if (!ALL.contains(this)) {
            fresh.end(); // Java is ending
        }
        return fresh;
    }

    private Guest process(NodeContext context) {
        long seed = context.random().nextLong();
        Path own = folder.resolve(context.self().name() + "-" + starts);
        Map<String, String> environment = new HashMap<>();
        environment.put(OrphanProcesses.MARK, own.toString());
        // Otherwise Python orders sets of texts differently in each process.
        environment.put("PYTHONHASHSEED", "0");
        // Otherwise the tasks of Rust's Tokio race on one thread for each core.
        environment.put("TOKIO_WORKER_THREADS", "1");
        nodeJsRandom.putInto(environment, own, seed);
        try {
            VirtualClock clock = null;
            if (library != null || ofGo) {
                clock = new VirtualClock(own, seed);
                clock.set(context.clock().nowNanos(), context.clock().wallNanos());
                clock.putInto(environment, library);
            }
            return new RunningProgram(
                    protocol.program(),
                    Path.of(own + ".log"),
                    protocol.patience(),
                    clock,
                    environment);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the name under which programs know its client. */
    String asks(Request request) {
        String client = names.client(request.client().name());
        asked.put(client, request);
        return client;
    }

    /** The last request of this client; null if there is none. */
    @Nullable
    Request lastOf(String client) {
        return asked.get(client);
    }

    /** From now on the run is no faster than the machine's clock, by which a program waits. */
    void keepsTime(long nowNanos) {
        realTime = new RealTime(nowNanos);
        protocol.followsRealTime(
                "the program waits by the machine's clock, so it ran in real time, and runs with the same seed can differ"
                        + (library == null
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
        localUntilAnswer = localMessages;
    }

    @Override
    public long localMessages() {
        return localUntilAnswer;
    }

    @Override
    public void close() {
        protocol.endedWith(List.copyOf(lastLines));
        end();
    }

    private void end() {
        ALL.remove(this);
        if (names.callsNilZero()) {
            protocol.remark(
                    "the program answers 0 for a key without a value; that counts as the null which Maelstrom's documents ask for");
        }
        running.values().forEach(Guest::end);
        running.clear();
        TemporaryFolders.delete(folder);
    }
}

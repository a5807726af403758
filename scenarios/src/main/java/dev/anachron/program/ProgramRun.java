package dev.anachron.program;

import dev.anachron.base.NodeId;
import dev.anachron.guest.Guest;
import dev.anachron.guest.Sandbox;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Request;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The processes of one run with the data that they share: the services, and the requests of
 * clients.
 */
final class ProgramRun implements Protocol {
    /** All runs of this Java process. When it ends, it ends their programs. */
    private static final Set<ProgramRun> ALL = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> ALL.forEach(ProgramRun::close), "programs"));
    }

    private final ProgramProtocol protocol;
    private final Path folder;
    private final @Nullable Path library;
    private final Map<NodeId, Guest> running = new ConcurrentHashMap<>();
    private final Map<String, Request> asked = new HashMap<>();
    private int starts;

    final Services services = new Services();

    /** The library that gives programs virtual time. It is compiled once. */
    private static final class Compiled {
        static final @Nullable Path LIBRARY = library();

        private static @Nullable Path library() {
            try {
                Path folder = Files.createTempDirectory("anachron-clock");
                Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder), "clock"));
                return VirtualClock.library(folder);
            } catch (IOException e) {
                return null;
            }
        }
    }

    ProgramRun(ProgramProtocol protocol) {
        this.protocol = protocol;
        this.library = Compiled.LIBRARY;
        try {
            this.folder = Files.createTempDirectory("anachron-programs");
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
        try {
            VirtualClock clock = null;
            if (library != null) {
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

    void asks(Request request) {
        asked.put(request.client().name(), request);
    }

    /** The last request of this client; null if there is none. */
    @Nullable
    Request lastOf(String client) {
        return asked.get(client);
    }

    void keepsTime(NodeId node) {
        protocol.remark("the program waits by the machine's clock (" + node
                + " did), so runs with the same seed can differ"
                + (library == null
                        ? "; with a C compiler (cc) on Linux it gets virtual time"
                        : ""));
    }

    @Override
    public void close() {
        ALL.remove(this);
        running.values().forEach(Guest::end);
        running.clear();
        delete(folder);
    }

    private static void delete(Path folder) {
        try (Stream<Path> all = Files.walk(folder)) {
            all.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (IOException | UncheckedIOException e) {
            folder.toFile().deleteOnExit(); // it is deleted when temporary files are cleaned up
        }
    }
}

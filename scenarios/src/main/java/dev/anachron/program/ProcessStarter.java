package dev.anachron.program;

import dev.anachron.base.NodeId;
import dev.anachron.guest.Guest;
import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.program.language.ForkServer;
import dev.anachron.program.language.NodeJsRandom;
import dev.anachron.program.process.Launcher;
import dev.anachron.program.process.OrphanProcesses;
import dev.anachron.program.process.ProcessSetup;
import dev.anachron.program.process.RunningProgram;
import dev.anachron.program.process.TemporaryFolders;
import dev.anachron.program.process.Threads;
import dev.anachron.program.process.VirtualClock;
import dev.anachron.spi.NodeContext;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts the processes of one run, each with its environment, seed and virtual clock, and deletes
 * their temporary files in the end.
 */
final class ProcessStarter {

    private final ProgramProtocol protocol;
    private final Launcher launcher;
    private final Path folder;
    private final NodeJsRandom nodeJsRandom;
    private final boolean isGo;
    private final @Nullable Path clockLibrary;
    private final @Nullable ForkServer server;
    private int starts;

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

    ProcessStarter(ProgramProtocol protocol) throws IOException {
        this.protocol = protocol;
        this.isGo = protocol.program().isGo();
        this.clockLibrary = isGo || protocol.stepped() != null ? null : Compiled.LIBRARY;
        this.folder = Files.createTempDirectory("anachron-programs").toAbsolutePath();
        this.launcher = protocol.launcher();
        Path script = launcher.shared(folder, NodeJsRandom.SCRIPT);
        this.nodeJsRandom = new NodeJsRandom(script);
        launcher.handOver(script);
        if (clockLibrary != null) {
            launcher.reveal(clockLibrary.resolveSibling(""));
        }
        this.server = clockLibrary == null ? null : protocol.forkServers().borrow(clockLibrary);
    }

    boolean hasLibrary() {
        return clockLibrary != null;
    }

    /** Whether the program is known to get no virtual time. */
    boolean lacksClock() {
        return !isGo
                && protocol.stepped() == null
                && (clockLibrary == null || protocol.program().isStatic());
    }

    /** Starts a node whose clocks are ahead by this much. */
    Guest start(NodeContext context, long aheadNanos) throws IOException {
        long seed = context.random().nextLong();
        String name = context.self().name() + "-" + ++starts;
        Path processFile = launcher.shared(folder, name);
        Path files = filesOf(context.self());
        if (!Files.exists(files, LinkOption.NOFOLLOW_LINKS)) {
            launcher.handOver(Files.createDirectory(files));
        }
        boolean isPrivate = protocol.hasPrivateFolders(context.settings());
        SteppedProgram stepped = protocol.stepped();
        if (stepped != null) {
            try {
                return stepped.start(seed, isPrivate ? files : Path.of("").toAbsolutePath(), files);
            } catch (IOException e) {
                throw notStarted(e);
            }
        }
        Map<String, String> environment = new HashMap<>(ProcessSetup.REPEATABLE);
        environment.put(OrphanProcesses.MARK, processFile.toString());
        environment.put("ANACHRON_FOLDER", files.toString());
        nodeJsRandom.putInto(environment, processFile, seed);
        VirtualClock clock = null;
        if (clockLibrary != null || isGo) {
            clock = new VirtualClock(processFile, seed);
            clock.set(
                    context.clock().nowNanos() + aheadNanos,
                    context.clock().wallNanos() + aheadNanos);
            clock.putInto(environment, clockLibrary);
            launcher.handOver(processFile);
        }
        if (!launcher.confines()) {
            // Ours come first, and the user's stay.
            for (String variable : List.of("LD_PRELOAD", "NODE_OPTIONS")) {
                String others = System.getenv(variable);
                environment.computeIfPresent(
                        variable, (_, ours) -> others == null ? ours : ours + " " + others);
            }
        }
        if (isPrivate) {
            environment.put("PWD", files.toString());
        }
        ProcessSetup setup = new ProcessSetup(
                isPrivate ? files : Path.of("").toAbsolutePath(),
                Files.createFile(folder.resolve(name + ".log")),
                environment);
        return new RunningProgram(process(setup), setup, protocol.patience(), clock);
    }

    private Process process(ProcessSetup setup) {
        Program program = protocol.program();
        try {
            if (server != null) {
                return server.fork(setup);
            }
            ProcessBuilder builder = new ProcessBuilder(program.command())
                    .directory(setup.folder().toFile())
                    .redirectError(setup.errors().toFile());
            return launcher.start(builder, setup.environment());
        } catch (IOException e) {
            throw notStarted(e);
        }
    }

    private Path filesOf(NodeId node) {
        return launcher.shared(folder, node.name() + ".files");
    }

    /** The size of the files in a node's private folder. */
    long fileBytes(NodeId node) {
        try (Stream<Path> all = Files.walk(filesOf(node))) {
            return all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .map(Path::toFile)
                    .mapToLong(File::length)
                    .sum();
        } catch (IOException | UncheckedIOException e) {
            return 0; // the program has deleted it
        }
    }

    /** All processes must have ended. */
    void end() {
        if (server != null) {
            protocol.forkServers().giveBack(server);
        }
        launcher.delete(folder);
    }

    private MisbehavedProgramException notStarted(IOException cause) {
        return new MisbehavedProgramException("'" + protocol.program().file()
                + "' cannot be started: " + protocol.program().obstacle(cause));
    }

    /** Why this machine cannot give virtual time to a program that does not work in steps. */
    static Optional<String> lackOfVirtualTime(Program program) {
        if (Threads.canBeSeen() && (program.isGo() || Compiled.LIBRARY != null)) {
            return Optional.empty();
        }
        String needed = Threads.canBeSeen()
                ? "a C compiler (cc), glibc, and a temporary folder in which programs may run"
                : "Linux's /proc";
        return Optional.of("the program gets no virtual time here, which needs " + needed + "; "
                + VirtualClock.REMEDY);
    }
}

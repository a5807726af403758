package dev.anachron.real.process;

import dev.anachron.result.ShutdownHook;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Starts real servers in a temporary folder, and cleans up after them. A helper shell sends their
 * signals, since Java has no call for that. When the shell's input ends, it kills the servers and
 * deletes the folder, so nothing remains even if Java is killed.
 */
public final class Supervisor implements AutoCloseable {
    private static final String SCRIPT = """
            trap '' INT TERM HUP QUIT PIPE
            all=
            while read -r word pids; do
                if [ "$word" = own ]; then all=$pids; else kill -s "$word" $pids; fi
                echo
            done
            [ -z "$all" ] || { kill -s KILL $all; sleep 1; }
            rm -rf -- "$1"
            """;

    private final Path folder;
    private final Process shell;
    private final List<ServerProcess> servers = new ArrayList<>();
    private final Set<ProcessHandle> owned = new LinkedHashSet<>();
    private final ShutdownHook onExit;
    private boolean ended;

    public Supervisor() throws IOException {
        folder = Files.createTempDirectory("anachron-real-").toAbsolutePath();
        // In a session of its own, it survives a signal to Java's whole process group.
        shell = new ProcessBuilder("setsid", "sh", "-c", SCRIPT, "sh", folder.toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        onExit = ShutdownHook.add(this::end);
    }

    public Path folder() {
        return folder;
    }

    /**
     * Prepares a server without starting it. {@code endSignal} must end it at once and leave
     * nothing behind.
     */
    public synchronized ServerProcess server(List<String> command, int port, String endSignal) {
        ServerProcess server = new ServerProcess(
                this, command, port, endSignal, folder.resolve(servers.size() + ".log"));
        servers.add(server);
        return server;
    }

    /** Runs a tool to its end. */
    public void run(List<String> command) throws IOException, InterruptedException {
        Path log = Files.createTempFile(folder, "tool", ".log");
        if (start(command, log).waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " failed:\n" + Files.readString(log));
        }
    }

    synchronized Process start(List<String> command, Path log) throws IOException {
        if (ended) {
            throw new IOException("interrupted");
        }
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        // Variables such as ETCD_DISCOVERY or PGHOST could lead to the user's own servers.
        builder.environment().keySet().retainAll(List.of("PATH", "LD_LIBRARY_PATH"));
        Process process = builder.start();
        process.getOutputStream().close();
        own(List.of(process.toHandle()));
        return process;
    }

    /**
     * Adds processes to those that the shell kills, and removes ended ones, whose numbers may be
     * used again.
     */
    synchronized void own(List<ProcessHandle> more) {
        owned.addAll(more);
        owned.removeIf(process -> !ServerProcess.runs(process));
        tell("own", owned);
    }

    synchronized void signal(String name, List<ProcessHandle> processes) {
        own(processes);
        tell(name, processes.stream().filter(owned::contains).toList());
    }

    private void tell(String word, Collection<ProcessHandle> processes) {
        if (ended) {
            return;
        }
        String pids =
                processes.stream().map(child -> " " + child.pid()).collect(Collectors.joining());
        try {
            shell.getOutputStream().write((word + pids + "\n").getBytes(StandardCharsets.UTF_8));
            shell.getOutputStream().flush();
            if (shell.getInputStream().read() < 0) {
                throw new IOException("the shell that sends signals has ended");
            }
        } catch (IOException e) {
            owned.forEach(ProcessHandle::destroyForcibly);
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void end() {
        if (ended) {
            return;
        }
        servers.forEach(ServerProcess::end);
        ended = true;
        try {
            shell.getOutputStream().close();
            shell.waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        end();
        onExit.remove();
    }
}

package dev.anachron.program.language;

import dev.anachron.codec.json.JsonObject;
import dev.anachron.program.process.OrphanProcesses;
import dev.anachron.program.process.ProcessSetup;
import dev.anachron.program.process.VirtualClock;
import dev.anachron.result.ShutdownHook;
import dev.anachron.text.Resources;
import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A running Python that forks the nodes' processes, which is quicker than starting each; see
 * {@code fork_server.py}. It holds no state of a run.
 */
public final class ForkServer {
    private static final int MARK_BYTES = 4096;

    private final Process server;
    private final BufferedReader answers;
    private final ShutdownHook hook;

    private ForkServer(Process server) {
        this.server = server;
        this.hook = ShutdownHook.add(this::kill);
        this.answers = server.inputReader(StandardCharsets.UTF_8);
    }

    /**
     * Starts a server; null if this program cannot be forked.
     *
     * @param command the interpreter, the script and its arguments
     * @param library the compiled library of {@link VirtualClock}
     */
    public static @Nullable ForkServer of(List<String> command, Path library) {
        List<String> words = new ArrayList<>(command);
        words.addAll(1, List.of("-c", Resources.text(ForkServer.class, "fork_server.py")));
        ProcessBuilder builder =
                new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().putAll(ProcessSetup.REPEATABLE);
        builder.environment().put(OrphanProcesses.MARK, "-".repeat(MARK_BYTES));
        // Otherwise glibc maps and unmaps memory for each read with a large buffer (mallopt(3)).
        builder.environment().putIfAbsent("MALLOC_MMAP_THRESHOLD_", "8000000");
        builder.environment().putIfAbsent("MALLOC_TRIM_THRESHOLD_", "16000000");
        VirtualClock.preload(builder.environment(), library);
        try {
            ForkServer started = new ForkServer(builder.start());
            if ("0".equals(started.answers.readLine())) {
                return started;
            }
            started.end();
            return null;
        } catch (IOException | IllegalStateException e) {
            return null; // Java is ending, or an ordinary start will name the cause
        }
    }

    public synchronized Process fork(ProcessSetup setup) throws IOException {
        JsonObject request = new JsonObject()
                .put("start", setup.errors().toString())
                .put("folder", setup.folder().toString())
                .put("core", core());
        setup.environment().forEach(request.putObject("environment")::put);
        String[] numbers = ask(request).split(" ", -1);
        String pipes = "/proc/" + server.pid() + "/fd/";
        return new Forked(
                Long.parseLong(numbers[0]),
                new FileOutputStream(pipes + numbers[1]),
                new FileInputStream(pipes + numbers[2]));
    }

    /**
     * The core of this thread: field 39 of its stat in proc(5). The thread and its nodes take
     * turns, which is quickest on one core.
     */
    private static long core() throws IOException {
        String stat =
                Files.readString(Path.of("/proc/thread-self/stat"), StandardCharsets.ISO_8859_1);
        return Long.parseLong(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[36]);
    }

    private synchronized String ask(JsonObject request) throws IOException {
        server.getOutputStream().write((request.line() + "\n").getBytes(StandardCharsets.UTF_8));
        server.getOutputStream().flush();
        String answer = answers.readLine();
        if (answer == null) {
            throw new IOException("its interpreter has ended");
        }
        return answer;
    }

    boolean isAlive() {
        return server.isAlive();
    }

    public void end() {
        hook.remove();
        kill();
    }

    private void kill() {
        try {
            // Unlike onExit, this needs no thread of the common pool, which may be parked while
            // Java ends.
            server.destroyForcibly().waitFor(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * A process that the server has forked. Its pid is not reused until the server has fetched its
     * exit code.
     */
    private final class Forked extends Process {
        private static final int KILLED = 137;

        private final long pid;
        private final OutputStream input;
        private final InputStream output;
        private volatile int exitCode = -1;

        Forked(long pid, OutputStream input, InputStream output) {
            this.pid = pid;
            this.input = input;
            this.output = output;
        }

        @Override
        public long pid() {
            return pid;
        }

        @Override
        public OutputStream getOutputStream() {
            return input;
        }

        @Override
        public InputStream getInputStream() {
            return output;
        }

        @Override
        public InputStream getErrorStream() {
            return InputStream.nullInputStream();
        }

        @Override
        public boolean isAlive() {
            try {
                String stat = Files.readString(
                        Path.of("/proc/" + pid + "/stat"), StandardCharsets.ISO_8859_1);
                return exitCode < 0 && stat.charAt(stat.lastIndexOf(')') + 2) != 'Z';
            } catch (IOException e) {
                return false;
            }
        }

        @Override
        public int exitValue() {
            if (exitCode < 0 && isAlive()) {
                throw new IllegalThreadStateException();
            }
            destroy();
            return exitCode;
        }

        @Override
        public int waitFor() throws InterruptedException {
            while (isAlive()) {
                Thread.sleep(1);
            }
            return exitValue();
        }

        @Override
        public synchronized void destroy() {
            try {
                if (exitCode < 0) {
                    exitCode = Integer.parseInt(ask(new JsonObject().put("end", pid)));
                }
            } catch (IOException e) {
                exitCode = KILLED; // together with its server
            }
        }
    }
}

package dev.anachron.program;

import dev.anachron.guest.Guest;
import dev.anachron.guest.MisbehavedProgramException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The process of one node. */
final class RunningProgram implements Guest {
    /**
     * If its threads cannot be observed, a program that has written nothing for this long counts as
     * waiting.
     */
    private static final long QUIET_NANOS = 20_000_000L;

    /** The factor by which the start may take longer. */
    private static final int STARTS_SLOWER = 5;

    /** A program that starts may seem to wait for a moment, while the system loads what it needs. */
    private static final long SETTLED_NANOS = 50_000_000L;

    /** A program that waits for this long after its start will not answer. */
    private static final long SILENT_NANOS = 1_000_000_000L;

    private static final int OUTPUT_AT_MOST = 64 << 20;

    /** In a whole run, since the file is kept until its end. */
    private static final long ERRORS_AT_MOST = 1L << 30;

    private static final int ERRORS_AT_ONCE = 1 << 20;
    private static final int LAST_WORDS = 5;
    private static final int LAST_BYTES = 4096;
    private static final long PAUSE_NANOS = 50_000;
    private static final long START_PAUSE_NANOS = 200_000;
    private static final long START_LOOK_NANOS = 2_000_000;
    private static final int LOOKS_WITHOUT_PAUSE = 200;

    /** A program that waits until there is room for its output has written more than this. */
    private static final int PIPE_HOLDS = 4096;

    private static final ScheduledExecutorService WATCH =
            Executors.newSingleThreadScheduledExecutor(work -> {
                Thread thread = new Thread(work, "programs that do not read");
                thread.setDaemon(true);
                return thread;
            });

    private final Process process;
    private final OutputStream input;
    private final InputStream output;
    private final Path errors;
    private final Duration patience;
    private final @Nullable Threads threads;
    private final @Nullable VirtualClock clock;
    private final String name;
    private final ScheduledFuture<?> watch;
    private volatile long tellsSince;
    private volatile boolean deaf;
    private boolean hasSpoken;
    private byte[] read = new byte[1 << 16];
    private int length;
    private long errorsRead;

    /**
     * Starts the process.
     *
     * @param errors the file for its standard error
     * @param patience the time after which a program that does not wait hangs, by the real clock
     * @param clock its virtual clock; null if it has to use that of the machine
     * @param environment additional environment variables
     */
    RunningProgram(
            Program program,
            Path errors,
            Duration patience,
            @Nullable VirtualClock clock,
            Map<String, String> environment) {
        this.errors = errors;
        this.clock = clock;
        this.patience = patience;
        this.name = environment.getOrDefault(OrphanProcesses.MARK, "");
        ProcessBuilder builder = new ProcessBuilder(program.command());
        builder.redirectError(errors.toFile());
        builder.environment().putAll(environment);
        try {
            this.process = builder.start();
            this.input = process.getOutputStream();
            this.output = process.getInputStream();
            this.threads = Threads.canBeSeen() ? new Threads(process.pid()) : null;
        } catch (IOException e) {
            throw new MisbehavedProgramException(
                    "'" + program.file() + "' cannot be started: " + program.obstacle(e));
        }
        this.watch = WATCH.scheduleWithFixedDelay(this::letGoOfDeaf, 1, 1, TimeUnit.SECONDS);
    }

    @Override
    public void setClocks(long monotonicNanos, long wallNanos) {
        if (clock != null) {
            clock.set(monotonicNanos, wallNanos);
        }
    }

    @Override
    public void wake() {
        try {
            if (clock != null) {
                clock.ring();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public long wakesAtNanos() {
        return clock == null ? Long.MAX_VALUE : clock.nextNanos();
    }

    @Override
    public void tell(String line) {
        try {
            tellsSince = System.nanoTime() | 1; // 0 means that it does not
            input.write(line.getBytes(StandardCharsets.UTF_8));
            input.write('\n');
            input.flush();
            tellsSince = 0;
        } catch (IOException e) {
            throw ended();
        }
    }

    @Override
    public List<String> untilQuiet() {
        if (!hasSpoken && !speaks()) {
            return List.of();
        }
        long since = System.nanoTime();
        int looks = 0;
        while (true) {
            if (threads == null && readMore() > 0) {
                since = System.nanoTime();
            }
            // Only now, since each look at the output takes as long as one at the thread.
            if (isQuiet(since) && readMore() <= PIPE_HOLDS) {
                return lines();
            }
            if (!process.isAlive() && readMore() == 0) {
                List<String> last = lines();
                if (last.isEmpty()) {
                    throw ended();
                }
                return last;
            }
            if (System.nanoTime() - since > patience.toNanos()) {
                throw new MisbehavedProgramException("the program hangs: it still works after "
                        + patience.toSeconds() + " s" + lastWords());
            }
            if (++looks > LOOKS_WITHOUT_PAUSE) {
                if (errors.toFile().length() > ERRORS_AT_MOST) {
                    throw new MisbehavedProgramException("the program floods: it wrote more than "
                            + (ERRORS_AT_MOST >> 20) + " MB to its standard error" + lastWords());
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    /** Waits for the first line after its start, which takes longer; false if the program first waits for virtual time. */
    private boolean speaks() {
        long longest = patience.toNanos() * STARTS_SLOWER;
        long since = System.nanoTime();
        long workedAt = since;
        long lookedAt = since;
        while (readMore() == 0) {
            if (!process.isAlive()) {
                throw ended();
            }
            long now = System.nanoTime();
            if (now - lookedAt > START_LOOK_NANOS) { // a look at processes that start is slow
                lookedAt = now;
                if (threads == null || !threads.areAsleep()) {
                    workedAt = now;
                }
            }
            if (now - workedAt > SETTLED_NANOS && wakesAtNanos() != Long.MAX_VALUE) {
                return false;
            }
            if (now - since > longest
                    || now - workedAt > (keepsTime() ? patience.toNanos() : SILENT_NANOS)) {
                throw new MisbehavedProgramException("the program has not answered 'init', and "
                        + (now - since > longest ? "still works" : "waits for more")
                        + "; does it flush its output?" + lastWords());
            }
            LockSupport.parkNanos(START_PAUSE_NANOS);
        }
        hasSpoken = true;
        if (threads != null) {
            threads.find();
        }
        return true;
    }

    private boolean isQuiet(long since) {
        return threads == null ? System.nanoTime() - since > QUIET_NANOS : threads.areAsleep();
    }

    @Override
    public List<String> errorLines() {
        long end = errors.toFile().length();
        if (end == errorsRead) {
            return List.of();
        }
        try (RandomAccessFile file = new RandomAccessFile(errors.toFile(), "r")) {
            long begin = Math.max(Math.min(errorsRead, end), end - ERRORS_AT_ONCE);
            byte[] fresh = new byte[(int) (end - begin)];
            file.seek(begin);
            file.readFully(fresh);
            int whole = wholeLines(fresh, fresh.length);
            errorsRead = begin + whole;
            return new String(fresh, 0, whole, StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            return List.of(); // the program has cut the file short
        }
    }

    /** The number of bytes up to the last line break. */
    private static int wholeLines(byte[] bytes, int length) {
        int end = length;
        while (end > 0 && bytes[end - 1] != '\n') {
            end--;
        }
        return end;
    }

    @Override
    public String unfinished() {
        return length == 0 ? "" : new String(read, 0, length, StandardCharsets.UTF_8);
    }

    @Override
    public boolean isMute() {
        return threads != null && threads.haveClosedOutput();
    }

    @Override
    public boolean keepsTime() {
        return threads != null && threads.keepTime();
    }

    /** Reads what it has written, and returns the number of bytes. */
    private int readMore() {
        try {
            int available = output.available();
            if (available == 0) {
                return 0;
            }
            if (length + available > OUTPUT_AT_MOST) {
                throw new MisbehavedProgramException("the program floods: it wrote more than "
                        + (OUTPUT_AT_MOST >> 20) + " MB without a pause");
            }
            if (length + available > read.length) {
                read = Arrays.copyOf(read, Math.max(length + available, 2 * read.length));
            }
            int count = output.read(read, length, available);
            length += Math.max(0, count);
            return Math.max(0, count);
        } catch (IOException e) {
            throw ended();
        }
    }

    /** All complete lines. An incomplete last line stays for later. */
    private List<String> lines() {
        int end = wholeLines(read, length);
        if (end == 0) {
            return List.of();
        }
        String text = new String(read, 0, end, StandardCharsets.UTF_8);
        System.arraycopy(read, end, read, 0, length - end);
        length -= end;
        return text.lines().toList();
    }

    /** The error for a closed input or output, usually because the program has ended. */
    private MisbehavedProgramException ended() {
        if (deaf) {
            return new MisbehavedProgramException("the program does not read its input: after "
                    + patience.toSeconds() + " s there was still no room for more" + lastWords());
        }
        try {
            if (!process.waitFor(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                return new MisbehavedProgramException(
                        "the program has closed its standard input or output" + lastWords());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new MisbehavedProgramException("the program was given up" + lastWords());
        }
        return new MisbehavedProgramException(
                "the program has ended with exit code " + process.exitValue() + lastWords());
    }

    private String lastWords() {
        try (RandomAccessFile file = new RandomAccessFile(errors.toFile(), "r")) {
            file.seek(Math.max(0, file.length() - LAST_BYTES));
            byte[] end = new byte[LAST_BYTES];
            int count = Math.max(0, file.read(end));
            List<String> all =
                    new String(end, 0, count, StandardCharsets.UTF_8).lines().toList();
            List<String> last = all.subList(Math.max(0, all.size() - LAST_WORDS), all.size());
            return last.isEmpty()
                    ? ""
                    : "; its standard error ended with"
                            + last.stream()
                                    .map(line -> "\n  " + line)
                                    .collect(Collectors.joining());
        } catch (IOException e) {
            return "";
        }
    }

    /** Ends a program that leaves its input unread, since telling it more would wait without end. */
    private void letGoOfDeaf() {
        long since = tellsSince;
        if (since != 0 && System.nanoTime() - since > patience.toNanos()) {
            deaf = true;
            kill();
        }
    }

    /** Ends the process, its child processes, and those that it has left to themselves. */
    private void kill() {
        if (threads != null) {
            threads.processes().stream()
                    .skip(1)
                    .forEach(child ->
                            ProcessHandle.of(child).ifPresent(ProcessHandle::destroyForcibly));
        }
        process.destroyForcibly();
        try {
            process.waitFor(1, TimeUnit.SECONDS); // a killed process may live a moment longer
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        OrphanProcesses.end(name, process.pid());
    }

    @Override
    public void end() {
        watch.cancel(false);
        kill();
        try {
            input.close();
            output.close();
            if (threads != null) {
                threads.close();
            }
            if (clock != null) {
                clock.close();
            }
        } catch (IOException e) {
            // The process has already ended.
        }
    }
}

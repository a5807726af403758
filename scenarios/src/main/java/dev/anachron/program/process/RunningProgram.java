package dev.anachron.program.process;

import dev.anachron.guest.Guest;
import dev.anachron.guest.MisbehavedProgramException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Drives one node's process: writes its input, reads its output until all its threads wait, and
 * reports if it hangs, floods or ends.
 */
public final class RunningProgram implements Guest {
    /**
     * If its threads cannot be observed, a program that has written nothing for this long counts as
     * waiting.
     */
    private static final long QUIET_NANOS = 20_000_000L;

    /**
     * A program that starts may seem to wait for a moment, while the system loads what it needs.
     */
    private static final long SETTLED_NANOS = 50_000_000L;

    /** A program that waits for this long after its start will not answer. */
    private static final long SILENT_NANOS = 1_000_000_000L;

    private static final int OUTPUT_AT_MOST = 64 << 20;

    /** On a busy machine, a flood may reach the time limit before the limit of its output. */
    private static final int SLOW_FLOOD_BYTES = 1 << 20;

    /** The limit of standard error in a whole run, since its file is kept until the run ends. */
    private static final long ERRORS_AT_MOST = 1L << 30;

    private static final long PAUSE_NANOS = 50_000;
    private static final long START_PAUSE_NANOS = 200_000;
    private static final long START_LOOK_NANOS = 2_000_000;
    private static final int POLLS_WITHOUT_PAUSE = 200;

    /** A program that waits until there is room for its output has written more than this. */
    private static final int PIPE_BYTES = 4096;

    private static final ScheduledExecutorService WATCH =
            Executors.newSingleThreadScheduledExecutor(
                    new DaemonThreads("programs that do not read"));

    private final Process process;
    private final OutputStream input;
    private final InputStream output;
    private final StandardError errors;
    private final Patience patience;
    private final @Nullable Threads threads;
    private final @Nullable VirtualClock clock;
    private final @Nullable Mailbox mailbox;
    private final LineBuffer unread = new LineBuffer();
    private final String orphanMark;
    private final ScheduledFuture<?> watch;
    private volatile long writingSince;
    private volatile boolean ignoresInput;
    private boolean hasSpoken;
    private final long startedNanos = System.nanoTime();

    /**
     * Takes a started process.
     *
     * @param patience the time after which a program that does not wait hangs
     * @param clock the program's virtual clock; null if the program has to use the machine's clock
     */
    public RunningProgram(
            Process process, ProcessSetup setup, Patience patience, @Nullable VirtualClock clock)
            throws IOException {
        this.clock = clock;
        this.mailbox = clock == null ? null : clock.mailbox();
        this.patience = patience;
        this.orphanMark = setup.environment().getOrDefault(OrphanProcesses.MARK, "");
        this.errors = new StandardError(setup.errors(), mailbox);
        this.process = process;
        this.input = process.getOutputStream();
        this.output = process.getInputStream();
        this.threads = Threads.canBeSeen() ? new Threads(process.pid()) : null;
        this.watch = WATCH.scheduleWithFixedDelay(this::killIfNotReading, 1, 1, TimeUnit.SECONDS);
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
            throw new MisbehavedProgramException("the program cannot be woken: " + e.getMessage());
        }
    }

    @Override
    public long wakesAtNanos() {
        return clock == null ? Long.MAX_VALUE : clock.nextNanos();
    }

    @Override
    public void tell(String line) {
        byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
        if (mailbox != null) {
            mailbox.sent(bytes.length);
        }
        try {
            writingSince = LimitClock.nanos() | 1; // 0 means that nothing is being written
            input.write(bytes);
            input.flush();
            writingSince = 0;
        } catch (IOException e) {
            throw ended();
        }
    }

    @Override
    public List<String> untilQuiet() {
        if (!hasSpoken && !awaitFirstOutput()) {
            return List.of();
        }
        if (mailbox != null && mailbox.becomesIdle()) {
            readMore();
            return lines();
        }
        long since = System.nanoTime();
        long startNanos = LimitClock.nanos();
        int polls = 0;
        while (true) {
            Threads.letProgramRun();
            if (threads == null && readMore() > 0) {
                since = System.nanoTime();
                startNanos = LimitClock.nanos();
            }
            // Read only once it is quiet, since a read costs as much as a check of a thread.
            if (isQuiet(since) && readMore() <= PIPE_BYTES) {
                return lines();
            }
            if (polls > POLLS_WITHOUT_PAUSE && !process.isAlive() && readMore() == 0) {
                List<String> last = lines();
                if (last.isEmpty()) {
                    throw ended();
                }
                return last;
            }
            if (patience.isOverSince(startNanos)) {
                if (unread.length() > SLOW_FLOOD_BYTES) {
                    throw floods(SLOW_FLOOD_BYTES);
                }
                throw new MisbehavedProgramException(
                        "the program " + patience.exhausted() + errors.lastWords());
            }
            if (++polls > POLLS_WITHOUT_PAUSE) {
                if (errors.fileBytes() > ERRORS_AT_MOST) {
                    throw new MisbehavedProgramException(
                            "the program floods: it wrote more than " + (ERRORS_AT_MOST >> 20)
                                    + " MB to its standard error" + errors.lastWords());
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    /**
     * Waits for the first line after the program's start, which takes longer; false if the program
     * first waits for virtual time.
     */
    private boolean awaitFirstOutput() {
        long startNanos = LimitClock.nanos();
        long silentSince = startNanos;
        long since = System.nanoTime();
        long asleepSince = since;
        long lookedAt = since;
        boolean asleep = false;
        while (true) {
            // In this order, since the program may write just before it ends or waits.
            long now = System.nanoTime();
            if (now - lookedAt > START_LOOK_NANOS) { // a look at processes that start is slow
                lookedAt = now;
                boolean wasAsleep = asleep;
                asleep = threads != null && threads.areAsleep();
                if (asleep && !wasAsleep) {
                    asleepSince = System.nanoTime();
                    silentSince = LimitClock.nanos();
                }
            }
            boolean settled = asleep && lookedAt - asleepSince > SETTLED_NANOS;
            boolean alive = lookedAt == since || process.isAlive();
            boolean idle = mailbox != null && mailbox.isIdle();
            if (readMore() > 0 || (mailbox != null && mailbox.hasOutput())) {
                break;
            }
            if (!alive) {
                throw ended();
            }
            if ((idle || settled) && wakesAtNanos() != Long.MAX_VALUE) {
                return false;
            }
            boolean endless = patience.isOverForStartSince(startNanos);
            if (endless
                    || (settled
                            && LimitClock.nanos() - silentSince
                                    > (keepsTime() ? patience.left().toNanos() : SILENT_NANOS))) {
                throw new MisbehavedProgramException("the program has not answered 'init', and "
                        + (endless ? "still works" : "waits for more")
                        + "; does it flush its output?" + errors.lastWords());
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
        if (mailbox != null && mailbox.isIdle()) {
            return true;
        }
        return threads == null ? System.nanoTime() - since > QUIET_NANOS : threads.areAsleep();
    }

    @Override
    public List<String> errorLines() {
        return errors.newLines();
    }

    @Override
    public String unfinished() {
        return unread.text();
    }

    @Override
    public boolean isMute() {
        return threads != null && threads.haveClosedOutput();
    }

    @Override
    public boolean keepsTime() {
        return threads != null && !(mailbox != null && mailbox.isIdle()) && threads.keepTime();
    }

    /** Reads what the program has written, and returns the number of bytes. */
    private int readMore() {
        try {
            int available = output.available();
            if (available == 0) {
                return 0;
            }
            if (unread.length() + available > OUTPUT_AT_MOST) {
                throw floods(OUTPUT_AT_MOST);
            }
            return unread.add(output, available);
        } catch (IOException e) {
            throw ended();
        }
    }

    private static MisbehavedProgramException floods(int bytes) {
        return new MisbehavedProgramException(
                "the program floods: it wrote more than " + (bytes >> 20) + " MB without a pause");
    }

    /** All complete lines of a program that waits or has ended. */
    private List<String> lines() {
        if (mailbox != null) {
            mailbox.moveOutput(unread);
        }
        return unread.takeLines();
    }

    /** The error for a closed input or output, usually because the program has ended. */
    private MisbehavedProgramException ended() {
        if (ignoresInput) {
            return new MisbehavedProgramException("the program does not read its input: after "
                    + patience.left().toSeconds() + " s there was still no room for more"
                    + errors.lastWords());
        }
        try {
            if (!process.waitFor(patience.left().toMillis(), TimeUnit.MILLISECONDS)) {
                return new MisbehavedProgramException(
                        "the program has closed its standard input or output" + errors.lastWords());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new MisbehavedProgramException("the program was given up" + errors.lastWords());
        }
        return new MisbehavedProgramException(
                "the program has ended with exit code " + process.exitValue() + errors.lastWords());
    }

    /**
     * Ends a program that leaves its input unread, since telling it more would wait without end.
     */
    private void killIfNotReading() {
        long since = writingSince;
        if (since != 0 && patience.isOverSince(since)) {
            ignoresInput = true;
            kill();
        }
    }

    /** Ends the process, its child processes, and those that it has detached. */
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
        OrphanProcesses.end(orphanMark, process.pid(), System.nanoTime() - startedNanos);
    }

    @Override
    public void end() {
        watch.cancel(false);
        kill();
        try {
            errors.close();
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

    /**
     * Whether the program writes or ends within a second without any input, which shows that it has
     * timers.
     */
    public boolean actsByItself() {
        try {
            return process.waitFor(1, TimeUnit.SECONDS) || readMore() > 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}

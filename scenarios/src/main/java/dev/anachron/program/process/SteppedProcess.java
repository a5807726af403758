package dev.anachron.program.process;

import dev.anachron.guest.Guest;
import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.program.facts.FactLine;
import dev.anachron.program.maelstrom.WireValues;

import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Drives a process that works in steps: it gets its time with each input line, and ends its output
 * with {@code @anachron step}.
 */
public final class SteppedProcess {
    /** Begins the last line of a step. A program whose code contains this text works in steps. */
    public static final String STEP = "@anachron step";

    private static final String REUSABLE = "@anachron reusable";
    private static final int OUTPUT_AT_MOST = 16 << 20;
    private static final int BYTES_AT_ONCE = 1 << 13;
    private static final ScheduledExecutorService WATCH =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("steps that do not end"));

    private final Process process;
    private final Path errorFile;
    private final StandardError errors;
    private final Patience patience;
    private final ScheduledFuture<?> watch;
    private final LineBuffer unread = new LineBuffer();

    private volatile long stepStartNanos;
    private volatile boolean busy;
    private volatile boolean started;
    private volatile String killReason = "";
    private volatile boolean reusable;

    /**
     * What a step has written.
     *
     * @param wakesAtNanos the end of its next timer; {@link Long#MAX_VALUE} for none
     */
    public record Step(List<String> messages, List<String> notes, long wakesAtNanos) {}

    public SteppedProcess(Process process, Path errorFile, Patience patience) throws IOException {
        this.process = process;
        this.errorFile = errorFile;
        this.errors = new StandardError(errorFile, null);
        this.patience = patience;
        this.watch = WATCH.scheduleWithFixedDelay(this::killIfHanging, 1, 1, TimeUnit.SECONDS);
    }

    private void killIfHanging() {
        if (busy
                && (started
                        ? patience.isOverSince(stepStartNanos)
                        : patience.isOverForStartSince(stepStartNanos))) {
            killReason = patience.exhausted();
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.toHandle().destroyForcibly();
        }
    }

    public Step step(String input) {
        stepStartNanos = LimitClock.nanos();
        busy = true;
        try {
            process.getOutputStream().write((input + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
            Step step = read();
            started = true;
            busy = false;
            return step;
        } catch (IOException e) {
            int code = exitCode();
            throw new MisbehavedProgramException("the program "
                    + (killReason.isEmpty() ? "has ended with exit code " + code : killReason)
                    + errors.lastWords());
        }
    }

    private Step read() throws IOException {
        List<String> messages = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (int bytes = 0; bytes < OUTPUT_AT_MOST; ) {
            int count = unread.add(process.getInputStream(), BYTES_AT_ONCE);
            if (count == 0) {
                throw new EOFException();
            }
            bytes += count;
            for (String line : unread.takeLines()) {
                if (line.startsWith(STEP)) {
                    notes.addAll(errors.newLines());
                    return new Step(messages, notes, wakeTime(line));
                } else if (line.equals(REUSABLE)) {
                    reusable = true;
                } else {
                    (FactLine.is(line) ? notes : messages).add(line);
                }
            }
        }
        throw new MisbehavedProgramException("the program floods: it wrote more than "
                + (OUTPUT_AT_MOST >> 20) + " MB in one step");
    }

    private static long wakeTime(String line) {
        String time = line.substring(STEP.length()).strip();
        try {
            return time.isEmpty() ? Long.MAX_VALUE : Long.parseLong(time) - Guest.UP_NANOS;
        } catch (NumberFormatException e) {
            throw new MisbehavedProgramException(
                    "the program ended a step with " + WireValues.shown(line)
                            + "; expected the time of its next timer in whole nanoseconds, or none");
        }
    }

    /** Whether the process can be another node now. If so, its log is forgotten. */
    public boolean reset() {
        if (!reusable || busy || errors.fileBytes() > OUTPUT_AT_MOST) {
            return false;
        }
        errors.forget();
        return true;
    }

    public void end() {
        watch.cancel(false);
        process.destroyForcibly();
        exitCode();
        try {
            errors.close();
            Files.deleteIfExists(errorFile);
        } catch (IOException e) {
            errorFile.toFile().deleteOnExit(); // Windows keeps a file that is still open
        }
    }

    private int exitCode() {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return -1;
        }
    }
}

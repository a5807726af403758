package dev.anachron.wasm;

import dev.anachron.guest.Guest;
import dev.anachron.guest.MisbehavedProgramException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import run.endive.runtime.HostFunction;
import run.endive.runtime.ImportValues;
import run.endive.runtime.Instance;
import run.endive.runtime.Memory;
import run.endive.wasm.WasmModule;
import run.endive.wasm.types.FunctionImport;

/**
 * Implements the system calls of WASI 0.1 for a simulated program: standard input and output, two
 * simulated clocks and seeded random numbers. There are no files, sockets or environment variables.
 * When the program waits, control returns to the simulation.
 *
 * <p>A call's arguments are in {@code args}. Their order, and all offsets into memory, are those of
 * WASI's witx files.
 */
final class SystemCalls {
    static final String MODULE = "wasi_snapshot_preview1";

    private static final int SUCCESS = 0;
    private static final int AGAIN = 6;
    private static final int BAD_FILE = 8;
    private static final int INVALID = 28;
    private static final int NOT_SUPPORTED = 58;
    private static final int NO_SEEK = 70;

    private static final int STDIN = 0;
    private static final int STDERR = 2;
    private static final int CHARACTER_DEVICE = 2;
    private static final int NON_BLOCKING = 4;
    private static final long READ_WRITE_AND_POLL = 1L << 1 | 1L << 3 | 1L << 6 | 1L << 27;

    private static final int WALL_CLOCK = 0;
    private static final int OUTPUT_AT_MOST = 64 << 20;
    private static final int ERRORS_KEPT = 1 << 16;
    private static final int LAST_ERROR_LINES = 5;

    /**
     * A loop that only reads the clock would never end, so after this many reads, each further read
     * advances the clock.
     */
    private static final int FREE_CLOCK_READS = 200_000;

    private static final long CLOCK_READ_NANOS = 10_000;

    /** After this many polls of an empty input, the program sleeps for a millisecond. */
    private static final int IDLE_POLLS = 1000;

    private static final long IDLE_POLL_NANOS = 1_000_000;

    private final Runnable pause;
    private long randomState;
    private long monotonic;
    private long wallAhead;
    private int clockReads;
    private int idlePolls;
    private long wakesAt = Long.MAX_VALUE;
    private boolean inputBlocks = true;

    private byte[] input = new byte[1 << 12];
    private int inputFrom;
    private int inputTo;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private int errorsUnread;

    /** The program has ended itself. */
    static final class ExitException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final int code;

        ExitException(int code) {
            super("exit", null, false, false);
            this.code = code;
        }
    }

    /** One function; the result is an error number. */
    private interface Call {
        int of(Memory memory, long[] arguments);
    }

    SystemCalls(Runnable pause, long seed) {
        this.pause = pause;
        this.randomState = seed;
    }

    // For the simulation, while the program waits

    void setClocks(long monotonicNanos, long wallNanos) {
        wallAhead = Guest.EPOCH_NANOS + wallNanos - (Guest.UP_NANOS + monotonicNanos);
        monotonic = Math.max(monotonic, Guest.UP_NANOS + monotonicNanos); // it never goes back
        clockReads = 0;
        idlePolls = 0;
    }

    long wakesAtNanos() {
        return wakesAt == Long.MAX_VALUE ? wakesAt : wakesAt - Guest.UP_NANOS;
    }

    void tell(String line) {
        byte[] added = (line + "\n").getBytes(StandardCharsets.UTF_8);
        int waiting = inputTo - inputFrom;
        if (inputTo + added.length > input.length) {
            byte[] larger = waiting + added.length > input.length
                    ? new byte[2 * (waiting + added.length)]
                    : input;
            System.arraycopy(input, inputFrom, larger, 0, waiting);
            input = larger;
            inputFrom = 0;
            inputTo = waiting;
        }
        System.arraycopy(added, 0, input, inputTo, added.length);
        inputTo += added.length;
    }

    /** All whole lines that were written; the beginning of the next one stays. */
    List<String> lines() {
        if (output.size() == 0) {
            return List.of();
        }
        byte[] written = output.toByteArray();
        int end = written.length;
        while (end > 0 && written[end - 1] != '\n') {
            end--;
        }
        output.reset();
        output.write(written, end, written.length - end);
        return new String(written, 0, end, StandardCharsets.UTF_8).lines().toList();
    }

    String unfinished() {
        return output.size() == 0 ? "" : output.toString(StandardCharsets.UTF_8);
    }

    List<String> errorLines() {
        if (errorsUnread == 0) {
            return List.of();
        }
        byte[] all = errors.toByteArray();
        int begin = all.length - Math.min(errorsUnread, all.length);
        int end = all.length;
        while (end > begin && all[end - 1] != '\n') {
            end--;
        }
        errorsUnread = all.length - end;
        return new String(all, begin, end - begin, StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    String lastWords() {
        List<String> all = errors.toString(StandardCharsets.UTF_8).lines().toList();
        return all.isEmpty()
                ? ""
                : "; its standard error ended with"
                        + all
                                .subList(Math.max(0, all.size() - LAST_ERROR_LINES), all.size())
                                .stream()
                                .map(line -> "\n  " + line)
                                .collect(Collectors.joining());
    }

    // For the program

    /** All functions that the program imports. */
    ImportValues functions(WasmModule module) {
        ImportValues.Builder all = ImportValues.builder();
        for (int i = 0; i < module.importSection().importCount(); i++) {
            FunctionImport wanted = (FunctionImport) module.importSection().getImport(i);
            Call call = call(wanted.name());
            all.addFunction(new HostFunction(
                    MODULE,
                    wanted.name(),
                    module.typeSection().getType(wanted.typeIndex()),
                    (Instance instance, long... arguments) ->
                            new long[] {call.of(instance.memory(), arguments)}));
        }
        return all.build();
    }

    private Call call(String name) {
        return switch (name) {
            case "args_get" -> SystemCalls::arguments;
            case "args_sizes_get" -> (memory, args) -> sizes(memory, args, 1, PROGRAM_NAME.length);
            case "environ_get" -> (memory, args) -> SUCCESS;
            case "environ_sizes_get" -> (memory, args) -> sizes(memory, args, 0, 0);
            case "clock_res_get" ->
                (memory, args) -> {
                    memory.writeLong((int) args[1], 1);
                    return SUCCESS;
                };
            case "clock_time_get" -> this::time;
            case "random_get" -> this::random;
            case "fd_read" -> this::read;
            case "fd_write" -> this::write;
            case "fd_fdstat_get" -> this::status;
            case "fd_fdstat_set_flags" -> this::setFlags;
            case "fd_filestat_get" -> SystemCalls::fileStatus;
            case "fd_seek", "fd_tell" -> (memory, args) -> args[0] <= STDERR ? NO_SEEK : BAD_FILE;
            case "fd_close", "sched_yield" -> (memory, args) -> SUCCESS;
            case "poll_oneoff" -> this::poll;
            case "proc_exit" ->
                (memory, args) -> {
                    throw new ExitException((int) args[0]);
                };
            default ->
                name.startsWith("fd_")
                        ? (memory, args) ->
                                BAD_FILE // programs ask for folders until there are none
                        : (memory, args) -> NOT_SUPPORTED;
        };
    }

    private static final byte[] PROGRAM_NAME = {'n', 'o', 'd', 'e', 0};

    private static int arguments(Memory memory, long... args) {
        memory.writeI32((int) args[0], (int) args[1]);
        memory.write((int) args[1], PROGRAM_NAME);
        return SUCCESS;
    }

    private static int sizes(Memory memory, long[] args, int count, int bytes) {
        memory.writeI32((int) args[0], count);
        memory.writeI32((int) args[1], bytes);
        return SUCCESS;
    }

    private int time(Memory memory, long... args) {
        if (++clockReads > FREE_CLOCK_READS) {
            monotonic += CLOCK_READ_NANOS;
        }
        memory.writeLong((int) args[2], args[0] == WALL_CLOCK ? monotonic + wallAhead : monotonic);
        return SUCCESS;
    }

    /** SplitMix64. */
    private int random(Memory memory, long... args) {
        byte[] drawn = new byte[(int) args[1]];
        for (int i = 0; i < drawn.length; i++) {
            randomState += 0x9E3779B97F4A7C15L;
            long mixed = (randomState ^ (randomState >>> 30)) * 0xBF58476D1CE4E5B9L;
            mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
            drawn[i] = (byte) (mixed >>> 31);
        }
        memory.write((int) args[0], drawn);
        return SUCCESS;
    }

    private int read(Memory memory, long... args) {
        if (args[0] != STDIN) {
            return BAD_FILE;
        }
        while (inputFrom == inputTo) {
            if (!inputBlocks) {
                return AGAIN;
            }
            pause.run();
        }
        int before = inputFrom;
        for (int i = 0; i < args[2]; i++) {
            int iovec = (int) args[1] + i * 8;
            int length = Math.min(memory.readInt(iovec + 4), inputTo - inputFrom);
            memory.write(memory.readInt(iovec), input, inputFrom, length);
            inputFrom += length;
        }
        memory.writeI32((int) args[3], inputFrom - before);
        return SUCCESS;
    }

    private int write(Memory memory, long... args) {
        if (args[0] == STDIN || args[0] > STDERR) {
            return BAD_FILE;
        }
        ByteArrayOutputStream to = args[0] == STDERR ? errors : output;
        int written = 0;
        for (int i = 0; i < args[2]; i++) {
            int iovec = (int) args[1] + i * 8;
            byte[] bytes = memory.readBytes(memory.readInt(iovec), memory.readInt(iovec + 4));
            to.write(bytes, 0, bytes.length);
            written += bytes.length;
        }
        if (output.size() > OUTPUT_AT_MOST) {
            throw new MisbehavedProgramException("the program floods: it wrote more than "
                    + (OUTPUT_AT_MOST >> 20) + " MB without a pause");
        }
        if (args[0] == STDERR) {
            errorsUnread = Math.min(errors.size(), errorsUnread + written);
        }
        if (errors.size() > 2 * ERRORS_KEPT) {
            byte[] all = errors.toByteArray();
            errors.reset();
            errors.write(all, all.length - ERRORS_KEPT, ERRORS_KEPT);
        }
        memory.writeI32((int) args[3], written);
        return SUCCESS;
    }

    /** Reports the stream as a terminal, so that the program flushes each line at once. */
    private int status(Memory memory, long... args) {
        if (args[0] > STDERR) {
            return BAD_FILE;
        }
        int to = (int) args[1];
        memory.writeLong(to, CHARACTER_DEVICE);
        memory.writeShort(to + 2, (short) (args[0] != STDIN || inputBlocks ? 0 : NON_BLOCKING));
        memory.writeLong(to + 8, READ_WRITE_AND_POLL);
        memory.writeLong(to + 16, 0);
        return SUCCESS;
    }

    private int setFlags(Memory memory, long... args) {
        if (args[0] == STDIN) {
            inputBlocks = (args[1] & NON_BLOCKING) == 0;
        }
        return SUCCESS;
    }

    private static int fileStatus(Memory memory, long... args) {
        if (args[0] > STDERR) {
            return BAD_FILE;
        }
        byte[] status = new byte[64];
        status[16] = CHARACTER_DEVICE;
        memory.write((int) args[1], status);
        return SUCCESS;
    }

    // Waits: https://github.com/WebAssembly/WASI/blob/wasi-0.1/preview1/docs.md#poll_oneoff

    private static final int SUBSCRIPTION_BYTES = 48;
    private static final int EVENT_BYTES = 32;
    private static final int ON_CLOCK = 0;
    private static final int ON_READ = 1;

    private int poll(Memory memory, long... args) {
        int from = (int) args[0];
        int count = (int) args[2];
        if (count == 0) {
            return INVALID;
        }
        long[] ends = new long[count];
        Arrays.fill(ends, Long.MAX_VALUE);
        for (int i = 0; i < count; i++) {
            int entry = from + i * SUBSCRIPTION_BYTES;
            if (memory.read(entry + 8) == ON_CLOCK) {
                ends[i] = deadline(memory, entry);
            }
        }
        if (inputFrom == inputTo && earliest(ends) <= monotonic && ++idlePolls % IDLE_POLLS == 0) {
            wakesAt = monotonic + IDLE_POLL_NANOS;
            pause.run();
        }
        int ready = writeEvents(memory, from, (int) args[1], ends);
        while (ready == 0) {
            wakesAt = earliest(ends);
            pause.run();
            ready = writeEvents(memory, from, (int) args[1], ends);
        }
        wakesAt = Long.MAX_VALUE;
        memory.writeI32((int) args[3], ready);
        return SUCCESS;
    }

    private static long earliest(long... ends) {
        return Arrays.stream(ends).min().orElse(Long.MAX_VALUE);
    }

    /** When a wait for a clock ends, by the monotonic one. */
    private long deadline(Memory memory, int subscription) {
        long time = memory.readLong(subscription + 24);
        if ((memory.readShort(subscription + 40) & 1) == 0) {
            return time < 0 || time > Long.MAX_VALUE - monotonic
                    ? Long.MAX_VALUE
                    : monotonic + time;
        }
        return memory.readInt(subscription + 16) == WALL_CLOCK ? time - wallAhead : time;
    }

    /** Writes an event for each subscription that is ready, and returns their number. */
    private int writeEvents(Memory memory, int from, int to, long... ends) {
        int ready = 0;
        for (int i = 0; i < ends.length; i++) {
            int entry = from + i * SUBSCRIPTION_BYTES;
            byte kind = memory.read(entry + 8);
            boolean happened = kind == ON_CLOCK
                    ? ends[i] <= monotonic
                    : kind != ON_READ || inputFrom < inputTo;
            if (happened) {
                int event = to + ready++ * EVENT_BYTES;
                memory.writeLong(event, memory.readLong(entry));
                memory.writeLong(event + 8, (long) kind << 16);
                memory.writeLong(event + 16, kind == ON_READ ? inputTo - inputFrom : 0);
                memory.writeLong(event + 24, 0);
            }
        }
        return ready;
    }
}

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
 * What WASI 0.1 gives a program: standard input and output, two clocks and random numbers. There are no files, sockets
 * or variables of the environment. Names and layouts are those of its witx files.
 */
final class SystemCalls {
    static final String MODULE = "wasi_snapshot_preview1";

    private static final int SUCCESS = 0;
    private static final int AGAIN = 6;
    private static final int BAD_FILE = 8;
    private static final int INVALID = 28;
    private static final int NOT_SUPPORTED = 58;
    private static final int NO_SEEK = 70;

    private static final int INPUT = 0;
    private static final int ERRORS = 2;
    private static final int CHARACTER_DEVICE = 2;
    private static final int NON_BLOCKING = 4;
    private static final long READ_WRITE_AND_POLL = 1L << 1 | 1L << 3 | 1L << 6 | 1L << 27;

    private static final int WALL_CLOCK = 0;
    private static final int OUTPUT_AT_MOST = 64 << 20;
    private static final int ERRORS_KEPT = 1 << 16;
    private static final int LAST_WORDS = 5;

    /** A loop that only looks at the clock would never end: after so many questions the clock moves with each. */
    private static final int PATIENT = 200_000;

    private static final long QUESTION_NANOS = 10_000;

    /** After so many looks at an idle input, a look takes a millisecond. */
    private static final int LOOKS = 1000;

    private static final long LOOK_NANOS = 1_000_000;

    private final Runnable pause;
    private long random;
    private long monotonic;
    private long wallAhead;
    private int questions;
    private int looks;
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
        this.random = seed;
    }

    // For the simulation, while the program waits

    void setClocks(long monotonicNanos, long wallNanos) {
        wallAhead = Guest.EPOCH_NANOS + wallNanos - (Guest.UP_NANOS + monotonicNanos);
        monotonic = Math.max(monotonic, Guest.UP_NANOS + monotonicNanos); // it never goes back
        questions = 0;
        looks = 0;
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
                        + all.subList(Math.max(0, all.size() - LAST_WORDS), all.size()).stream()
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
            case "args_sizes_get" -> (memory, in) -> sizes(memory, in, 1, NAME.length);
            case "environ_get" -> (memory, in) -> SUCCESS;
            case "environ_sizes_get" -> (memory, in) -> sizes(memory, in, 0, 0);
            case "clock_res_get" ->
                (memory, in) -> {
                    memory.writeLong((int) in[1], 1);
                    return SUCCESS;
                };
            case "clock_time_get" -> this::time;
            case "random_get" -> this::random;
            case "fd_read" -> this::read;
            case "fd_write" -> this::write;
            case "fd_fdstat_get" -> this::status;
            case "fd_fdstat_set_flags" -> this::setFlags;
            case "fd_filestat_get" -> SystemCalls::fileStatus;
            case "fd_seek", "fd_tell" -> (memory, in) -> in[0] <= ERRORS ? NO_SEEK : BAD_FILE;
            case "fd_close", "sched_yield" -> (memory, in) -> SUCCESS;
            case "poll_oneoff" -> this::poll;
            case "proc_exit" ->
                (memory, in) -> {
                    throw new ExitException((int) in[0]);
                };
            default ->
                name.startsWith("fd_")
                        ? (memory, in) -> BAD_FILE // programs ask for folders until there are none
                        : (memory, in) -> NOT_SUPPORTED;
        };
    }

    private static final byte[] NAME = {'n', 'o', 'd', 'e', 0};

    private static int arguments(Memory memory, long... in) {
        memory.writeI32((int) in[0], (int) in[1]);
        memory.write((int) in[1], NAME);
        return SUCCESS;
    }

    private static int sizes(Memory memory, long[] in, int count, int bytes) {
        memory.writeI32((int) in[0], count);
        memory.writeI32((int) in[1], bytes);
        return SUCCESS;
    }

    private int time(Memory memory, long... in) {
        if (++questions > PATIENT) {
            monotonic += QUESTION_NANOS;
        }
        memory.writeLong((int) in[2], in[0] == WALL_CLOCK ? monotonic + wallAhead : monotonic);
        return SUCCESS;
    }

    /** SplitMix64. */
    private int random(Memory memory, long... in) {
        byte[] drawn = new byte[(int) in[1]];
        for (int i = 0; i < drawn.length; i++) {
            random += 0x9E3779B97F4A7C15L;
            long mixed = (random ^ (random >>> 30)) * 0xBF58476D1CE4E5B9L;
            mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
            drawn[i] = (byte) (mixed >>> 31);
        }
        memory.write((int) in[0], drawn);
        return SUCCESS;
    }

    private int read(Memory memory, long... in) {
        if (in[0] != INPUT) {
            return BAD_FILE;
        }
        while (inputFrom == inputTo) {
            if (!inputBlocks) {
                return AGAIN;
            }
            pause.run();
        }
        int before = inputFrom;
        for (int i = 0; i < in[2]; i++) {
            int part = (int) in[1] + i * 8;
            int length = Math.min(memory.readInt(part + 4), inputTo - inputFrom);
            memory.write(memory.readInt(part), input, inputFrom, length);
            inputFrom += length;
        }
        memory.writeI32((int) in[3], inputFrom - before);
        return SUCCESS;
    }

    private int write(Memory memory, long... in) {
        if (in[0] == INPUT || in[0] > ERRORS) {
            return BAD_FILE;
        }
        ByteArrayOutputStream to = in[0] == ERRORS ? errors : output;
        int written = 0;
        for (int i = 0; i < in[2]; i++) {
            int part = (int) in[1] + i * 8;
            byte[] bytes = memory.readBytes(memory.readInt(part), memory.readInt(part + 4));
            to.write(bytes, 0, bytes.length);
            written += bytes.length;
        }
        if (output.size() > OUTPUT_AT_MOST) {
            throw new MisbehavedProgramException("the program floods: it wrote more than "
                    + (OUTPUT_AT_MOST >> 20) + " MB without a pause");
        }
        if (in[0] == ERRORS) {
            errorsUnread = Math.min(errors.size(), errorsUnread + written);
        }
        if (errors.size() > 2 * ERRORS_KEPT) {
            byte[] all = errors.toByteArray();
            errors.reset();
            errors.write(all, all.length - ERRORS_KEPT, ERRORS_KEPT);
        }
        memory.writeI32((int) in[3], written);
        return SUCCESS;
    }

    /** As a terminal, so that a program writes each line at once. */
    private int status(Memory memory, long... in) {
        if (in[0] > ERRORS) {
            return BAD_FILE;
        }
        int to = (int) in[1];
        memory.writeLong(to, CHARACTER_DEVICE);
        memory.writeShort(to + 2, (short) (in[0] != INPUT || inputBlocks ? 0 : NON_BLOCKING));
        memory.writeLong(to + 8, READ_WRITE_AND_POLL);
        memory.writeLong(to + 16, 0);
        return SUCCESS;
    }

    private int setFlags(Memory memory, long... in) {
        if (in[0] == INPUT) {
            inputBlocks = (in[1] & NON_BLOCKING) == 0;
        }
        return SUCCESS;
    }

    private static int fileStatus(Memory memory, long... in) {
        if (in[0] > ERRORS) {
            return BAD_FILE;
        }
        byte[] status = new byte[64];
        status[16] = CHARACTER_DEVICE;
        memory.write((int) in[1], status);
        return SUCCESS;
    }

    // Waits: https://github.com/WebAssembly/WASI/blob/wasi-0.1/preview1/docs.md#poll_oneoff

    private static final int SUBSCRIPTION_BYTES = 48;
    private static final int EVENT_BYTES = 32;
    private static final int ON_CLOCK = 0;
    private static final int ON_READ = 1;

    private int poll(Memory memory, long... in) {
        int from = (int) in[0];
        int count = (int) in[2];
        if (count == 0) {
            return INVALID;
        }
        long[] ends = new long[count];
        Arrays.fill(ends, Long.MAX_VALUE);
        for (int i = 0; i < count; i++) {
            int one = from + i * SUBSCRIPTION_BYTES;
            if (memory.read(one + 8) == ON_CLOCK) {
                ends[i] = end(memory, one);
            }
        }
        if (inputFrom == inputTo && earliest(ends) <= monotonic && ++looks % LOOKS == 0) {
            wakesAt = monotonic + LOOK_NANOS;
            pause.run();
        }
        int ready = events(memory, from, (int) in[1], ends);
        while (ready == 0) {
            wakesAt = earliest(ends);
            pause.run();
            ready = events(memory, from, (int) in[1], ends);
        }
        wakesAt = Long.MAX_VALUE;
        memory.writeI32((int) in[3], ready);
        return SUCCESS;
    }

    private static long earliest(long... ends) {
        return Arrays.stream(ends).min().orElse(Long.MAX_VALUE);
    }

    /** When a wait for a clock ends, by the monotonic one. */
    private long end(Memory memory, int subscription) {
        long time = memory.readLong(subscription + 24);
        if ((memory.readShort(subscription + 40) & 1) == 0) {
            return time < 0 || time > Long.MAX_VALUE - monotonic
                    ? Long.MAX_VALUE
                    : monotonic + time;
        }
        return memory.readInt(subscription + 16) == WALL_CLOCK ? time - wallAhead : time;
    }

    /** Writes what has happened of that for which the program waits. */
    private int events(Memory memory, int from, int to, long... ends) {
        int ready = 0;
        for (int i = 0; i < ends.length; i++) {
            int one = from + i * SUBSCRIPTION_BYTES;
            byte kind = memory.read(one + 8);
            boolean happened = kind == ON_CLOCK
                    ? ends[i] <= monotonic
                    : kind != ON_READ || inputFrom < inputTo;
            if (happened) {
                int event = to + ready++ * EVENT_BYTES;
                memory.writeLong(event, memory.readLong(one));
                memory.writeLong(event + 8, (long) kind << 16);
                memory.writeLong(event + 16, kind == ON_READ ? inputTo - inputFrom : 0);
                memory.writeLong(event + 24, 0);
            }
        }
        return ready;
    }
}

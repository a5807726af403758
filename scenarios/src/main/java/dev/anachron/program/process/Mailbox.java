package dev.anachron.program.process;

import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The part of the clock's file in which Go's runtime reports that it is idle, and leaves its latest output
 * ({@code clock.go.txt} defines the layout). This saves most system calls of a message.
 * A forked node reports only some of its waits here, and other programs nothing.
 */
final class Mailbox {
    private static final int IN_USE = 0;
    private static final int IDLE_AFTER = 8;
    private static final int SENT = 16;
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int OUTPUT = 24;
    private static final int ERRORS = OUTPUT + Long.BYTES + BUFFER_BYTES;
    static final int SIZE = ERRORS + Long.BYTES + BUFFER_BYTES;

    /** After this long, a look at the threads costs little compared with the wait. */
    private static final long EXPECTED_NANOS = 2_000_000;

    /** The value at {@link #IN_USE} from a forked node, for whose report the wait is shorter. */
    private static final long SOMETIMES = 2;

    private static final long HOPED_NANOS = 300_000;

    private final ByteBuffer memory;
    private long sentBytes;

    Mailbox(ByteBuffer memory) {
        this.memory = memory.order(ByteOrder.nativeOrder());
    }

    /** Counts bytes before they are written to the program's standard input or its bell. */
    void sent(int bytes) {
        sentBytes += bytes;
        memory.putLong(SENT, sentBytes);
    }

    /** Whether the program has dealt with all that was sent. It may also wait without reporting it. */
    boolean isIdle() {
        boolean idle = sentBytes > 0 && memory.getLong(IDLE_AFTER) == sentBytes;
        VarHandle.acquireFence();
        return idle;
    }

    /** Waits a moment for {@link #isIdle}. A sleep would take longer than most messages. */
    boolean becomesIdle() {
        long since = System.nanoTime();
        long use = memory.getLong(IN_USE);
        while (!isIdle()) {
            if (use == SOMETIMES && System.nanoTime() - since > HOPED_NANOS) {
                memory.putLong(IN_USE, 0);
                return false;
            } else if (use == 0 || System.nanoTime() - since > EXPECTED_NANOS) {
                return false;
            }
            Threads.letProgramRun();
        }
        return true;
    }

    boolean hasOutput() {
        return memory.getLong(OUTPUT) > 0;
    }

    /** Moves the output that follows what is in the pipe. The program must not be running. */
    void moveOutput(LineBuffer to) {
        move(OUTPUT, to);
    }

    /** Moves the standard error that follows what is in its file. */
    void moveErrors(LineBuffer to) {
        move(ERRORS, to);
    }

    private void move(int buffer, LineBuffer to) {
        long length = memory.getLong(buffer);
        if (length > 0 && length <= BUFFER_BYTES) {
            to.add(memory, buffer + Long.BYTES, (int) length);
            memory.putLong(buffer, 0);
        }
    }
}

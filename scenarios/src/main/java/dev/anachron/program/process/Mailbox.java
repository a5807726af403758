package dev.anachron.program.process;

import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Shared memory in which a program reports that it is idle and leaves its latest output, which
 * saves most system calls per message. Go's patched runtime always reports, a forked Python
 * sometimes, and other programs never. {@code clock.go.txt} defines the layout.
 */
final class Mailbox {
    private static final int MODE_OFFSET = 0;
    private static final int HANDLED_OFFSET = 8;
    private static final int SENT_OFFSET = 16;
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int OUTPUT_OFFSET = 24;
    private static final int ERRORS_OFFSET = OUTPUT_OFFSET + Long.BYTES + BUFFER_BYTES;
    static final int SIZE = ERRORS_OFFSET + Long.BYTES + BUFFER_BYTES;

    /**
     * The longest busy wait for a report. After this long, checking the threads in {@code /proc}
     * costs comparatively little.
     */
    private static final long SPIN_NANOS = 2_000_000;

    /**
     * The value at {@link #MODE_OFFSET} of a program that reports only some waits; 0 means that it
     * reports none.
     */
    private static final long SOMETIMES = 2;

    private static final long SHORT_SPIN_NANOS = 300_000;

    private final ByteBuffer memory;
    private long sentBytes;

    Mailbox(ByteBuffer memory) {
        this.memory = memory.order(ByteOrder.nativeOrder());
    }

    /**
     * Counts bytes before they are written to the program's standard input or to the pipe that
     * wakes it.
     */
    void sent(int bytes) {
        sentBytes += bytes;
        memory.putLong(SENT_OFFSET, sentBytes);
    }

    /**
     * Whether the program has dealt with all that was sent. It may also wait without reporting it.
     */
    boolean isIdle() {
        boolean idle = sentBytes > 0 && memory.getLong(HANDLED_OFFSET) == sentBytes;
        VarHandle.acquireFence();
        return idle;
    }

    /** Waits a moment for {@link #isIdle}. A sleep would take longer than most messages. */
    boolean becomesIdle() {
        long since = System.nanoTime();
        long mode = memory.getLong(MODE_OFFSET);
        while (!isIdle()) {
            if (mode == SOMETIMES && System.nanoTime() - since > SHORT_SPIN_NANOS) {
                memory.putLong(MODE_OFFSET, 0);
                return false;
            } else if (mode == 0 || System.nanoTime() - since > SPIN_NANOS) {
                return false;
            }
            Threads.letProgramRun();
        }
        return true;
    }

    boolean hasOutput() {
        return memory.getLong(OUTPUT_OFFSET) > 0;
    }

    /** Moves the output that follows what is in the pipe. The program must not be running. */
    void moveOutput(LineBuffer to) {
        move(OUTPUT_OFFSET, to);
    }

    /** Moves the standard error that follows what is in its file. */
    void moveErrors(LineBuffer to) {
        move(ERRORS_OFFSET, to);
    }

    private void move(int buffer, LineBuffer to) {
        long length = memory.getLong(buffer);
        if (length > 0 && length <= BUFFER_BYTES) {
            to.add(memory, buffer + Long.BYTES, (int) length);
            memory.putLong(buffer, 0);
        }
    }
}

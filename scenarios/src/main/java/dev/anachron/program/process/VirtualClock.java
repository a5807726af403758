package dev.anachron.program.process;

import dev.anachron.guest.Guest;
import dev.anachron.text.Resources;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Gives one process virtual time through a page of shared memory, which a preloaded C library reads
 * ({@code clock.c} defines the layout). Each waiting thread has a slot there, with the end of its
 * wait and the number of its bell: the pipe that wakes it.
 */
public final class VirtualClock {
    /** The advice for a machine that cannot give a program virtual time. */
    public static final String REMEDY =
            "let the program work in steps, as the Raft lab's starters do (see 'Programs as nodes' in the manual), or use Linux with cc, as in WSL or a container";

    private static final int SEED_OFFSET = 16;
    private static final int STEP_OFFSET = 32;
    private static final int FIRST_SLOT = 40;
    private static final int SLOT_BYTES = 16;
    private static final int SLOT_COUNT_OFFSET = 24;
    private static final int BELL_IN_SLOT = 12;
    private static final int MAILBOX_OFFSET = 8192;
    private static final int SIZE = MAILBOX_OFFSET + Mailbox.SIZE;

    private static final long COMPILE_SECONDS = 60;

    private final Path file;
    private final MappedByteBuffer page;
    private final Mailbox mailbox;
    private final Map<Integer, FileChannel> bells = new TreeMap<>();

    public VirtualClock(Path file, long seed) throws IOException {
        this.file = file;
        try (FileChannel fresh = open(file, StandardOpenOption.CREATE_NEW)) {
            fresh.write(ByteBuffer.allocate(1), SIZE - 1);
            this.page = fresh.map(FileChannel.MapMode.READ_WRITE, 0, SIZE);
        }
        page.order(ByteOrder.nativeOrder());
        page.putLong(SEED_OFFSET, seed);
        this.mailbox = new Mailbox(page.slice(MAILBOX_OFFSET, Mailbox.SIZE));
    }

    /**
     * Opens a file to read and write. The program can write to the folder, so no link is followed.
     */
    private static FileChannel open(Path file, StandardOpenOption creation) throws IOException {
        return FileChannel.open(
                file,
                creation,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                LinkOption.NOFOLLOW_LINKS);
    }

    Mailbox mailbox() {
        return mailbox;
    }

    /** Compiles the library into this folder; null if this machine cannot compile or use it. */
    public static @Nullable Path library(Path folder) {
        if (!System.getProperty("os.name", "").equals("Linux")) {
            return null;
        }
        Path source = folder.resolve("clock.c");
        Path library = folder.resolve("clock.so");
        try {
            Files.writeString(source, Resources.text(VirtualClock.class, "clock.c"));
            Process compiler = new ProcessBuilder(
                            "cc",
                            "-O2",
                            "-shared",
                            "-fPIC",
                            "-o",
                            library.toString(),
                            source.toString(),
                            "-ldl",
                            "-lpthread")
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("clock.log").toFile())
                    .start();
            boolean compiled = compiler.waitFor(COMPILE_SECONDS, TimeUnit.SECONDS)
                    && compiler.exitValue() == 0;
            compiler.destroyForcibly();
            return compiled && loads(library) ? library : null;
        } catch (IOException e) {
            return null; // there is no C compiler
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    /**
     * Adds the environment variables that the program needs.
     *
     * @param library null for a program that reads the page by itself
     */
    public void putInto(Map<String, String> environment, @Nullable Path library) {
        if (library != null) {
            preload(environment, library);
        }
        environment.put("ANACHRON_CLOCK", file.toString());
    }

    public static void preload(Map<String, String> environment, Path library) {
        environment.merge("LD_PRELOAD", library.toString(), (others, ours) -> ours + " " + others);
    }

    /** Sets both clocks of the node before the program receives a message. */
    public void set(long monotonicNanos, long wallNanos) {
        page.putLong(STEP_OFFSET, page.getLong(STEP_OFFSET) + 1);
        page.putLong(0, Guest.UP_NANOS + monotonicNanos);
        page.putLong(Long.BYTES, Guest.EPOCH_NANOS + wallNanos);
    }

    /**
     * The earliest end of a thread's wait, by the monotonic clock; {@link Long#MAX_VALUE} for none.
     */
    long nextNanos() {
        long next = Long.MAX_VALUE;
        for (int slot = 0; slot < slots(); slot++) {
            long until = waitEnd(slot);
            if (until != 0) {
                next = Math.min(next, until);
            }
        }
        return next == Long.MAX_VALUE ? next : next - Guest.UP_NANOS;
    }

    /** Wakes all threads whose waits have ended. */
    void ring() throws IOException {
        long now = page.getLong(0);
        for (int slot = 0; slot < slots(); slot++) {
            long until = waitEnd(slot);
            if (until != 0 && until <= now) {
                mailbox.sent(1);
                bell(page.getInt(FIRST_SLOT + slot * SLOT_BYTES + BELL_IN_SLOT))
                        .write(ByteBuffer.wrap(new byte[] {1}));
            }
        }
    }

    private int slots() {
        return (int) page.getLong(SLOT_COUNT_OFFSET);
    }

    private long waitEnd(int slot) {
        return page.getLong(FIRST_SLOT + slot * SLOT_BYTES);
    }

    private FileChannel bell(int number) throws IOException {
        FileChannel bell = bells.get(number);
        if (bell == null) {
            // Opened for reading, too, since opening a pipe only for writing would wait for a
            // reader.
            bell = open(Path.of(file + "." + number), StandardOpenOption.CREATE);
            bells.put(number, bell);
        }
        return bell;
    }

    void close() throws IOException {
        for (FileChannel bell : bells.values()) {
            bell.close();
        }
    }

    /**
     * Whether a program can load the library. The loader complains about a folder that is mounted
     * noexec, and about another C library than glibc.
     */
    private static boolean loads(Path library) throws IOException {
        ProcessBuilder trial = new ProcessBuilder("/bin/sh", "-c", ":").redirectErrorStream(true);
        preload(trial.environment(), library);
        return !new String(trial.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .contains(library.toString());
    }
}

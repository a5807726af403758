package dev.anachron.program.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds out from Linux's {@code /proc} whether all threads of a program and its child processes
 * sleep. If they do and no input is left, the program has finished its step, and the simulation can
 * go on.
 */
public final class Threads implements AutoCloseable {
    private static final Path PROC = Path.of("/proc");

    /**
     * The last field of this file is the number of the process or thread that was started last on
     * this machine.
     */
    private final FileChannel loadAverage = FileChannel.open(PROC.resolve("loadavg"));

    /**
     * The machine's newest pid at the last complete scan. While it is unchanged, no new thread can
     * exist.
     */
    private String lastPidAtScan = "";

    private final List<Watched> watched = new ArrayList<>();
    private final long program;
    private volatile List<Long> processes = List.of();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(2048);
    private final byte[] bytes = new byte[2048];

    /** A thread with its files in {@code /proc}. */
    private static final class Watched {
        final Path folder;
        final FileChannel stat;
        final FileChannel schedule;
        /** Null if the system does not show it. */
        final @Nullable FileChannel call;

        String before = "";

        Watched(Path folder) throws IOException {
            this.folder = folder;
            this.stat = FileChannel.open(folder.resolve("stat"));
            try {
                this.schedule = FileChannel.open(folder.resolve("schedstat"));
            } catch (IOException e) {
                stat.close();
                throw e;
            }
            this.call = opened(folder.resolve("syscall"));
        }

        boolean isOf(long process) {
            return folder.startsWith(PROC.resolve(Long.toString(process)));
        }

        /**
         * Without CAP_SYS_PTRACE, root can open the file of another user's thread, but not read it.
         */
        private static @Nullable FileChannel opened(Path file) {
            try {
                Files.readAllBytes(file);
                return FileChannel.open(file);
            } catch (IOException e) {
                return null;
            }
        }

        void close() {
            try {
                stat.close();
                schedule.close();
                if (call != null) {
                    call.close();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Yields the processor, since the program may need this core. */
    @SuppressWarnings("ThreadPriorityCheck") // only speed depends on it
    static void letProgramRun() {
        Thread.yield();
    }

    public static boolean canBeSeen() {
        return Files.isReadable(PROC.resolve("self/task"))
                && Files.isReadable(PROC.resolve("self/schedstat"));
    }

    public Threads(long program) throws IOException {
        this.program = program;
        find();
    }

    /** Watches new threads and processes, and forgets those that have ended. */
    void find() {
        forget();
        for (Path thread : living()) {
            try {
                watched.add(new Watched(thread));
            } catch (IOException e) {
                // The thread has just ended.
            }
        }
    }

    /**
     * The threads of the program and of its child processes. One that is just being started can be
     * missing.
     */
    private List<Path> living() {
        List<Long> living = new ArrayList<>(List.of(program));
        List<Path> threads = living(living);
        processes = List.copyOf(living);
        return threads;
    }

    /** The threads of these processes and of their child processes, which it adds to the list. */
    static List<Path> living(List<Long> living) {
        List<Path> threads = new ArrayList<>();
        for (int i = 0; i < living.size(); i++) {
            Path tasks = PROC.resolve(living.get(i) + "/task");
            try (DirectoryStream<Path> found = Files.newDirectoryStream(tasks)) {
                for (Path thread : found) {
                    threads.add(thread);
                    addChildren(thread, living);
                }
            } catch (IOException | DirectoryIteratorException e) {
                // The process has just ended.
            }
        }
        return threads;
    }

    private static void addChildren(Path thread, List<Long> living) {
        Path children = thread.resolve("children");
        if (!Files.isReadable(children)) {
            return;
        }
        try {
            for (String child : Files.readString(children).trim().split(" ", -1)) {
                if (!child.isEmpty() && !living.contains(Long.valueOf(child))) {
                    living.add(Long.valueOf(child));
                }
            }
        } catch (IOException e) {
            // The thread has just ended.
        }
    }

    /** The process of the program, followed by its child processes. */
    List<Long> processes() {
        return processes;
    }

    /**
     * Whether there was a moment during this call at which all threads slept. One look is not
     * enough for several threads, since a thread may wake another one that was checked before. So
     * no thread may have run between two looks. Between these looks no thread can start another one
     * either, so that all threads are found then.
     */
    boolean areAsleep() {
        try {
            for (Watched thread : watched) {
                if (!isAsleep(thread)) {
                    return false;
                }
            }
            String lastStarted = lastStarted();
            boolean complete = lastStarted.equals(lastPidAtScan);
            if (complete && watched.size() == 1) {
                return true;
            }
            if (!complete) {
                find();
            }
            for (Watched thread : watched) {
                thread.before = read(thread.schedule);
            }
            if (!complete
                    && !living().equals(watched.stream()
                            .map(thread -> thread.folder)
                            .toList())) {
                return false;
            }
            for (Watched thread : watched) {
                if (!isAsleep(thread) || !thread.before.equals(read(thread.schedule))) {
                    return false;
                }
            }
            if (watched.isEmpty() || !lastStarted().equals(lastStarted)) {
                return false; // the program has ended, or a process was started
            }
            lastPidAtScan = lastStarted;
            return true;
        } catch (IOException e) {
            find(); // the files of an ended thread cannot be read
            lastPidAtScan = "";
            return false;
        }
    }

    private String lastStarted() throws IOException {
        String line = read(loadAverage);
        return line.substring(line.lastIndexOf(' '));
    }

    /**
     * Whether a thread sleeps. Its state can be S while it still runs, even for long on a busy
     * machine, so its current system call is checked, too.
     */
    private boolean isAsleep(Watched thread) throws IOException {
        String state = state(thread);
        return state.equals("S")
                ? thread.call == null || !read(thread.call).startsWith("running")
                : state.equals("Z") && !thread.isOf(program); // a child that has ended
    }

    /** The state in {@code stat}, such as S for sleeping. The name before it may contain spaces. */
    private String state(Watched thread) throws IOException {
        String line = read(thread.stat);
        return line.substring(line.lastIndexOf(')') + 2).split(" ", 2)[0];
    }

    private String read(FileChannel file) throws IOException {
        buffer.clear();
        int length = file.read(buffer, 0);
        if (length <= 0) {
            throw new IOException("the thread has ended");
        }
        buffer.flip().get(bytes, 0, length);
        return new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
    }

    /** Whether no process has a standard output any more. */
    boolean haveClosedOutput() {
        return processes.stream()
                .map(process -> PROC.resolve(process + "/fd"))
                .allMatch(files -> Files.isReadable(files)
                        && Files.notExists(files.resolve("1"), LinkOption.NOFOLLOW_LINKS));
    }

    /** Whether a thread waits for a time of the real clock. */
    boolean keepTime() {
        for (Watched thread : watched) {
            try {
                if (TimedWait.is(Files.readString(thread.folder.resolve("syscall")))) {
                    return true;
                }
            } catch (IOException e) {
                return false; // it has ended, or the machine does not show it
            }
        }
        return false;
    }

    @Override
    public void close() throws IOException {
        loadAverage.close();
        forget();
    }

    private void forget() {
        watched.forEach(Watched::close);
        watched.clear();
    }
}

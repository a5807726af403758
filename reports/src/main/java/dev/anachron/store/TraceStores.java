package dev.anachron.store;

import dev.anachron.trace.Events;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceStore;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores the events of a command's runs: in memory up to a limit, and beyond it in one file for
 * each run. The files are deleted when this object is closed.
 */
public final class TraceStores implements AutoCloseable {
    /** This many events take tens of megabytes, so there may be such stores on every processor. */
    public static final int IN_MEMORY = 250_000;

    private static final int EXTENSION = 20_000;

    /** The usual size of an event, with its share of the history. */
    private static final int EVENT_BYTES = 125;

    /** What the page of a long run needs, whatever the length. */
    private static final long PAGE_BYTES = 256L << 20;

    private final Path folder;
    private final List<TraceFile> files = new ArrayList<>();
    /** The number of further events that may stay in memory, for all runs together. */
    private int room;

    /** How often {@link #room} may still grow by {@link #EXTENSION}. */
    private long extensions;

    private int extendedBy;

    /**
     * Prepares the stores for the runs of a command.
     *
     * @param folder the folder for files
     * @param inMemory the number of events that may stay in memory, for all runs together
     */
    public TraceStores(Path folder, int inMemory) {
        this.folder = folder;
        this.room = inMemory;
    }

    /**
     * Stores whose files are in the system's folder for temporary files. The limit allows such
     * stores on every processor, and reserves nothing for a page.
     */
    public static TraceStores temporary() {
        return new TraceStores(Path.of(System.getProperty("java.io.tmpdir")), (int) Math.min(
                Integer.MAX_VALUE,
                Math.max(IN_MEMORY, 2L * room(Runtime.getRuntime().availableProcessors()))));
    }

    /**
     * The number of events for which Java has room: one for each two kilobytes, of which most
     * events need a tenth.
     *
     * @param stores how many of these stores there may be at a time
     */
    public static int room(int stores) {
        long events = Runtime.getRuntime().maxMemory() / 2_000 / stores;
        return (int) Math.min(Integer.MAX_VALUE, events);
    }

    /**
     * Stores for a command that has no others. They exceed {@link #room(int)} while the heap shows
     * that events are small.
     */
    public static TraceStores exclusive(Path folder) {
        TraceStores stores = new TraceStores(folder, room(1));
        stores.extensions = (bytesForEvents() / EVENT_BYTES - stores.room) / EXTENSION;
        return stores;
    }

    /** The rest of the heap is for checkers and the page. */
    private static long bytesForEvents() {
        return (Runtime.getRuntime().maxMemory() - PAGE_BYTES) / 5 * 2;
    }

    private boolean hasRoom() {
        if (room == 0 && extensions > 0 && retainedBytes() < bytesForEvents()) {
            extensions--;
            room = EXTENSION;
            extendedBy += EXTENSION;
        }
        return room > 0;
    }

    /** The checkers of a run that is too long for memory need the heap themselves. */
    private void withdrawExtensions() {
        room = Math.max(0, room - extendedBy);
        extendedBy = 0;
        extensions = 0;
    }

    /**
     * The heap in use without the young generation, which is mostly garbage. Only its pools support
     * no usage threshold.
     */
    private static long retainedBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool ->
                        pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
                .mapToLong(pool -> pool.getUsage().getUsed())
                .sum();
    }

    /** A store for one run. */
    public TraceStore store() {
        return new Spilling();
    }

    @Override
    public void close() throws IOException {
        for (TraceFile file : files) {
            file.close();
        }
    }

    private final class Spilling implements TraceStore {
        private TraceStore memory = TraceStore.inMemory();
        private int kept;

        /** The number of events that {@link PartlyInMemory} would keep. */
        private long worthKeeping;

        private @Nullable TraceFile file;

        @Override
        public void take(TraceEvent event) {
            if (file != null) {
                write(event, file);
            } else if (hasRoom()) {
                keep(event);
            } else {
                write(event, spill());
            }
        }

        private void write(TraceEvent event, TraceFile to) {
            worthKeeping += PartlyInMemory.keeps(event) ? 1 : 0;
            to.take(event);
        }

        private TraceFile spill() {
            TraceFile fresh = TraceFile.in(folder);
            files.add(fresh);
            file = fresh;
            Events earlier = memory.events();
            release();
            withdrawExtensions();
            earlier.forEach(event -> write(event, fresh));
            return fresh;
        }

        private void keep(TraceEvent event) {
            room--;
            kept++;
            memory.take(event);
        }

        private void release() {
            memory = TraceStore.inMemory();
            room += kept;
            kept = 0;
        }

        @Override
        public Events events() {
            if (file == null) {
                return memory.events();
            }
            file.flush();
            if (kept < worthKeeping) {
                release();
                if (worthKeeping > room) {
                    return file;
                }
                // The events are read back, since an original does not equal its copy in the file.
                file.stream().filter(PartlyInMemory::keeps).forEach(this::keep);
            }
            return new PartlyInMemory(file, memory.events());
        }
    }
}

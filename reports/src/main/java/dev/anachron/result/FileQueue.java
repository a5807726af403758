package dev.anachron.result;

import java.util.Comparator;
import java.util.Map;
import java.util.Queue;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes and writes files on all processors. */
final class FileQueue {
    private final Queue<Map.Entry<String, Content>> pending;
    private final FreshFolder folder;

    FileQueue(SortedMap<String, Content> files, FreshFolder folder) {
        this.pending = files.entrySet().stream()
                .sorted(Comparator.comparingInt(file -> rank(file.getKey())))
                .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
        this.folder = folder;
    }

    /**
     * The place of a file in the queue. The longest files come first, so that the processors end
     * together.
     */
    private static int rank(String path) {
        return switch (path) {
            case ResultFiles.PAGE, ResultFiles.PAGE_DATA, ResultFiles.TRACE -> 0;
            default -> path.split("/", -1).length;
        };
    }

    void write() {
        IntStream.range(0, Runtime.getRuntime().availableProcessors())
                .parallel()
                .forEach(_ -> drain());
    }

    /** Writes on this processor, until no file is left to begin. */
    void drain() {
        try {
            for (var file = pending.poll(); file != null; file = pending.poll()) {
                folder.put(file.getKey(), file.getValue());
            }
        } finally {
            pending.clear(); // after a failure the others stop, too
        }
    }
}

package dev.anachron.result;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A result folder whose first files are written while the others are still being made. Unless it is
 * finished, nothing of it stays.
 */
public final class ResultDraft implements AutoCloseable {
    private final Path folder;
    private final String kind;
    private final WrittenFiles.Names ours;
    private final FreshFolder fresh;
    private final List<Started> started = new ArrayList<>();

    /**
     * Why the folder could not be created; null if it was. The failure is reported at the end, so
     * that the verdicts come first.
     */
    private @Nullable IOException failure;

    private record Started(FileQueue queue, ForkJoinTask<?> task) {}

    ResultDraft(Path folder, String kind, WrittenFiles.Names ours) throws CannotWriteException {
        this.folder = folder;
        this.kind = kind;
        this.ours = ours;
        this.fresh = new FreshFolder(ResultFolder.resolved(folder));
        try {
            fresh.begin();
        } catch (IOException e) {
            failure = e;
        }
    }

    public Path folder() {
        return folder;
    }

    /** Lets other processors write these files. A failure shows at the end. */
    public void start(SortedMap<String, Content> files) {
        FileQueue queue = new FileQueue(files, fresh);
        started.add(new Started(queue, ForkJoinTask.adapt(queue::write).fork()));
    }

    /** Makes and writes the last files, waits for the others, and replaces the folder. */
    public void finish(Supplier<SortedMap<String, Content>> last) throws CannotWriteException {
        FolderRule.check(folder, kind, ours);
        if (failure != null) {
            throw new CannotWriteException(folder, failure);
        }
        try {
            new FileQueue(last.get(), fresh).write();
            started.forEach(started -> started.queue.drain());
            started.forEach(started -> started.task.join());
            // Another run may have written the folder in the meantime.
            fresh.swap(FolderRule.of(folder, kind, ours));
        } catch (IOException e) {
            throw new CannotWriteException(folder, e);
        } catch (UncheckedIOException e) {
            throw new CannotWriteException(folder, Objects.requireNonNull(e.getCause()));
        }
    }

    @Override
    public void close() {
        fresh.close();
    }
}

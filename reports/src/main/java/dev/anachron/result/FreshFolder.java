package dev.anachron.result;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;

/**
 * A new folder that is filled beside the old one and then replaces it, so that no result is ever
 * half written. If it does not get that far, it is deleted when this object is closed or the
 * program is interrupted.
 *
 * <p>A mount point cannot be renamed, and neither can a folder in a write-protected one. Then the
 * new folder is filled inside the old one, and their contents are exchanged.
 */
final class FreshFolder implements AutoCloseable {
    private final Path target;
    /**
     * The path from which the names of hidden work folders inside the target are derived, for a
     * target that cannot be renamed.
     */
    private final Path stagingBase;

    private volatile Path fresh;
    private final ShutdownHook cleaner;
    /**
     * All writers have the read lock. The clean-up after an interruption takes the write lock, and
     * no writer continues after it.
     */
    private final ReadWriteLock writing = new ReentrantReadWriteLock();

    private final Queue<String> paths = new ConcurrentLinkedQueue<>();

    private volatile boolean ended;

    /**
     * Prepares a folder beside the target.
     *
     * @param target an absolute path, which may not exist yet
     */
    FreshFolder(Path target) {
        this.target = target;
        this.fresh = Leftovers.fresh(target);
        this.stagingBase = target.resolve(WrittenFiles.STAGED);
        this.cleaner = ShutdownHook.add(this::end);
    }

    /**
     * The names of the files in a folder, in alphabetical order; none if there is no such folder.
     */
    static List<String> names(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(folder)) {
            return children.map(child -> String.valueOf(child.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    /**
     * Cleans up when Java ends, or when a file could not be written. All other writes fail then.
     */
    void end() {
        ended = true;
        writing.writeLock().lock();
        try {
            Leftovers.removeOwn(stagingBase);
            Leftovers.removeOwn(target);
        } finally {
            writing.writeLock().unlock();
        }
    }

    /** A step that writes to the folder. */
    @FunctionalInterface
    private interface Work {
        void run() throws IOException;
    }

    private void unlessEnded(Work work) throws IOException {
        writing.readLock().lock();
        try {
            checkNotEnded();
            work.run();
        } finally {
            writing.readLock().unlock();
        }
    }

    private void checkNotEnded() throws InterruptedIOException {
        if (ended) {
            throw new InterruptedIOException("interrupted");
        }
    }

    /** Creates the empty folder. */
    void begin() throws IOException {
        unlessEnded(() -> {
            Leftovers.removeBeside(target);
            Leftovers.removeOwn(target); // a killed process may have had the same id
            Leftovers.removeBeside(stagingBase);
            Leftovers.removeOwn(stagingBase);
            fresh = Files.exists(target) ? besideIfPossible() : Files.createDirectories(fresh);
        });
    }

    /**
     * Creates the new folder beside the target, or inside it if the target is a mount point. Only a
     * rename recognises every mount point, since one may be on the same disk as its parent.
     */
    private Path besideIfPossible() throws IOException {
        Path inTarget = Files.createDirectory(Leftovers.fresh(stagingBase));
        try {
            return Files.move(inTarget, fresh, StandardCopyOption.ATOMIC_MOVE);
        } catch (FileSystemException cannotLeave) {
            return inTarget;
        }
    }

    void addAll(Map<String, Content> files) throws IOException {
        for (var file : files.entrySet()) {
            add(file.getKey(), file.getValue());
        }
    }

    void add(String path, Content content) throws IOException {
        // Drawn outside the lock, so that Ctrl+C need not wait for a picture.
        Content ready = content.ready();
        unlessEnded(() -> write(path, ready));
    }

    /** As {@link #add}, with an unchecked exception, for tasks of other threads. */
    void put(String path, Content content) {
        try {
            add(path, content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(String path, Content content) throws IOException {
        Path file = fresh.resolve(path);
        Path parent = file.getParent();
        if (parent != null) {
            Files.createDirectories(parent);
        }
        try (OutputStream out = new Stoppable(Files.newOutputStream(file))) {
            content.writeTo(out);
        }
        paths.add(path);
    }

    /** A file whose writer stops soon after the end, even if the file is long. */
    private final class Stoppable extends FilterOutputStream {
        Stoppable(OutputStream file) {
            super(file);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            checkNotEnded();
            out.write(bytes, from, length);
        }
    }

    Path file(String path) {
        return fresh.resolve(path);
    }

    /**
     * Replaces the old folder, and takes over the user's files. The folder of another experiment is
     * {@linkplain EarlierResults moved aside} instead, and the user's files stay in it.
     */
    void swap(FolderRule rule) throws IOException {
        unlessEnded(() -> {
            rule.list(fresh, List.copyOf(paths));
            if (EarlierResults.isOfAnotherOrigin(rule, fresh)) {
                Path aside = EarlierResults.placeBeside(target);
                replace(aside);
                // The unfinished runs belong to the new sweep.
                delete(aside.resolve(SweepFolder.UNFINISHED));
                EarlierResults.keepOnce(rule, aside);
            } else {
                rule.keepOthersIn(fresh);
                rule.keepEditableIn(fresh);
                replace();
            }
            EarlierResults.takeBackRepeated(rule);
        });
    }

    /** As {@link #swap}, for a folder that gets no list of its files. */
    void swapUnlisted(FolderRule rule) throws IOException {
        unlessEnded(() -> {
            rule.keepOthersIn(fresh);
            replace();
        });
    }

    private void replace() throws IOException {
        if (fresh.startsWith(target)) {
            replace(Leftovers.retired(stagingBase));
            delete(Leftovers.retired(stagingBase));
        } else {
            replace(Leftovers.retired(target));
        }
    }

    /** @param retired the place for the old content */
    private void replace(Path retired) throws IOException {
        if (fresh.startsWith(target)) {
            moveContent(target, Files.createDirectory(retired));
            moveContent(fresh, target);
            return;
        }
        if (!Files.exists(target)) {
            Files.move(fresh, target);
            return;
        }
        Files.move(target, retired);
        try {
            Files.move(fresh, target);
        } catch (IOException e) {
            Files.move(retired, target);
            throw e;
        }
    }

    private static void moveContent(Path from, Path to) throws IOException {
        for (String name : names(from)) {
            if (!StoredFolders.staysInMountPoint(from.resolve(name))) {
                Files.move(from.resolve(name), to.resolve(name));
            }
        }
    }

    @Override
    public void close() {
        end();
        cleaner.remove();
    }

    /** Deletes a folder with its content. */
    static void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}

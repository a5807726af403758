package dev.anachron.result;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes the files of a result to the disk: all of them or none. They are written into a folder
 * beside the target, which then replaces it. A new run may only replace an older result of the same
 * scenario; folders with other files stay as they are.
 */
public final class ResultFolder {
    private static final String KIND = "a result";

    private ResultFolder() {}

    /** Begins to replace the folder, if it is empty or a result of this scenario. */
    public static ResultDraft draft(Path folder, String scenario) throws CannotWriteException {
        return new ResultDraft(folder, KIND, _ -> filesOfResult(folder, scenario));
    }

    /**
     * Writes the page and pictures of a result again: all of them or none. All other files stay.
     */
    public static void renew(StoredResult stored, SortedMap<String, Content> files)
            throws CannotWriteException {
        ListedFolder listed = new ListedFolder(stored.folder(), KIND, ResultFiles.paths(stored));
        listed.check(files.keySet());
        try (FreshFolder fresh = new FreshFolder(resolved(stored.folder()))) {
            fresh.begin();
            new FileQueue(files, fresh).write();
            listed.take(
                    files.keySet().stream().collect(Collectors.toMap(path -> path, fresh::file)));
        } catch (IOException e) {
            throw new CannotWriteException(stored.folder(), e);
        } catch (UncheckedIOException e) {
            throw new CannotWriteException(stored.folder(), Objects.requireNonNull(e.getCause()));
        }
    }

    /**
     * Checks before a run whether its result can be written here.
     *
     * @throws CannotWriteException if it cannot
     */
    public static void check(Path folder, String scenario) throws CannotWriteException {
        check(folder, KIND, _ -> filesOfResult(folder, scenario));
    }

    /** Deletes a result of this scenario. The user's files in its subfolders stay. */
    public static void delete(Path folder, String scenario) throws CannotWriteException {
        try {
            FolderRule.check(folder, KIND, _ -> filesOfResult(folder, scenario)).delete();
        } catch (IOException e) {
            throw new CannotWriteException("cannot delete " + folder + ": " + reason(e));
        }
    }

    static void check(Path folder, String kind, WrittenFiles.Names ours)
            throws CannotWriteException {
        FolderRule.check(folder, kind, ours);
        checkWritable(folder);
    }

    /**
     * The nearest existing ancestor of a folder, which is most probably on the same disk. If the
     * ancestor is write-protected, as the root of a container is, and the folder exists, this is
     * the folder itself.
     */
    public static Path nearest(Path folder) throws CannotWriteException {
        Path above = nearestAbove(resolved(folder), Files::exists);
        if (above != null && !Files.isWritable(above) && Files.isDirectory(folder)) {
            return folder;
        }
        return above == null ? Path.of("") : above;
    }

    /** The nearest path above this one that passes the test; null if none does. */
    static @Nullable Path nearestAbove(Path path, Predicate<Path> test) {
        Path above = path.getParent();
        while (above != null && !test.test(above)) {
            above = above.getParent();
        }
        return above;
    }

    static Path resolved(Path folder) throws CannotWriteException {
        try {
            Path path = Files.exists(folder)
                    ? folder.toRealPath()
                    : folder.toAbsolutePath().normalize();
            if (path.getFileName() == null) {
                throw new CannotWriteException(folder, "not a folder's name");
            }
            return path;
        } catch (IOException e) {
            throw new CannotWriteException(folder, e);
        }
    }

    private static List<String> filesOfResult(Path givenPath, String scenario)
            throws IOException, CannotWriteException {
        if (WrittenFiles.hasChecksums(givenPath)
                && !Files.exists(givenPath.resolve(ResultFiles.RESULT))) {
            return List.of();
        }
        StoredResult stored = storedIn(givenPath);
        if (!stored.scenario().equals(scenario)) {
            throw new CannotWriteException(givenPath + " holds a result of '" + stored.scenario()
                    + "', not of '" + scenario + "'; choose another --out");
        }
        return ResultFiles.paths(stored);
    }

    /** Checks that the nearest existing folder above allows new folders. */
    private static void checkWritable(Path givenPath) throws CannotWriteException {
        Path above = nearest(givenPath);
        if (!(Files.isDirectory(above) && Files.isWritable(above))) {
            String why = Files.isDirectory(above) ? "no permission for " : "not a folder: ";
            throw new CannotWriteException(givenPath, why + above);
        }
    }

    private static StoredResult storedIn(Path givenPath) throws CannotWriteException {
        try {
            return StoredResult.read(resolved(givenPath));
        } catch (DamagedResultException e) {
            throw new CannotWriteException(
                    givenPath + " is not empty and not a result of Anachron; choose another --out");
        }
    }

    static String reason(IOException e) {
        return switch (e) {
            case AccessDeniedException denied -> "no permission for " + denied.getFile();
            case FileAlreadyExistsException exists -> exists.getFile() + " is a file";
            case NoSuchFileException missing -> "cannot make " + missing.getFile();
            case FileSystemException system
            when system.getReason() != null -> system.getFile() + ": " + system.getReason();
            default -> String.valueOf(e.getMessage());
        };
    }
}

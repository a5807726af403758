package dev.anachron.result;

import dev.anachron.result.FolderRule.Replaceable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;

/**
 * Writes the files of a result to the disk: all of them or none. They are written into a folder
 * beside the target, which then replaces it. A new run may only replace an older result of the same
 * scenario; folders with other files stay as they are.
 */
public final class ResultFolder {
    static final String KIND = "a result";

    private ResultFolder() {}

    /**
     * Writes the files of a run into the folder.
     *
     * @throws CannotWriteException if the folder is used for something else, or on an I/O error
     */
    public static void write(Path folder, String scenario, SortedMap<String, Content> files)
            throws CannotWriteException {
        write(folder, target -> ofResult(target, folder, scenario), files);
    }

    static void write(Path folder, Replaceable ours, SortedMap<String, Content> files)
            throws CannotWriteException {
        try (ResultDraft draft = new ResultDraft(folder, ours)) {
            draft.finish(() -> files);
        }
    }

    /** Begins to replace the folder, if it is empty or a result of this scenario. */
    public static ResultDraft draft(Path folder, String scenario) throws CannotWriteException {
        return new ResultDraft(folder, target -> ofResult(target, folder, scenario));
    }

    /**
     * Replaces the page and pictures of a result. Each file is replaced as a whole, and none if one
     * cannot be written. Pictures that are no longer selected are deleted; all other files stay.
     */
    public static void renew(StoredResult stored, SortedMap<String, Content> files)
            throws CannotWriteException {
        Path target = resolved(stored.folder());
        try (FreshFolder fresh = new FreshFolder(target)) {
            fresh.begin();
            new FileQueue(files, fresh).write();
            for (String path : files.keySet()) {
                makeRoom(target.resolve(path));
            }
            for (String path : files.keySet()) {
                Files.move(
                        fresh.file(path),
                        target.resolve(path),
                        StandardCopyOption.REPLACE_EXISTING);
            }
            for (String path : RenderedFiles.picturePaths(stored)) {
                if (!files.containsKey(path)) {
                    remove(target.resolve(path));
                }
            }
        } catch (IOException e) {
            throw new CannotWriteException(stored.folder(), e);
        } catch (UncheckedIOException e) {
            throw new CannotWriteException(stored.folder(), Objects.requireNonNull(e.getCause()));
        }
    }

    private static void makeRoom(Path place) throws IOException {
        Files.createDirectories(Objects.requireNonNull(place.getParent()));
        if (Files.isDirectory(place)) {
            throw new FileSystemException(place.toString(), null, "is a folder");
        }
    }

    /** Deletes a picture, and its folder if that is empty then. */
    private static void remove(Path picture) throws IOException {
        if (Files.isDirectory(picture) || !Files.deleteIfExists(picture)) {
            return;
        }
        Path folder = Objects.requireNonNull(picture.getParent());
        if (FreshFolder.names(folder).isEmpty()) {
            Files.delete(folder);
        }
    }

    /**
     * Checks before a run whether its result can be written here.
     *
     * @throws CannotWriteException if it cannot
     */
    public static void check(Path folder, String scenario) throws CannotWriteException {
        check(folder, target -> ofResult(target, folder, scenario));
    }

    /** Deletes a folder, if it holds a result of this scenario and nothing else. */
    public static void delete(Path folder, String scenario) throws CannotWriteException {
        check(folder, scenario);
        try {
            FreshFolder.delete(folder);
        } catch (IOException e) {
            throw new CannotWriteException("cannot delete " + folder + ": " + reason(e));
        }
    }

    static void check(Path folder, Replaceable ours) throws CannotWriteException {
        FolderRule.check(folder, KIND, ours);
        mayWrite(folder);
    }

    /** The nearest existing folder above. It is most probably on the same disk. */
    public static Path nearest(Path folder) throws CannotWriteException {
        Path above = resolved(folder).getParent();
        while (above != null && !Files.exists(above)) {
            above = above.getParent();
        }
        return above == null ? Path.of("") : above;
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

    private static List<String> ofResult(Path target, Path named, String scenario)
            throws CannotWriteException {
        StoredResult there = storedIn(target, named);
        if (!there.scenario().equals(scenario)) {
            throw new CannotWriteException(named + " holds a result of '" + there.scenario()
                    + "', not of '" + scenario + "'; choose another --out");
        }
        return ResultFiles.paths(there);
    }

    /** Checks that the nearest existing folder above allows new folders. */
    private static void mayWrite(Path named) throws CannotWriteException {
        Path above = nearest(named);
        if (!(Files.isDirectory(above) && Files.isWritable(above))) {
            String why = Files.isDirectory(above) ? "no permission for " : "not a folder: ";
            throw new CannotWriteException(named, why + above);
        }
    }

    private static StoredResult storedIn(Path target, Path named) throws CannotWriteException {
        try {
            return StoredResult.read(target);
        } catch (DamagedResultException e) {
            throw new CannotWriteException(
                    named + " is not empty and not a result of Anachron; choose another --out");
        }
    }

    static String reason(IOException e) {
        if (e instanceof AccessDeniedException denied) {
            return "no permission for " + denied.getFile();
        }
        if (e instanceof FileAlreadyExistsException exists) {
            return exists.getFile() + " is a file";
        }
        if (e instanceof NoSuchFileException missing) {
            return "cannot make " + missing.getFile();
        }
        if (e instanceof FileSystemException system && system.getReason() != null) {
            return system.getFile() + ": " + system.getReason();
        }
        return String.valueOf(e.getMessage());
    }
}

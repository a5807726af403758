package dev.anachron.result;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Writes and deletes single files in an output folder that may also hold a user's files. It
 * replaces only files that the folder's {@link WrittenFiles} list shows as Anachron's and
 * unchanged, and keeps that list up to date.
 */
public final class ListedFolder {
    private final Path folder;
    private final String kind;
    private final WrittenFiles.Names names;

    /** @param withoutChecksums Anachron's files, if the folder was stored without checksums */
    public ListedFolder(Path folder, String kind, List<String> withoutChecksums) {
        this.folder = folder;
        this.kind = kind;
        this.names = _ -> withoutChecksums;
    }

    /** Checks before the work whether these files may be written. */
    public void check(Collection<String> paths) throws CannotWriteException {
        try {
            checked(paths);
        } catch (IOException e) {
            throw new CannotWriteException(folder, e);
        }
    }

    private WrittenFiles checked(Collection<String> paths)
            throws IOException, CannotWriteException {
        if (Files.exists(folder) && !Files.isDirectory(folder)) {
            throw new CannotWriteException(folder + " is a file; " + kind + " is a folder");
        }
        WriteProtection.check(folder);
        WrittenFiles written = WrittenFiles.in(folder, kind, names);
        for (String path : paths) {
            if (Files.isDirectory(folder.resolve(path))) {
                throw new CannotWriteException(folder.resolve(path), "it is a folder");
            }
            written.checkReplaceable(path);
        }
        return written;
    }

    public void write(String path, Content content) throws CannotWriteException {
        check(List.of(path));
        Path staged = folder.resolve(WrittenFiles.STAGED);
        try {
            take(Map.of(path, WholeFile.beside(staged, content)));
        } catch (IOException e) {
            throw new CannotWriteException(folder.resolve(path), e);
        } finally {
            Leftovers.removeOwn(staged);
        }
    }

    /**
     * Moves finished files to their paths. The list has both checksums meanwhile, so that a crash
     * leaves no file that seems changed.
     */
    void take(Map<String, Path> staged) throws IOException, CannotWriteException {
        WrittenFiles written = checked(staged.keySet());
        WrittenFiles fresh = written.forFolder(folder);
        for (var file : staged.entrySet()) {
            Path place = folder.resolve(file.getKey());
            Files.createDirectories(
                    Objects.requireNonNull(place.toAbsolutePath().getParent()));
            if (written.isKnownByName(file.getKey())) {
                EarlierCopies.keep(place, file.getValue(), place);
            }
            written.add(file.getKey(), file.getValue());
            fresh.add(file.getKey(), file.getValue());
        }
        written.store();
        for (var file : staged.entrySet()) {
            Files.move(
                    file.getValue(), folder.resolve(file.getKey()), StandardCopyOption.ATOMIC_MOVE);
            written.copy(file.getKey(), fresh);
        }
        written.store();
    }

    public void delete(String path) throws CannotWriteException {
        Path file = folder.resolve(path);
        try {
            WrittenFiles written = checked(List.of(path));
            if (written.isKnownByName(path)) {
                EarlierCopies.keep(file, Leftovers.fresh(file), file);
            }
            if (Files.deleteIfExists(file)) {
                written.remove(path);
                written.store();
            }
        } catch (IOException e) {
            throw new CannotWriteException(file, e);
        }
    }

    /**
     * Call after the last write of a file that is written in several stages. It deletes the file's
     * backup copy if both now have the same content.
     */
    public void complete(String path) throws CannotWriteException {
        try {
            EarlierCopies.dropIfEqual(folder.resolve(path));
        } catch (IOException e) {
            throw new CannotWriteException(folder.resolve(path), e);
        }
    }
}

package dev.anachron.result;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Protects a user's files when a command replaces or deletes a whole output folder: only
 * {@linkplain WrittenFiles Anachron's unchanged files} are deleted. Before the work, it refuses a
 * folder with a user's files at its top level. After the work, it copies the user's other files
 * into the new folder. Files such as {@code .DS_Store} are ignored.
 *
 * @param target the folder's real path
 * @param possible the paths that Anachron's files can have in the folder, with {@code /}
 */
record FolderRule(Path target, WrittenFiles written, List<String> possible) {
    private static final String UNFINISHED = SweepFolder.UNFINISHED + "/";

    /**
     * Refuses a folder in which a file may not be replaced.
     *
     * @param kind what the folder is for, such as {@code a result}
     * @param ours the files that the folder can have, if it is not empty
     */
    static FolderRule of(Path givenPath, String kind, WrittenFiles.Names ours)
            throws IOException, CannotWriteException {
        Leftovers.removeBeside(ResultFolder.resolved(givenPath));
        Path target = ResultFolder.resolved(givenPath);
        if (Files.exists(target) && !Files.isDirectory(target)) {
            throw new CannotWriteException(givenPath + " is a file; " + kind + " is a folder");
        }
        WriteProtection.check(givenPath);
        FolderRule empty = new FolderRule(target, new WrittenFiles(givenPath, kind), List.of());
        if (empty.firstUserFile().isEmpty()) {
            return empty;
        }
        WrittenFiles written = WrittenFiles.in(givenPath, kind, ours);
        // Check for edits first: an edited file could make the folder unrecognisable, which gives a
        // less helpful error.
        new FolderRule(target, written, List.of()).checkReplaceable(written.paths());
        List<String> possible = new ArrayList<>(ours.in(givenPath));
        possible.addAll(written.paths());
        possible.stream().filter(path -> path.startsWith(UNFINISHED)).forEach(written::addByName);
        FolderRule rule = new FolderRule(target, written, possible);
        rule.checkReplaceable(possible.stream()
                .filter(path -> !rule.isOwn(path) && !path.endsWith("/"))
                .toList());
        return rule;
    }

    /**
     * As {@link #of}, but also refuses a folder with a user's files at its top. It is called before
     * the work.
     */
    static FolderRule check(Path givenPath, String kind, WrittenFiles.Names ours)
            throws CannotWriteException {
        try {
            FolderRule rule = of(givenPath, kind, ours);
            Optional<Path> other = rule.firstUserFile();
            if (other.isPresent()) {
                throw new CannotWriteException(givenPath + " holds '" + rule.pathOf(other.get())
                        + "', which is no part of " + kind + "; move it, or choose another --out");
            }
            return rule;
        } catch (IOException e) {
            throw new CannotWriteException(givenPath, e);
        }
    }

    private void checkReplaceable(Collection<String> paths)
            throws IOException, CannotWriteException {
        for (String path : paths) {
            if (written.exists(path) && !stays(path)) {
                written.checkReplaceable(path);
            }
        }
    }

    /** A scenario that runs unchanged stays in its result, with the user's comments. */
    private boolean stays(String path) {
        return path.equals(ResultFiles.SCENARIO) && InputFiles.repeats(target);
    }

    private boolean isOwn(String path) {
        return path.equals(WrittenFiles.LIST) || written.paths().contains(path);
    }

    private Optional<Path> firstUserFile() throws IOException {
        return userFiles(target).stream()
                .filter(path ->
                        (target.equals(path.getParent()) || pathOf(path).startsWith(UNFINISHED))
                                && !StoredFolders.isSystemFile(path)
                                && !StoredFolders.staysInMountPoint(path)
                                && !holdsOnlyCopies(path))
                .findFirst();
    }

    /** The folder of a variant that no longer runs stays for the copy of its scenario. */
    private static boolean holdsOnlyCopies(Path other) {
        File[] files = other.toFile().listFiles();
        return files == null
                ? EarlierCopies.isCopy(other)
                : files.length > 0
                        && Stream.of(files).allMatch(file -> EarlierCopies.isCopy(file.toPath()));
    }

    /** The files and whole folders that Anachron did not write. */
    private List<Path> userFiles(Path folder) throws IOException {
        List<Path> others = new ArrayList<>();
        for (String name : FreshFolder.names(folder)) {
            Path child = folder.resolve(name);
            String below = pathOf(child) + "/";
            boolean isFolder = Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS);
            if (isFolder
                    && possible.stream().anyMatch(possiblePath -> possiblePath.startsWith(below))) {
                others.addAll(userFiles(child));
            } else if (isFolder || !isOwn(pathOf(child))) {
                others.add(child);
            }
        }
        return others;
    }

    private String pathOf(Path file) {
        return target.relativize(file).toString().replace(File.separatorChar, '/');
    }

    /**
     * Lists the files of the folder that will replace this one, and copies a repeated scenario into
     * it.
     */
    void list(Path fresh, List<String> paths) throws IOException {
        WrittenFiles list = written.forFolder(fresh);
        for (String path : paths) {
            list.add(path, fresh.resolve(path));
        }
        for (String path : written.paths()) {
            if (stays(path)) {
                Files.copy(
                        target.resolve(path),
                        fresh.resolve(path),
                        LinkOption.NOFOLLOW_LINKS,
                        StandardCopyOption.REPLACE_EXISTING);
                list.copy(path, written);
            }
        }
        // A result that is made again from its own scenario still belongs to the user's file.
        list.setOrigin(
                InputFiles.repeats(target) && EarlierResults.isRepeated(target, fresh)
                        ? written.origin()
                        : InputFiles.origin());
        list.store();
    }

    /**
     * Keeps a copy of each file that the user may have edited, in the folder that will replace this
     * one.
     */
    void keepEditableIn(Path fresh) throws IOException {
        for (String path : written.paths()) {
            if (!stays(path) && written.isKnownByName(path) && !path.startsWith(UNFINISHED)) {
                EarlierCopies.keep(target.resolve(path), fresh.resolve(path), fresh.resolve(path));
            }
        }
    }

    /**
     * Moves the user's files to another folder with the same result, and deletes this one.
     *
     * @return false if the other folder has different files of these names; then both stay
     */
    boolean mergeInto(Path twin) throws IOException {
        List<Path> missing = new ArrayList<>();
        for (Path other : userFiles(target)) {
            try (Stream<Path> all = Files.walk(other)) {
                for (Path source :
                        all.filter(file -> !StoredFolders.isSystemFile(file)).toList()) {
                    Path copy = twin.resolve(pathOf(source));
                    if (!Files.exists(copy, LinkOption.NOFOLLOW_LINKS)) {
                        missing.add(source);
                    } else if (!areAlike(source, copy)) {
                        return false;
                    }
                }
            }
        }
        for (Path source : missing) {
            Path copy = twin.resolve(pathOf(source));
            Files.createDirectories(Objects.requireNonNull(copy.getParent()));
            Files.copy(source, copy, LinkOption.NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
        }
        FreshFolder.delete(target);
        return true;
    }

    /** Whether both are folders, or files with the same content. */
    private static boolean areAlike(Path one, Path other) throws IOException {
        return Files.isDirectory(one, LinkOption.NOFOLLOW_LINKS)
                ? Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)
                : Files.isRegularFile(one)
                        && Files.isRegularFile(other, LinkOption.NOFOLLOW_LINKS)
                        && Files.mismatch(one, other) < 0;
    }

    /**
     * Copies the user's files into the folder that will replace this one, and fails if one has the
     * name of a new file.
     */
    void keepOthersIn(Path fresh) throws IOException {
        for (Path other : userFiles(target)) {
            Path place = fresh.resolve(pathOf(other));
            Path parent = Objects.requireNonNull(place.getParent());
            if (StoredFolders.isSystemFile(other)
                    && (!Files.exists(parent) || Files.exists(place))) {
                continue; // the system's file describes something that is gone
            }
            if (fresh.startsWith(target)
                    && parent.equals(fresh)
                    && StoredFolders.staysInMountPoint(other)) {
                continue;
            }
            Files.createDirectories(parent);
            try (Stream<Path> all = Files.walk(other)) {
                for (Path source : all.toList()) {
                    Path copy = fresh.resolve(pathOf(source));
                    if (!(Files.isDirectory(source, LinkOption.NOFOLLOW_LINKS)
                            && Files.isDirectory(copy))) {
                        Files.copy(
                                source,
                                copy,
                                LinkOption.NOFOLLOW_LINKS,
                                StandardCopyOption.COPY_ATTRIBUTES);
                    }
                }
            }
        }
    }

    /** Deletes Anachron's files, and the folders that are empty then. */
    void delete() throws IOException {
        try (Stream<Path> all = Files.walk(target)) {
            for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                if (written.isKnownByName(pathOf(file))) {
                    EarlierCopies.keep(file, Leftovers.fresh(file), file);
                }
                boolean isFolder = Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS);
                if (isFolder
                        ? FreshFolder.names(file).isEmpty()
                        : isOwn(pathOf(file)) || StoredFolders.isSystemFile(file)) {
                    Files.delete(file);
                }
            }
        }
    }
}

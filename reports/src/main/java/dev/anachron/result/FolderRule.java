package dev.anachron.result;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule for every folder that a command replaces: only Anachron's own files are deleted, and no {@linkplain InputFiles input}. A folder with other files at its
 * top is refused before the work. Those in its lasting subfolders, or that arrive during the work, are kept. The files of file browsers do not count.
 *
 * @param target the folder's real path
 * @param own the paths of Anachron's files in it, with {@code /}
 */
record FolderRule(Path target, List<String> own) {
    /** Lists the files of a folder if their names are not fixed. */
    static final String LIST = ".anachron-files";

    /** Finds Anachron's files in a folder that is not empty, or refuses the folder. */
    interface Replaceable {
        List<String> in(Path target) throws IOException, CannotWriteException;
    }

    static FolderRule of(Path target, Replaceable ours) throws IOException, CannotWriteException {
        FolderRule empty = new FolderRule(target, List.of());
        if (empty.firstOfUser().isEmpty()) {
            return empty;
        }
        List<String> own = ours.in(target);
        for (String path : own) {
            if (!(path.equals(ResultFiles.SCENARIO) && InputFiles.repeats(target))) {
                InputFiles.checkNotAmong(target.resolve(path));
            }
        }
        return new FolderRule(target, own);
    }

    /** @param kind what the folder is for, such as {@code a result} */
    static FolderRule check(Path named, String kind, Replaceable ours) throws CannotWriteException {
        Path target = ResultFolder.resolved(named);
        if (Files.exists(target) && !Files.isDirectory(target)) {
            throw new CannotWriteException(named + " is a file; " + kind + " is a folder");
        }
        try {
            FolderRule rule = of(target, ours);
            Optional<Path> other = rule.firstOfUser();
            if (other.isPresent()) {
                throw new CannotWriteException(named + " holds '" + rule.pathOf(other.get())
                        + "', which is no part of " + kind + "; move it, or choose another --out");
            }
            return rule;
        } catch (IOException e) {
            throw new CannotWriteException(named, e);
        }
    }

    private Optional<Path> firstOfUser() throws IOException {
        return others(target).stream()
                .filter(one -> (target.equals(one.getParent())
                                || one.startsWith(target.resolve(SweepFolder.UNFINISHED)))
                        && !StoredFolders.isSystemFile(one))
                .findFirst();
    }

    /** The files and whole folders that Anachron did not write. */
    private List<Path> others(Path folder) throws IOException {
        List<Path> others = new ArrayList<>();
        for (String name : FreshFolder.names(folder)) {
            Path child = folder.resolve(name);
            String below = pathOf(child) + "/";
            boolean isFolder = Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS);
            if (isFolder && own.stream().anyMatch(one -> one.startsWith(below))) {
                others.addAll(others(child));
            } else if (isFolder || !own.contains(pathOf(child))) {
                others.add(child);
            }
        }
        return others;
    }

    private String pathOf(Path file) {
        return target.relativize(file).toString().replace(File.separatorChar, '/');
    }

    /** Copies a repeated scenario and all other files into the folder that will replace this one, and fails if one has the name of a new file. */
    void keepOthersIn(Path fresh) throws IOException {
        if (own.contains(ResultFiles.SCENARIO) && InputFiles.repeats(target)) {
            Files.copy(
                    target.resolve(ResultFiles.SCENARIO),
                    fresh.resolve(ResultFiles.SCENARIO),
                    LinkOption.NOFOLLOW_LINKS,
                    StandardCopyOption.REPLACE_EXISTING);
        }
        for (Path other : others(target)) {
            Path place = fresh.resolve(pathOf(other));
            Path parent = Objects.requireNonNull(place.getParent());
            if (StoredFolders.isSystemFile(other)
                    && (!Files.exists(parent) || Files.exists(place))) {
                continue; // it describes something that is gone
            }
            Files.createDirectories(parent);
            try (Stream<Path> all = Files.walk(other)) {
                for (Path one : all.toList()) {
                    Files.copy(
                            one,
                            fresh.resolve(pathOf(one)),
                            LinkOption.NOFOLLOW_LINKS,
                            StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
    }
}

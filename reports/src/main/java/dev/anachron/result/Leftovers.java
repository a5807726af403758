package dev.anachron.result;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names the hidden files and folders that exist while a target is replaced, and removes those that
 * a killed process left.
 */
final class Leftovers {
    private static final String NEW = "new";
    private static final String OLD = "old";

    private Leftovers() {}

    /** Where this process writes the new content. */
    static Path fresh(Path target) {
        return hidden(target, NEW);
    }

    /** Where this process puts the old folder before the new one takes its place. */
    static Path retired(Path target) {
        return hidden(target, OLD);
    }

    private static Path hidden(Path target, String ending) {
        return target.resolveSibling(
                "." + target.getFileName() + "." + ProcessHandle.current().pid() + "." + ending);
    }

    /**
     * Removes what ended processes left of this target. Other targets are left alone, since a
     * process on another machine may be writing them.
     */
    static void removeBeside(Path target) {
        Pattern leftover = Pattern.compile(Pattern.quote("." + target.getFileName() + ".")
                + "(\\d{1,10})\\.(" + NEW + "|" + OLD + ")");
        try {
            Path folder = Objects.requireNonNull(target.toAbsolutePath().getParent());
            for (String name : FreshFolder.names(folder)) {
                Matcher parts = leftover.matcher(name);
                if (parts.matches()
                        && hasEnded(Long.parseLong(parts.group(1)))
                        && !isBackup(folder.resolve(name), parts)) {
                    remove(folder.resolve(name), parts.group(2), target);
                }
            }
        } catch (IOException | UncheckedIOException e) {
            // Nothing is lost, since the next write tries again.
        }
    }

    /**
     * Whether a folder is a user's backup, such as {@code .out.20260101.old}. A retired folder has
     * a shorter number, and Anachron's files.
     */
    private static boolean isBackup(Path folder, Matcher parts) {
        return parts.group(2).equals(OLD)
                && (parts.group(1).length() >= "yyyymmdd".length()
                        || StoredFolders.identity(folder).isEmpty());
    }

    /** Without {@code /proc}, Java sees no process at all, not even its own. */
    private static boolean hasEnded(long process) {
        return ProcessHandle.of(process).isEmpty()
                && ProcessHandle.of(ProcessHandle.current().pid()).isPresent();
    }

    /** Removes what this process left of a target. */
    static void removeOwn(Path target) {
        try {
            remove(retired(target), OLD, target);
            remove(fresh(target), NEW, target);
        } catch (IOException | UncheckedIOException e) {
            // Nothing is lost, since the next write tries again.
        }
    }

    /** Deletes a leftover. An old folder that was moved away and not replaced is moved back. */
    private static void remove(Path leftover, String ending, Path target) throws IOException {
        boolean retired = ending.equals(OLD) && Files.isDirectory(leftover);
        if (retired && !Files.exists(target)) {
            Files.move(leftover, target);
        } else if (retired || ending.equals(NEW)) {
            FreshFolder.delete(leftover);
        }
    }
}

package dev.anachron.result;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/**
 * Writes a single file as a whole or not at all. It follows links, writes directly into pipes and
 * devices, and never writes into a result.
 */
public final class WholeFile {
    /** More links count as a cycle, as in Linux. */
    private static final int LINKS = 40;

    private final Path named;
    private final Path target;

    private WholeFile(Path named, Path target) {
        this.named = named;
        this.target = target;
    }

    /**
     * Checks whether the file can be written, before its content is computed.
     *
     * @throws CannotWriteException if it cannot
     */
    public static WholeFile at(Path named) throws CannotWriteException {
        try {
            if (isStream(named)) {
                return new WholeFile(named, named);
            }
            WholeFile file = new WholeFile(named, behindLinks(named));
            if (Files.isDirectory(file.target)) {
                throw new CannotWriteException(named, "it is a folder");
            }
            file.mayNotBeInAResult();
            file.mayHaveItsFolder();
            InputFiles.checkNotAmong(file.target);
            return file;
        } catch (IOException e) {
            throw new CannotWriteException(named, e);
        }
    }

    /**
     * Whether the path is a pipe, a device or a file that a process has open. {@code /dev/stdout}
     * may lead to a regular file.
     */
    private static boolean isStream(Path path) {
        Path whole = path.toAbsolutePath();
        boolean special = whole.startsWith("/dev") || whole.startsWith("/proc");
        return Files.exists(path)
                && !Files.isDirectory(path)
                && (special || !Files.isRegularFile(path));
    }

    /** The target of a link, which may not exist. */
    private static Path behindLinks(Path named) throws IOException {
        Path path = named.toAbsolutePath();
        for (int i = 0; i < LINKS && Files.isSymbolicLink(path); i++) {
            path = path.resolveSibling(Files.readSymbolicLink(path));
        }
        if (Files.isSymbolicLink(path)) {
            throw new IOException("its links go round in a circle");
        }
        return path;
    }

    /** Checks that the folder exists or can be created. */
    private void mayHaveItsFolder() throws CannotWriteException {
        Path above = target.getParent();
        while (above != null && !Files.exists(above)) {
            above = above.getParent();
        }
        if (above != null && !Files.isDirectory(above)) {
            throw new CannotWriteException(named, above + " is a file, and no folder");
        }
        if (above != null && !Files.isWritable(above)) {
            throw new CannotWriteException(named, "you may not write in " + above);
        }
    }

    /** Checks that the file is not in a result, which only a run may replace. */
    private void mayNotBeInAResult() throws IOException, CannotWriteException {
        Path above = target.getParent();
        while (above != null && !Files.isDirectory(above)) {
            above = above.getParent();
        }
        above = above == null ? null : above.toRealPath();
        while (above != null) {
            if (isResult(above)) {
                throw new CannotWriteException(
                        named, above + " is a result, which only a run writes");
            }
            above = above.getParent();
        }
    }

    private static boolean isResult(Path folder) {
        if (!Files.exists(folder.resolve(ResultFiles.RESULT))) {
            return false;
        }
        try {
            StoredResult.read(folder);
            return true;
        } catch (DamagedResultException e) {
            return Files.exists(folder.resolve(ResultFiles.SCENARIO));
        }
    }

    /** Writes a scenario whose name the user did not choose, with a number if another file has that name. Returns its path. */
    public static Path addScenario(Path wanted, String yaml) throws CannotWriteException {
        byte[] bytes = yaml.getBytes(StandardCharsets.UTF_8);
        Path file = wanted;
        try {
            for (int number = 2;
                    Files.exists(file) && !Arrays.equals(Files.readAllBytes(file), bytes);
                    number++) {
                file = Path.of(wanted.toString().replaceFirst("(\\.yaml)?$", "-" + number + "$0"));
            }
        } catch (IOException e) {
            throw new CannotWriteException(file, e);
        }
        if (!Files.exists(file)) {
            at(file).write(Content.of(bytes));
        }
        return file;
    }

    /** Writes a file beside the target, and then replaces the target by it. */
    public void write(Content content) throws CannotWriteException {
        try {
            if (isStream(target)) {
                try (OutputStream out = Files.newOutputStream(target, StandardOpenOption.APPEND)) {
                    content.writeTo(out);
                }
            } else {
                InputFiles.checkNotAmong(target);
                replace(content);
            }
        } catch (IOException e) {
            throw new CannotWriteException(named, e);
        }
    }

    private void replace(Content content) throws IOException {
        if (target.getParent() != null) {
            Files.createDirectories(target.getParent());
        }
        Path fresh = target.resolveSibling(
                "." + target.getFileName() + "." + ProcessHandle.current().pid() + ".new");
        fresh.toFile().deleteOnExit(); // also if the program is interrupted
        try {
            try (OutputStream out = Files.newOutputStream(fresh)) {
                content.writeTo(out);
            }
            Files.move(fresh, target, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            fresh.toFile().delete();
        }
    }
}

package dev.anachron.result;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Writes a single output file as a whole or not at all. It replaces a file with other content only
 * by force, and never replaces one of the command's inputs. It follows links, writes directly into
 * pipes and devices, and never writes into a result folder.
 */
public final class WholeFile {
    /** More links count as a cycle, as in Linux. */
    private static final int MAX_LINKS = 40;

    private static final Pattern DESCRIPTOR =
            Pattern.compile("/dev/std(out|err)|/(dev|proc/\\w+)/fd/\\d+");

    private final Path named;
    private final Path target;
    private final boolean force;

    private WholeFile(Path named, Path target, boolean force) {
        this.named = named;
        this.target = target;
        this.force = force;
    }

    /**
     * Checks whether the file can be written, before its content is computed.
     *
     * @param beginning the first bytes of every such content, as Latin-1; a file that begins
     *     otherwise is refused at once
     * @throws CannotWriteException if it cannot
     */
    public static WholeFile at(Path named, String beginning, boolean force)
            throws CannotWriteException {
        try {
            if (isStream(named)) {
                return new WholeFile(named, named, force);
            }
            WholeFile file = new WholeFile(named, behindLinks(named), force);
            if (Files.isDirectory(file.target)) {
                throw new CannotWriteException(named, "it is a folder");
            }
            file.checkNotInResult();
            file.checkFolder();
            InputFiles.checkNotAmong(file.target);
            WriteProtection.check(named);
            file.checkBeginning(beginning);
            return file;
        } catch (IOException e) {
            throw new CannotWriteException(named, e);
        }
    }

    private void checkBeginning(String beginning) throws IOException, CannotWriteException {
        if (force || !Files.exists(target)) {
            return;
        }
        try (InputStream in = Files.newInputStream(target)) {
            String found =
                    new String(in.readNBytes(beginning.length()), StandardCharsets.ISO_8859_1);
            if (!beginning.startsWith(found)) {
                throw otherContent();
            }
        }
    }

    private CannotWriteException otherContent() {
        return new CannotWriteException(named
                + " exists and has other content; choose another name, or replace it with --force");
    }

    /**
     * Whether the path is a pipe, a device or a file that a process has open. {@code /dev/stdout}
     * may lead to a regular file.
     */
    private static boolean isStream(Path path) {
        return Files.exists(path)
                && !Files.isDirectory(path)
                && (!Files.isRegularFile(path)
                        || DESCRIPTOR
                                .matcher(path.toAbsolutePath().normalize().toString())
                                .matches());
    }

    /** The target of a link, which may not exist. */
    private static Path behindLinks(Path named) throws IOException {
        Path path = named.toAbsolutePath();
        for (int i = 0; i < MAX_LINKS && Files.isSymbolicLink(path); i++) {
            path = path.resolveSibling(Files.readSymbolicLink(path));
        }
        if (Files.isSymbolicLink(path)) {
            throw new IOException("its links go round in a circle");
        }
        return path;
    }

    /** Checks that the folder exists or can be created. */
    private void checkFolder() throws CannotWriteException {
        Path above = ResultFolder.nearestAbove(target, Files::exists);
        if (above != null && !Files.isDirectory(above)) {
            throw new CannotWriteException(named, above + " is a file, and no folder");
        }
        if (above != null && !Files.isWritable(above)) {
            throw new CannotWriteException(named, "you may not write in " + above);
        }
    }

    /** Checks that the file is not in a result, which only a run may replace. */
    private void checkNotInResult() throws IOException, CannotWriteException {
        Path above = ResultFolder.nearestAbove(target, Files::isDirectory);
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

    /**
     * Writes a file whose name the user did not choose, with a number if another file has that
     * name. Returns its path.
     */
    public static Path add(Path wanted, Content content) throws CannotWriteException {
        byte[] bytes = content.bytes();
        Path file = wanted;
        try {
            for (int number = 2;
                    Files.exists(file) && !Arrays.equals(Files.readAllBytes(file), bytes);
                    number++) {
                file = Path.of(wanted.toString().replaceFirst("(\\.\\w+)?$", "-" + number + "$0"));
            }
        } catch (IOException e) {
            throw new CannotWriteException(file, e);
        }
        if (!Files.exists(file)) {
            at(file, "", false).write(Content.of(bytes));
        }
        return file;
    }

    public void write(Content content) throws CannotWriteException {
        try {
            if (isStream(target)) {
                try (OutputStream out = Files.newOutputStream(target, StandardOpenOption.APPEND)) {
                    content.writeTo(out);
                }
                return;
            }
            InputFiles.checkNotAmong(target);
            Leftovers.fresh(target).toFile().deleteOnExit(); // also if the program is interrupted
            Path fresh = beside(target, content);
            if (force || !Files.exists(target) || Files.size(target) == 0) {
                Files.move(fresh, target, StandardCopyOption.ATOMIC_MOVE);
            } else if (Files.mismatch(fresh, target) >= 0) {
                throw otherContent();
            }
        } catch (IOException e) {
            throw new CannotWriteException(named, e);
        } finally {
            Leftovers.fresh(target).toFile().delete();
        }
    }

    /** Writes a hidden file beside the target. The caller moves or deletes it. */
    static Path beside(Path target, Content content) throws IOException {
        Files.createDirectories(target.toAbsolutePath().resolveSibling(""));
        Leftovers.removeBeside(target);
        Path fresh = Leftovers.fresh(target);
        try (OutputStream out = Files.newOutputStream(fresh)) {
            content.writeTo(out);
        } catch (IOException e) {
            Files.deleteIfExists(fresh);
            throw e;
        }
        return fresh;
    }
}

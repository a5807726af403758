package dev.anachron.program.process;

import dev.anachron.result.ShutdownHook;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Folders for what programs and compiled protocols need while they run. */
public final class TemporaryFolders {
    private TemporaryFolders() {}

    /** A new folder that is deleted when Java ends. */
    public static Path untilExit(String name) throws IOException {
        Path folder = Files.createTempDirectory(name);
        ShutdownHook.add(() -> delete(folder));
        return folder;
    }

    public static void delete(Path folder) {
        try (Stream<Path> all = Files.walk(folder)) {
            all.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (IOException | UncheckedIOException e) {
            folder.toFile().deleteOnExit(); // it is deleted when temporary files are cleaned up
        }
    }
}

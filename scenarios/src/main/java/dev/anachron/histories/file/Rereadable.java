package dev.anachron.histories.file;

import dev.anachron.result.InputFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/**
 * A file that can be read several times, even if it is a pipe: the content of a pipe is kept in
 * memory.
 */
public final class Rereadable {
    private final Path path;
    private byte @Nullable [] piped;

    public Rereadable(Path path) {
        this.path = path;
        InputFiles.add(path);
    }

    /** The name for messages. */
    String name() {
        return path.toString();
    }

    InputStream open() throws IOException {
        if (piped == null
                && Files.readAttributes(path, BasicFileAttributes.class).isOther()) {
            piped = Files.readAllBytes(path);
        }
        return piped == null ? Files.newInputStream(path) : new ByteArrayInputStream(piped);
    }
}

package dev.anachron.page;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;

/**
 * The simulator for web browsers, a file beside Anachron's jar. The module
 * {@code scenarios/browser} builds it. Without it, pages cannot run scenarios.
 */
public enum EngineFile {
    WEBASSEMBLY("engine.wasm.lzma"),
    /** For browsers without WebAssembly GC. */
    JAVASCRIPT("engine.js.lzma");

    private final String file;

    EngineFile(String file) {
        this.file = file;
    }

    /** The path of the file, which may not exist. */
    public Path path() {
        return Installation.beside(file);
    }

    public boolean isThere() {
        return Files.isRegularFile(path());
    }

    /** The content in base 64 (RFC 4648); empty if there is no such file. */
    String letters() {
        try {
            return isThere() ? Base64.getEncoder().encodeToString(Files.readAllBytes(path())) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

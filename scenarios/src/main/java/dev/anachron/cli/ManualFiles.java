package dev.anachron.cli;

import dev.anachron.run.Version;
import dev.anachron.teach.manual.Manual;
import dev.anachron.teach.manual.ManualSources;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Writes the manual as a site has it. The build puts it into the packages. */
public final class ManualFiles {
    private ManualFiles() {}

    /** Writes into the folder that is the only argument. */
    public static void main(String[] folder) throws IOException {
        for (var entry : Manual.files(ManualSources.shipped(), Version.text()).entrySet()) {
            Path file = Path.of(folder[0], entry.getKey());
            Files.createDirectories(Objects.requireNonNull(file.getParent()));
            Files.write(file, entry.getValue().bytes());
        }
    }
}

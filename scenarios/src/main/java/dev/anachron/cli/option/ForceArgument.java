package dev.anachron.cli.option;

import dev.anachron.result.CannotWriteException;
import dev.anachron.result.WholeFile;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option of every command that writes a single file. */
public final class ForceArgument {
    @Option(names = "--force", description = "Replace FILE even if it has other content.")
    boolean force;

    /** See {@link WholeFile#at}. */
    public WholeFile file(Path named, String beginning) throws CannotWriteException {
        return WholeFile.at(named, beginning, force);
    }
}

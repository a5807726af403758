package dev.anachron.cli.search;

import dev.anachron.cli.option.ForceArgument;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.picture.render.Pictures;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.JUnitXml;
import dev.anachron.result.SweepJson;
import dev.anachron.search.sweep.SweepFiles;
import dev.anachron.sweep.Summary;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the results of a sweep, in addition to the files in its folder. */
final class SweepOutput {
    @Option(names = "--json", description = "Print summary.json and nothing else.")
    boolean json;

    @Option(
            names = "--details",
            description =
                    "Print all rows and columns of the tables, and a run to repeat for each violated promise.")
    boolean details;

    @Option(
            names = "--junit",
            paramLabel = "FILE",
            description = "Write the expectations as JUnit XML, too, for a build server.")
    @Nullable
    Path junit;

    @Mixin
    ForceArgument force;

    /** Checks before the first run that the report can be written. */
    void check() throws CannotWriteException {
        if (junit != null) {
            force.file(junit, JUnitXml.BEGINNING);
        }
    }

    /** Prints the requested output, and returns the exit code. */
    int tell(Terminal terminal, String title, Summary summary, Path folder)
            throws CannotWriteException {
        if (json) {
            byte[] bytes = SweepJson.summary(summary);
            terminal.out().print(new String(bytes, StandardCharsets.UTF_8));
        } else {
            new SweepText(terminal, summary).print(title, folder, details);
        }
        Pictures.missingLetters(summary.variables().question())
                .map(notice -> notice
                        + " The SVG files beside them, as --svg writes them for a run, have them.")
                .ifPresent(terminal::remark);
        if (junit != null) {
            force.file(junit, JUnitXml.BEGINNING).write(SweepFiles.junit(summary));
        }
        return Exit.of(summary.outcome());
    }
}

package dev.anachron.cli.result;

import dev.anachron.cli.option.OutputFolder;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.result.KeptTest;
import dev.anachron.result.StoredResult;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code anachron export-test}: keeps a result as a test that must stay the same. */
@Command(
        name = "export-test",
        description = "Keeps a result as a test, with its scenario, verdicts and events. 'anachron"
                + " test' repeats it.")
public final class ExportTestCommand extends Subcommand {
    @Parameters(paramLabel = "RESULT", description = "A result folder or its result.json.")
    Path result;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Where the test goes; tests/<scenario>/<seed> by default.")
    @Nullable
    Path out;

    @Override
    public Integer call() throws Exception {
        StoredResult stored = ResultSearch.read(result, "export-test");
        Path folder = out == null
                ? Path.of("tests", stored.scenario(), OutputFolder.nameOf(stored))
                : out;
        mayReplace(folder);
        KeptTest.keep(stored, folder);
        terminal().out().println("Test: " + folder);
        return Exit.OK;
    }
}

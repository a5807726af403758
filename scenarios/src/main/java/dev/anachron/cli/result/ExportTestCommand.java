package dev.anachron.cli.result;

import dev.anachron.cli.option.OutputFolder;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.result.KeptTest;
import dev.anachron.result.StoredResult;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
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

    @Option(names = "--force", description = "Replace a test that differs.")
    boolean force;

    @Override
    public Integer call() throws Exception {
        StoredResult stored = ResultSearch.read(result, "export-test");
        Path folder = out == null
                ? Path.of("tests", stored.scenario(), OutputFolder.nameOf(stored))
                : out;
        Set<String> unmet = new TreeSet<>();
        for (StoredResult.Variant variant : stored.variants()) {
            unmet.addAll(stored.unmet(variant));
        }
        KeptTest.keep(stored, folder, force);
        if (!unmet.isEmpty()) {
            terminal()
                    .remark("anachron: notice: this run did not meet 'expect' for "
                            + String.join(", ", unmet)
                            + ". Its test passes anyway, as long as the run stays the same.");
        }
        line("Test: " + folder);
        return Exit.OK;
    }
}

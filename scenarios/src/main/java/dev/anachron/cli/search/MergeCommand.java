package dev.anachron.cli.search;

import dev.anachron.cli.terminal.Terminal;
import dev.anachron.search.sweep.Merge;
import dev.anachron.sweep.Summary;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code anachron merge}: joins the parts of a sweep that ran on several machines. */
@Command(
        name = "merge",
        description = "Joins the parts of a sweep. The files are the same as those of the whole"
                + " sweep.")
public final class MergeCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "SWEEP",
            arity = "1..*",
            description = "The folders of all parts that 'anachron sweep --shard' made.")
    List<Path> parts;

    @Option(
            names = "--out",
            required = true,
            paramLabel = "DIR",
            description = "The folder for the whole sweep.")
    Path out;

    @Mixin
    SweepOutput output;

    @Spec
    CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        output.check();
        Summary summary = Merge.of(parts).into(out);
        return output.tell(Terminal.of(spec.commandLine()), summary, out);
    }
}

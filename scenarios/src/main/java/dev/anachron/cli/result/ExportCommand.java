package dev.anachron.cli.result;

import dev.anachron.cli.option.ForceArgument;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Headline;
import dev.anachron.cli.terminal.LinesTo;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.engine.Run;
import dev.anachron.export.Export;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Content;
import dev.anachron.result.StoredResult;
import dev.anachron.result.WholeFile;
import dev.anachron.run.Runs;
import dev.anachron.run.replay.Replay;
import dev.anachron.scenario.Scenario;
import dev.anachron.store.TraceStores;
import dev.anachron.text.Nearest;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code anachron export}: converts a result for other tools. */
@Command(
        name = "export",
        description = "Converts a result to the format of another tool. This repeats the run.")
public final class ExportCommand extends Subcommand {
    @Parameters(paramLabel = "RESULT", description = "A result folder or its result.json.")
    Path result;

    @Option(
            names = "--format",
            defaultValue = "",
            paramLabel = "FORMAT",
            description = "csv (spreadsheets), jepsen (Jepsen, Knossos), perfetto (Perfetto,"
                    + " chrome://tracing), plume (Plume, AWDIT), porcupine (its viewer), shiviz"
                    + " (ShiViz).")
    String format;

    @Option(
            names = "--variant",
            paramLabel = "NAME",
            description = "The variant; by default the first.")
    @Nullable
    String variant;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "The file; standard output by default.")
    @Nullable
    Path out;

    @Mixin
    ForceArgument force;

    @Override
    public Integer call() throws Exception {
        Terminal terminal = terminal();
        Export export = export();
        StoredResult stored = ResultSearch.read(result, "export");
        WholeFile file = out == null ? null : force.file(out, export.beginning());
        try (TraceStores stores = new TraceStores(stored.folder(), TraceStores.IN_MEMORY)) {
            StoredResult.Variant wanted = stored.variant(variant);
            Scenario scenario = Replay.load(stored, List.of(wanted.name())).scenario();
            Headline progress = new Headline(terminal, false);
            Run run = Runs.simulate(scenario, Runs.Simulator.keeping(stores), progress)
                    .getFirst()
                    .run();
            if (!run.trace().hash().equals(wanted.traceHash())) {
                terminal.remark("anachron: warning: Anachron " + stored.version()
                        + " made this result, and its run comes out differently now; this"
                        + " version's run is exported, and 'anachron replay' shows the"
                        + " difference");
            }
            if (file == null) {
                print(export.of(run), terminal.out());
            } else {
                file.write(export.of(run));
            }
        }
        return Exit.OK;
    }

    private Export export() {
        List<String> names = Export.ALL.stream().map(Export::name).toList();
        return Export.ALL.stream()
                .filter(export -> export.name().equals(format))
                .findFirst()
                .orElseThrow(() -> format.isEmpty()
                        ? usage("missing --format; expected " + Nearest.oneOf(names))
                        : unknown("format", format, names));
    }

    private static void print(Content content, PrintWriter to) throws CannotWriteException {
        try (LinesTo lines = new LinesTo(to)) {
            content.writeTo(lines);
        } catch (IOException e) {
            throw new CannotWriteException("cannot write to standard output: " + e.getMessage());
        }
    }
}

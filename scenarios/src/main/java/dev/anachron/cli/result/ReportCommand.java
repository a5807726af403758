package dev.anachron.cli.result;

import dev.anachron.cli.option.ChartArguments;
import dev.anachron.cli.option.ForceArgument;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.cli.terminal.WorkLine;
import dev.anachron.page.PageView;
import dev.anachron.page.ReportPage;
import dev.anachron.result.RenderedFiles;
import dev.anachron.result.ReportJson;
import dev.anachron.result.ResultFolder;
import dev.anachron.result.StoredResult;
import dev.anachron.result.WholeFile;
import dev.anachron.run.Embedded;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code anachron report}: creates the page and the charts of a stored result again, without a run.
 */
@Command(
        name = "report",
        description = {
            "Creates the report of a result again, without a run: in its place, or in another file.",
            "For several results it creates one page, with their variants side by side."
        })
public final class ReportCommand extends Subcommand {
    @Parameters(
            paramLabel = "RESULT",
            arity = "1..*",
            description = "Result folders or their result.json.")
    List<Path> results = new ArrayList<>();

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description =
                    "Where the page goes, without charts beside it; by default it takes the place"
                            + " of report.html in the result.")
    @Nullable
    Path out;

    @Option(names = "--open", description = "Open the page in the browser.")
    boolean open;

    @Mixin
    ChartArguments charts;

    @Mixin
    ForceArgument force;

    @Override
    public Integer call() throws Exception {
        if (out != null && charts.given()) {
            throw usage(
                    "--charts and --svg are for charts in the result; --out writes the page alone");
        }
        List<StoredResult> stored = ResultSearch.readAll(results, "report");
        Path page = stored.size() == 1 ? single(stored.getFirst()) : several(stored);
        SideBySide.present(page, open, terminal());
        return Exit.OK;
    }

    private Path single(StoredResult stored) throws Exception {
        PageView page = WorkLine.during(terminal(), "writing the page", () -> writePage(stored));
        if (out != null) {
            return out;
        }
        List<String> variants =
                stored.variants().stream().map(StoredResult.Variant::name).toList();
        charts.tellMissing(stored.folder(), variants, terminal());
        charts.tellMissingLetters(stored.folder(), page.question() + page.bareAnswer(), terminal());
        return stored.folder().resolve("report.html");
    }

    private PageView writePage(StoredResult stored) throws Exception {
        WholeFile file = out == null ? null : force.file(out, ReportPage.BEGINNING);
        ReportJson.Stored page = ReportJson.stored(stored);
        String request = Embedded.ofStored(page.request(), stored);
        if (file == null) {
            ResultFolder.renew(stored, RenderedFiles.of(page.page(), request, charts.rendering()));
        } else {
            file.write(RenderedFiles.html(page.page(), request, charts.lesson));
        }
        return page.page();
    }

    private Path several(List<StoredResult> stored) throws Exception {
        if (out == null) {
            throw usage("several results make one page; say --out FILE");
        }
        WholeFile file = force.file(out, ReportPage.BEGINNING);
        new SideBySide(stored).write(file, List.of());
        return out;
    }
}

package dev.anachron.cli.result;

import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.result.StoredResult;
import dev.anachron.result.WholeFile;
import dev.anachron.run.replay.Comparison;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code anachron compare}: finds the first difference between two runs, and compares their
 * results.
 */
@Command(
        name = "compare",
        description = {
            "Shows the differences between runs: settings, the first different event, and verdicts.",
            "For one result, each variant is compared with the first; for several, each result with"
                    + " the first, variant by variant. --twin runs a scenario with and without a"
                    + " change, and compares these runs."
        })
public final class CompareCommand extends Subcommand {
    @Parameters(
            paramLabel = "RESULT",
            arity = "0..*",
            description = "Result folders or their result.json.")
    List<Path> results = new ArrayList<>();

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Write all of them side by side as one page, too.")
    @Nullable
    Path out;

    @Option(names = "--open", description = "Open that page in the browser.")
    boolean open;

    @Mixin
    TwinArguments twin;

    @Override
    public Integer call() throws Exception {
        String complaint = twin.complaint(!results.isEmpty(), out != null);
        if (!complaint.isEmpty()) {
            throw usage(complaint);
        }
        if (twin.scenario != null) {
            return twin.compare(terminal()) ? Exit.OK : Exit.NOT_MET;
        }
        if (results.isEmpty()) {
            throw usage("missing RESULT, or --twin SCENARIO --set PATH=VALUE");
        }
        if (open && out == null) {
            throw usage("--open needs a page: say --out FILE");
        }
        List<StoredResult> stored = new ArrayList<>();
        for (Path result : results) {
            stored.add(StoredResult.read(result));
        }
        WholeFile file = out == null ? null : WholeFile.at(out);
        SideBySide page = out == null ? null : new SideBySide(stored);
        List<Comparison> comparisons = new ArrayList<>();
        for (Comparison.Pair pair : Comparison.pairs(stored)) {
            comparisons.add(Comparison.of(pair));
            print(comparisons.get(comparisons.size() - 1));
        }
        if (out != null && file != null && page != null) {
            page.write(file, comparisons);
            SideBySide.present(out, open, terminal());
        }
        return comparisons.stream().allMatch(Comparison::same) ? Exit.OK : Exit.NOT_MET;
    }

    private void print(Comparison comparison) {
        ComparisonText text = new ComparisonText(terminal());
        StoredResult.Variant first = comparison.first().variant();
        StoredResult.Variant second = comparison.second().variant();
        text.side("A", first.name(), run(comparison.first().result()));
        text.side("B", second.name(), run(comparison.second().result()));
        text.settings(comparison.settings());
        text.traces(comparison.parting(), first.traceHash(), second.traceHash());
        text.verdicts(first.beside(second), second.beside(first));
        text.numbers(first.numbers(), second.numbers());
        text.line("");
    }

    private static String run(StoredResult result) {
        return result.scenario() + " · seed " + result.seed() + " · Anachron " + result.version()
                + " · " + result.folder();
    }
}

package dev.anachron.cli.result;

import dev.anachron.cli.option.ForceArgument;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.FittedTable;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.page.ReportPage;
import dev.anachron.result.StoredResult;
import dev.anachron.result.WholeFile;
import dev.anachron.run.Judgement;
import dev.anachron.run.replay.ComparedNumbers;
import dev.anachron.run.replay.Comparison;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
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
            "Shows the differences between runs: settings, the first different event, verdicts, and the table of each.",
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

    @Mixin
    ForceArgument force;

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
        List<StoredResult> stored = ResultSearch.readAll(results, "compare");
        WholeFile file = out == null ? null : force.file(out, ReportPage.BEGINNING);
        SideBySide page = out == null ? null : new SideBySide(stored);
        List<Comparison> comparisons = new ArrayList<>();
        for (Comparison.Pair pair : Comparison.pairs(stored)) {
            if (!comparisons.isEmpty()) {
                line("");
            }
            comparisons.add(Comparison.of(pair));
            print(comparisons.getLast());
            if (stored.size() > 1) {
                printTable(new TreeMap<>(Map.of("A", pair.first(), "B", pair.second())));
            }
        }
        if (stored.size() == 1) {
            Map<String, Comparison.Side> variants = new LinkedHashMap<>();
            comparisons.stream()
                    .flatMap(comparison -> Stream.of(comparison.first(), comparison.second()))
                    .forEach(side -> variants.put(side.variant().name(), side));
            printTable(variants);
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
        text.side("A", first.name(), origin(comparison.first().result()));
        text.side("B", second.name(), origin(comparison.second().result()));
        text.settings(comparison.settings());
        text.traces(comparison.parting(), first.traceHash(), second.traceHash());
        text.differences("verdicts", words(first.beside(second)), words(second.beside(first)));
        text.differences("numbers", first.numbers(), second.numbers());
    }

    private static Map<String, String> words(SortedMap<String, String> verdicts) {
        verdicts.replaceAll((promise, verdict) -> Judgement.word(verdict));
        return verdicts;
    }

    private void printTable(Map<String, Comparison.Side> sides) throws IOException {
        ComparedNumbers.ofStored(sides, FittedTable.room(terminal(), true))
                .ifPresentOrElse(
                        table -> FittedTable.print(table, terminal()),
                        () -> say(
                                "These runs cannot be repeated here for a table; result.json has their numbers."));
    }

    private static String origin(StoredResult result) {
        return result.scenario() + " · seed " + result.seed() + " · Anachron " + result.version()
                + " · " + result.folder();
    }
}

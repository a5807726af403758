package dev.anachron.cli.result;

import dev.anachron.cli.terminal.Browser;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.page.PageView;
import dev.anachron.page.ReportPage;
import dev.anachron.page.SideBySideView;
import dev.anachron.page.SideBySideView.Parting;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Content;
import dev.anachron.result.DamagedResultException;
import dev.anachron.result.ReportJson;
import dev.anachron.result.StoredResult;
import dev.anachron.result.TraceLine;
import dev.anachron.result.WholeFile;
import dev.anachron.run.replay.Comparison;
import dev.anachron.run.replay.TraceDivergence;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes several stored results as one page. */
final class SideBySide {
    private final List<StoredResult> results;
    private final List<PageView> pages = new ArrayList<>();

    /** Reads all pages, so that errors are found before any other work. */
    SideBySide(List<StoredResult> results) throws DamagedResultException {
        this.results = results;
        for (StoredResult result : results) {
            pages.add(ReportJson.read(result));
        }
    }

    /** Writes the page, with the first differences of the runs if they are known. */
    void write(WholeFile file, List<Comparison> comparisons) throws CannotWriteException {
        List<Parting> partings = comparisons.stream().map(this::parting).toList();
        file.write(Content.of(ReportPage.html(SideBySideView.of(pages, partings))));
    }

    /** Prints the path of the page, and opens it on request. */
    static void present(Path file, boolean open, Terminal terminal) {
        terminal.line("Report: " + file);
        if (open) {
            Browser.open(file, terminal);
        }
    }

    private Parting parting(Comparison comparison) {
        Optional<TraceDivergence> parting = comparison.parting();
        return new Parting(
                name(comparison.first()),
                name(comparison.second()),
                comparison.settings(),
                parting.map(divergence -> divergence.atNanos() / 1e9).orElse(Double.NaN),
                parting.map(divergence -> describe(divergence, comparison))
                        .orElse(List.of(
                                comparison.same()
                                        ? "They are the same."
                                        : "Their events read the same.")));
    }

    private List<String> describe(TraceDivergence parting, Comparison comparison) {
        List<String> text = new ArrayList<>();
        text.add(parting.sentence());
        parting.common().forEach(line -> text.add("both: " + line));
        add(text, name(comparison.first()), parting.first());
        add(text, name(comparison.second()), parting.second());
        return text;
    }

    private static void add(List<String> text, String name, List<TraceLine> lines) {
        lines.forEach(line -> text.add(name + ": " + line));
        if (lines.isEmpty()) {
            text.add(name + ": (the trace ends here)");
        }
    }

    private String name(Comparison.Side side) {
        int number = results.indexOf(side.result());
        return SideBySideView.name(results.size(), number, side.variant().name());
    }
}

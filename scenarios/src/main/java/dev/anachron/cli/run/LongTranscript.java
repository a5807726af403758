package dev.anachron.cli.run;

import dev.anachron.answer.RunTable;
import dev.anachron.base.ControlCharacters;
import dev.anachron.cli.terminal.FittedTable;
import dev.anachron.cli.terminal.Layout;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.report.content.Report;
import dev.anachron.report.content.SetUpLine;
import dev.anachron.run.VariantDescription;

/**
 * Prints all verdicts and stories of all variants, the whole table, and the answer below its
 * question.
 */
public final class LongTranscript {
    private final Terminal terminal;
    private final Report report;
    private final Layout layout;
    private final Transcript parts;

    public LongTranscript(Terminal terminal, Report report) {
        this.terminal = terminal;
        this.report = report;
        this.layout = Layout.wrapping(terminal);
        this.parts = new Transcript(terminal, layout);
    }

    public void print() {
        ClosingAnswer answer = new ClosingAnswer(terminal, report);
        boolean repeatsQuestion =
                answer.exists() && !report.scenario().question().isBlank();
        if (!repeatsQuestion) {
            printSetUp();
        }
        Transcript all = new Transcript(terminal, Layout.unlimited(terminal));
        report.variants()
                .forEach(judged -> all.variant(
                        judged,
                        report.summary(),
                        VariantDescription.besidesChanges(
                                judged.variant(), report.scenario().variants())));
        FittedTable.print(RunTable.of(report, FittedTable.room(terminal, true)), terminal);
        parts.conclusion(report).ifPresent(layout::line);
        SlideLines.automatic(report).ifPresent(line -> {
            layout.line("To aim a slide, copy this choice of arrows into the file and change it:");
            terminal.line(line);
        });
        answer.print(() -> {
            if (repeatsQuestion) {
                layout.line(report.scenario().question().strip());
                printSetUp();
            }
        });
    }

    private void printSetUp() {
        String line =
                SetUpLine.OfVariants.of(report.variants()).heading(text -> layout.fits(text, 3));
        if (!line.isEmpty()) {
            layout.line(terminal.faint(ControlCharacters.escaped(line)));
        }
    }
}

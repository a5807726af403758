package dev.anachron.cli.run;

import dev.anachron.answer.Answer;
import dev.anachron.cli.terminal.Layout;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.report.content.Report;

/** Prints the answer to a scenario's question below the table of results, after its caveats. */
final class ClosingAnswer {
    private final Terminal terminal;
    private final String caveats;
    private final String text;

    ClosingAnswer(Terminal terminal, Report report) {
        Answer answer = Answer.of(report);
        this.terminal = terminal;
        this.caveats = answer.more();
        // A question always gets its answer, even if that only repeats the table.
        this.text =
                answer.belowTable().isEmpty() && !report.scenario().question().isBlank()
                        ? answer.text()
                        : answer.belowTable();
    }

    boolean exists() {
        return !text.isEmpty();
    }

    /** @param heading prints the lines directly above the answer */
    void print(Runnable heading) {
        Layout layout = Layout.wrapping(terminal);
        if (!caveats.isEmpty()) {
            layout.line("");
            layout.line(terminal.doubtful(caveats));
        }
        if (exists()) {
            layout.line("");
            heading.run();
            layout.line(terminal.bold(text.replace('\n', ' ')));
        }
    }
}

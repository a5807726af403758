package dev.anachron.cli.result;

import dev.anachron.cli.terminal.Layout;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.result.TraceLine;
import dev.anachron.run.replay.TraceDivergence;

import java.util.List;

/**
 * Prints the first difference between two traces: their common events once, then the continuation
 * of each.
 *
 * @param first the name of the first trace
 */
record Partings(Terminal terminal, String first, String second) {

    void print(TraceDivergence divergence) {
        int width = Math.max(first.length(), second.length());
        String noName = " ".repeat(width);
        divergence.common().forEach(line -> line(noName, terminal.faint(line.toString())));
        lines(Layout.padded(first, width), divergence.first());
        lines(Layout.padded(second, width), divergence.second());
    }

    /** Prints only the first event of each side. */
    void printFirst(TraceDivergence divergence) {
        firstLine(first, divergence.first());
        firstLine(second, divergence.second());
    }

    private void firstLine(String traceName, List<TraceLine> lines) {
        Layout.wrapping(terminal)
                .line(
                        "    " + terminal.bold(traceName) + "  ",
                        lines.isEmpty()
                                ? "(the trace ends here)"
                                : lines.getFirst().toString().strip());
    }

    private void lines(String traceName, List<TraceLine> lines) {
        lines.forEach(line -> line(terminal.bold(traceName), line.toString()));
        if (lines.size() < TraceDivergence.AHEAD) {
            line(terminal.bold(traceName), "(the trace ends here)");
        }
    }

    private void line(String traceName, String text) {
        terminal.line("    " + traceName + "  " + text);
    }
}

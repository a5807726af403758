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

    void print(TraceDivergence parting) {
        int width = Math.max(first.length(), second.length());
        String shared = " ".repeat(width);
        parting.common().forEach(line -> line(shared, terminal.faint(line.toString())));
        lines(Layout.padded(first, width), parting.first());
        lines(Layout.padded(second, width), parting.second());
    }

    /** Prints only the first event of each side. */
    void printFirst(TraceDivergence parting) {
        firstLine(first, parting.first());
        firstLine(second, parting.second());
    }

    private void firstLine(String who, List<TraceLine> lines) {
        Layout.wrapping(terminal)
                .line(
                        "    " + terminal.bold(who) + "  ",
                        lines.isEmpty()
                                ? "(the trace ends here)"
                                : lines.getFirst().toString().strip());
    }

    private void lines(String who, List<TraceLine> lines) {
        lines.forEach(line -> line(terminal.bold(who), line.toString()));
        if (lines.size() < TraceDivergence.AHEAD) {
            line(terminal.bold(who), "(the trace ends here)");
        }
    }

    private void line(String who, String text) {
        terminal.line("    " + who + "  " + text);
    }
}

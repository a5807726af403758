package dev.anachron.cli.terminal;

import dev.anachron.check.Verdict.Status;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.Style;

/**
 * The two output streams of a command, with helpers that wrap sentences, colour words and show a
 * progress line.
 *
 * @param out the requested output
 * @param err progress and warnings
 * @param colours whether the output is a terminal that shows colours
 */
public record Terminal(PrintWriter out, PrintWriter err, boolean colours) {
    public static Terminal of(CommandLine command) {
        return new Terminal(command.getOut(), command.getErr(), showsColours());
    }

    /** Whether escape sequences work. The shell of an editor sets {@code TERM=dumb}. */
    public static boolean showsColours() {
        return Ansi.AUTO.enabled() && !"dumb".equals(System.getenv("TERM"));
    }

    /** Prints a line on standard output. */
    public void line(String text) {
        out.println(text);
    }

    /** Prints sentences, and breaks them to fit the terminal. */
    public void say(String text) {
        Layout.wrapping(this).indented(text);
    }

    /** Prints a line on standard error at once. */
    public void remark(String line) {
        err.println(line);
        err.flush();
    }

    /** Prints the paths of a result and of its page, if it has one. */
    public void result(Path folder, boolean withPage) {
        out.println("Result: " + folder);
        if (withPage) {
            out.println("Report: " + folder.resolve("report.html"));
        }
    }

    /**
     * Shows a line of progress in place of the last one. A line wider than the terminal is cut off,
     * since a second line could not be removed.
     */
    public void progress(String line) {
        err.print("\r\u001b[K" + (line.isEmpty() ? "" : "\u001b[?7l" + line + "\u001b[?7h"));
        err.flush();
    }

    public String bold(String text) {
        return styled(text, Style.bold);
    }

    public String good(String text) {
        return styled(text, Style.fg_green);
    }

    public String bad(String text) {
        return styled(text, Style.fg_red);
    }

    public String doubtful(String text) {
        return styled(text, Style.fg_yellow);
    }

    public String faint(String text) {
        return styled(text, Style.faint);
    }

    private String styled(String text, Style style) {
        return colours ? style.on() + text + Style.reset.on() : text;
    }

    public static String tooMuchMemory() {
        long mebibytes = Runtime.getRuntime().maxMemory() >> 20;
        return "more memory than Java may take (" + mebibytes + " MiB)";
    }

    /** The text in the colour of a verdict. */
    public String coloured(Status status, String text) {
        return switch (status) {
            case VALID -> good(text);
            case INVALID -> bad(text);
            case UNKNOWN -> doubtful(text);
        };
    }
}

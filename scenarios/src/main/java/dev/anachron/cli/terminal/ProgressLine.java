package dev.anachron.cli.terminal;

/**
 * Shows the progress of work with several parts on standard error: a bar on a terminal, otherwise
 * one line per part.
 */
public final class ProgressLine {
    private static final int WIDTH = 24;

    private final Terminal terminal;
    private final int count;

    public ProgressLine(Terminal terminal, int count) {
        this.terminal = terminal;
        this.count = count;
    }

    /** A bar for this share of the work. */
    public static String bar(long done, long all) {
        int full = (int) (WIDTH * done / Math.max(1, all));
        return "█".repeat(full) + "░".repeat(WIDTH - full);
    }

    /** The part with this index, from 0, begins. */
    public void starts(int index, String name) {
        if (terminal.colours()) {
            terminal.progress(bar(index, count) + " " + (index + 1) + "/" + count + " " + name);
        }
    }

    /** The part with this index, from 0, has done this share of its work, of which {@code what} tells more. */
    void reaches(int index, String name, double share, String what) {
        if (terminal.colours()) {
            terminal.progress(bar(Math.round(1_000 * (index + share)), 1_000L * count) + " "
                    + (index + 1) + "/" + count + " " + name + ", " + what);
        } else {
            terminal.err()
                    .println(
                            "running " + name + " (" + (index + 1) + " of " + count + "): " + what);
            terminal.err().flush();
        }
    }

    /** The part with this index, from 0, has ended. */
    public void ended(int index, String name, String what) {
        if (!terminal.colours()) {
            terminal.err()
                    .println("ran " + name + " (" + (index + 1) + " of " + count + "): " + what);
        } else if (index + 1 == count) {
            erase();
        }
    }

    /** Removes the bar before other output. */
    public void erase() {
        if (terminal.colours()) {
            terminal.progress("");
        }
    }
}

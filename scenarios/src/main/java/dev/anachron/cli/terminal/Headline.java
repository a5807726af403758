package dev.anachron.cli.terminal;

import dev.anachron.base.SimTime;
import dev.anachron.run.Progress;
import dev.anachron.run.Simulated;
import dev.anachron.run.Version;
import dev.anachron.scenario.Scenario;

import java.util.List;

/**
 * Prints the data for a repetition before the run begins, and then its progress: a bar on a
 * terminal, otherwise one line per variant. Both go to standard error.
 */
public final class Headline implements Progress {
    private static final long NOW_AND_THEN_NANOS = 200_000_000;
    /** Long work is worth a line in the log of a command without a terminal. */
    private static final long LONG_NANOS = 10_000_000_000L;

    private final Terminal terminal;
    private final boolean heading;
    private final List<String> sets;
    private final List<String> notices;
    private final long begunNanos = System.nanoTime();
    private long toldNanos = begunNanos;

    /**
     * Prepares the output.
     *
     * @param heading if false, only the progress is shown
     * @param sets the changes of {@code --set}
     * @param notices those of the loader
     */
    public Headline(Terminal terminal, boolean heading, List<String> sets, List<String> notices) {
        this.terminal = terminal;
        this.heading = heading;
        this.sets = sets;
        this.notices = notices;
    }

    /** A headline without changes. */
    public Headline(Terminal terminal, boolean heading) {
        this(terminal, heading, List.of(), List.of());
    }

    @Override
    public void begins(Scenario scenario) {
        notices.forEach(terminal.err()::println);
        if (heading) {
            terminal.out()
                    .println(terminal.bold(scenario.name()) + " · seed " + scenario.seed()
                            + " · Anachron " + Version.number());
            if (!sets.isEmpty()) {
                terminal.out().println("with " + String.join(", ", sets));
            }
            terminal.out().println(scenario.question());
            terminal.out().flush();
        }
    }

    @Override
    public void starts(int index, int count, Scenario.Variant variant) {
        new ProgressLine(terminal, count).starts(index, variant.name());
    }

    @Override
    public void reached(int index, int count, Scenario.Variant variant, long nanos) {
        long now = System.nanoTime();
        if (now - toldNanos > (terminal.colours() ? NOW_AND_THEN_NANOS : LONG_NANOS)) {
            toldNanos = now;
            long all = variant.setup().durationNanos();
            new ProgressLine(terminal, count)
                    .reaches(
                            index,
                            variant.name(),
                            (double) nanos / all,
                            SimTime.span(nanos) + " of " + SimTime.span(all) + " simulated");
        }
    }

    @Override
    public void judges() {
        works("judging");
    }

    @Override
    public void judged() {
        rests();
    }

    /** Says what is done next, if the command has taken long already. */
    public void works(String what) {
        if (System.nanoTime() - begunNanos < LONG_NANOS) {
            return;
        }
        if (terminal.colours()) {
            terminal.progress(what + " …");
        } else {
            terminal.err().println(what);
            terminal.err().flush();
        }
    }

    /** Removes what a terminal shows about the work, before other output. */
    public void rests() {
        new ProgressLine(terminal, 1).erase();
    }

    @Override
    public void ended(int index, int count, Simulated simulated) {
        String events = simulated.run().events() + " events";
        new ProgressLine(terminal, count).ended(index, simulated.variant().name(), events);
    }
}

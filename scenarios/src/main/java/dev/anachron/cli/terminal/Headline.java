package dev.anachron.cli.terminal;

import dev.anachron.base.ControlCharacters;
import dev.anachron.base.SimTime;
import dev.anachron.report.content.SetUpLine;
import dev.anachron.run.Progress;
import dev.anachron.run.Simulated;
import dev.anachron.run.Version;
import dev.anachron.scenario.FaultLine;
import dev.anachron.scenario.Scenario;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Prints the heading of a run before it begins: the scenario's name, seed, set-up, changes and
 * question. Then it shows the run's progress.
 */
public final class Headline implements Progress {
    private final Terminal terminal;
    private final boolean heading;
    private final String title;
    private final List<String> sets;
    private final List<String> notices;
    private final ProgressLine line;
    private boolean showsSetUp;
    private List<Scenario.Variant> allVariants = List.of();
    private @Nullable WorkLine work;

    /**
     * Prepares the output.
     *
     * @param heading if false, only the progress is shown
     * @param title the scenario's name as its author wrote it; empty for the name of its folder
     * @param sets the changes of {@code --set}
     * @param notices the loader's notices about the scenario
     */
    public Headline(
            Terminal terminal,
            boolean heading,
            String title,
            List<String> sets,
            List<String> notices) {
        this.terminal = terminal;
        this.heading = heading;
        this.title = title;
        this.sets = sets;
        this.notices = notices;
        this.line = new ProgressLine(terminal);
    }

    /** A headline without changes. */
    public Headline(Terminal terminal, boolean heading) {
        this(terminal, heading, "", List.of(), List.of());
    }

    /**
     * @param wanted whether the heading names the set-up instead of Anachron's version
     * @param all the variants of the scenario, even if they do not run
     */
    public Headline withSetUp(boolean wanted, List<Scenario.Variant> all) {
        allVariants = all;
        showsSetUp = wanted;
        return this;
    }

    @Override
    public void begins(Scenario scenario) {
        withoutQuestion(scenario);
        if (heading && !scenario.question().isEmpty()) {
            Layout.wrapping(terminal).line(scenario.question());
            terminal.out().flush();
        }
    }

    /**
     * Prints the notices, a warning if the run is too large, and the heading without the question.
     */
    public void withoutQuestion(Scenario scenario) {
        notices.forEach(terminal::remark);
        RunSize.warn(
                scenario.variants().stream()
                        .mapToDouble(variant -> RunSize.requests(variant.setup()))
                        .sum(),
                terminal);
        if (heading) {
            Layout layout = Layout.wrapping(terminal);
            String start = terminal.bold(
                            title.isEmpty() ? scenario.name() : ControlCharacters.escaped(title))
                    + " · seed " + scenario.seed();
            int lines = FaultLine.ofAll(scenario.variants()).isEmpty() ? 2 : 3;
            String words = showsSetUp
                    ? SetUpLine.OfVariants.among(scenario.variants())
                            .heading(text -> layout.fits(start + " · " + text, lines))
                    : "Anachron " + Version.number();
            String rest =
                    FaultLine.joined(words, FaultLine.ofControls(scenario.variants(), allVariants));
            layout.line(start + (rest.isEmpty() ? "" : " · " + ControlCharacters.escaped(rest)));
            if (!sets.isEmpty()) {
                layout.line("with " + String.join(", ", sets));
            }

            terminal.out().flush();
        }
    }

    @Override
    public void starts(int index, int count, Scenario.Variant variant) {
        line.starts(index, count, variant.name());
    }

    @Override
    public void reached(int index, int count, Scenario.Variant variant, long nanos) {
        long all = variant.setup().durationNanos();
        line.update(
                Math.round(1_000 * (index + (double) nanos / all)),
                1_000L * count,
                () -> (index + 1) + "/" + count + " " + variant.name() + ", " + SimTime.span(nanos)
                        + " of " + SimTime.span(all) + " simulated");
    }

    @Override
    public void judges() {
        works("judging");
    }

    @Override
    public void blames() {
        works("blaming");
    }

    @Override
    public void judged() {
        rests();
    }

    /** Says what is done next, which is shown if it takes long. {@link #rests} must follow. */
    public synchronized void works(String what) {
        if (work == null) {
            work = WorkLine.onTerminal(terminal, what);
        } else {
            work.next(what);
        }
    }

    /** Erases the progress line, before other output. */
    public synchronized void rests() {
        if (work != null) {
            work.close();
            work = null;
        }
        line.erase();
    }

    @Override
    public void ended(int index, int count, Simulated simulated) {
        if (index + 1 == count) {
            line.erase();
        }
    }
}

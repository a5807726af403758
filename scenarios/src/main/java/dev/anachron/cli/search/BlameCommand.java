package dev.anachron.cli.search;

import dev.anachron.base.SimTime;
import dev.anachron.cli.option.PromiseArgument;
import dev.anachron.cli.option.ScenarioArguments;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.engine.Run.FaultReport;
import dev.anachron.load.Loaded;
import dev.anachron.report.Blame;
import dev.anachron.report.BlameText;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Missed;
import dev.anachron.run.Judgement;
import dev.anachron.run.Runs;
import dev.anachron.run.Shell;
import dev.anachron.run.blame.Blaming;
import dev.anachron.run.blame.Missing;
import dev.anachron.store.TraceStores;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code anachron blame}: finds the faults that a violation needs. */
@Command(
        name = "blame",
        description = "Finds the faults that a violation needs, by repeating the run without some"
                + " of them.")
public final class BlameCommand implements Callable<Integer> {
    @Mixin
    ScenarioArguments arguments;

    @Mixin
    PromiseArgument promise;

    @Option(
            names = "--messages",
            description =
                    "Also find the messages that would have prevented it, among those that were"
                            + " lost or late.")
    boolean messages;

    @Spec
    CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        Loaded loaded = arguments.load();
        try (TraceStores stores = TraceStores.temporary()) {
            List<Judged> variants = Judgement.check(Runs.simulate(
                    loaded.scenario(),
                    Runs.Simulator.keeping(stores),
                    arguments.headline(terminal(), true)));
            if (variants.stream().allMatch(judged -> promise.broken(judged).isEmpty())) {
                throw promise.nothing(arguments, loaded.scenario().seed());
            }
            for (Judged judged : variants) {
                Optional<Finding> broken = promise.broken(judged);
                if (broken.isPresent()) {
                    Judged blamed = Blaming.of(judged, broken.get());
                    print(messages ? Missing.of(blamed, broken.get()) : blamed, broken.get());
                }
            }
        }
        return Exit.OK;
    }

    private void print(Judged judged, Finding broken) {
        Blame blame = Objects.requireNonNull(judged.blame());
        line("");
        line(terminal().bold(judged.variant().name()) + ": " + PromiseArgument.text(judged, broken)
                + " " + terminal().bad("violated"));
        line("  " + BlameText.of(blame));
        for (int suspect = 0; suspect < blame.suspects().size(); suspect++) {
            int one = suspect;
            boolean always =
                    blame.enough().stream().allMatch(way -> way.isEmpty() || way.contains(one));
            String role = !blame.needs(suspect) ? "innocent " : always ? "needed   " : "one of   ";
            line("    " + role + " " + told(blame.suspects().get(suspect).fault()));
        }
        Missed missed = blame.missed();
        if (missed != null) {
            missed.messages().forEach(message -> line("    missed    " + message.text()));
        }
        if (blame.runs() > 0) {
            line("  Found by " + blame.runs() + (blame.runs() == 1 ? " run" : " runs")
                    + " of the same with fewer faults.");
        }
        if (missed != null && missed.runs() > 0) {
            line("  Found by " + missed.runs() + (missed.runs() == 1 ? " run" : " runs")
                    + " in which messages came through.");
        }
        if (missed != null && missed.messages().size() == 1) {
            line("  The same with it: " + with(missed.messages().get(0), judged));
        }
    }

    private String with(Missed.Message message, Judged judged) {
        List<String> sets = new ArrayList<>(arguments.sets);
        sets.add("faults.+=" + message.spared());
        return Shell.command(
                "anachron run " + Shell.quoted(arguments.scenario) + " --seed "
                        + judged.run().seed(),
                List.of(judged.variant().name()),
                sets);
    }

    private static String told(FaultReport fault) {
        String until = fault.untilNanos() == fault.atNanos()
                ? ""
                : " until " + SimTime.span(fault.untilNanos());
        return fault.what() + ", at " + SimTime.span(fault.atNanos()) + until;
    }

    private void line(String text) {
        terminal().out().println(text);
    }

    private Terminal terminal() {
        return Terminal.of(spec.commandLine());
    }
}

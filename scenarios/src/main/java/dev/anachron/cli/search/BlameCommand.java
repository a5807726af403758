package dev.anachron.cli.search;

import dev.anachron.base.Counts;
import dev.anachron.base.SimTime;
import dev.anachron.cli.option.PromiseArgument;
import dev.anachron.cli.option.PromiseArgument.Broken;
import dev.anachron.cli.option.ScenarioArguments;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.cli.terminal.WorkLine;
import dev.anachron.load.Loaded;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.blame.Blame;
import dev.anachron.report.blame.BlameText;
import dev.anachron.report.blame.Missed;
import dev.anachron.run.Shell;
import dev.anachron.run.blame.Blaming;
import dev.anachron.run.blame.Missing;
import dev.anachron.store.TraceStores;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code anachron blame}: finds the faults that a violation needs. */
@Command(
        name = "blame",
        description = "Finds the faults that a violation needs, by repeating the run without some"
                + " of them.")
public final class BlameCommand extends Subcommand {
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

    @Override
    public Integer call() throws Exception {
        Loaded loaded = arguments.load();
        try (TraceStores stores = TraceStores.temporary()) {
            for (Broken broken : promise.run(arguments, loaded, stores, terminal())) {
                Judged blamed = WorkLine.during(terminal(), "blaming", () -> blamed(broken));
                print(blamed, broken.finding());
            }
        }
        return Exit.OK;
    }

    private Judged blamed(Broken broken) {
        Judged blamed = Blaming.of(broken.judged(), broken.finding());
        return messages ? Missing.of(blamed, broken.finding()) : blamed;
    }

    private void print(Judged judged, Finding broken) {
        Blame blame = Objects.requireNonNull(judged.blame());
        line("");
        say(terminal().bold(judged.variant().name()) + ": " + PromiseArgument.text(judged, broken)
                + " " + terminal().bad("violated"));
        say("  " + BlameText.of(blame));
        for (int suspect = 0; suspect < blame.suspects().size(); suspect++) {
            int index = suspect;
            boolean inEverySet = blame.enough().stream()
                    .allMatch(faultSet -> faultSet.isEmpty() || faultSet.contains(index));
            String role =
                    !blame.needs(suspect) ? "innocent " : inEverySet ? "needed   " : "one of   ";
            say("    " + role + " " + withTimes(blame.suspects().get(suspect).fault()));
        }
        Missed missed = blame.missed();
        if (missed != null) {
            missed.messages().forEach(message -> say("    missed    " + message.text()));
        }
        if (blame.runs() > 0) {
            say("  Found by " + Counts.of(blame.runs(), "run") + " of the same with fewer faults.");
        }
        if (missed != null && missed.runs() > 0) {
            say("  Found by " + Counts.of(missed.runs(), "run")
                    + " in which messages came through.");
        }
        if (missed != null && missed.messages().size() == 1) {
            line("  The same with it: " + commandSparing(missed.messages().getFirst(), judged));
        }
    }

    private String commandSparing(Missed.Message message, Judged judged) {
        List<String> sets = new ArrayList<>(arguments.sets);
        sets.add("faults.+=" + message.spared());
        return Shell.command(
                "anachron run " + Shell.quoted(arguments.scenario) + " --seed "
                        + judged.run().seed(),
                List.of(judged.variant().name()),
                sets);
    }

    private static String withTimes(FaultReport fault) {
        String until = fault.untilNanos() == fault.atNanos()
                ? ""
                : " until " + SimTime.span(fault.untilNanos());
        return fault.label() + ", at " + SimTime.span(fault.atNanos()) + until;
    }
}

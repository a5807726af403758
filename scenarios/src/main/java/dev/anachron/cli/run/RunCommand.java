package dev.anachron.cli.run;

import dev.anachron.cli.option.ChartArguments;
import dev.anachron.cli.option.ScenarioArguments;
import dev.anachron.cli.terminal.Browser;
import dev.anachron.cli.terminal.EarlierFiles;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Headline;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Source;
import dev.anachron.load.SweepLoader;
import dev.anachron.picture.render.Pictures;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Rendering;
import dev.anachron.result.ResultDraft;
import dev.anachron.result.ResultFolder;
import dev.anachron.result.ResultJson;
import dev.anachron.result.ShutdownHook;
import dev.anachron.run.Judgement;
import dev.anachron.run.ResultWriter;
import dev.anachron.run.Runs;
import dev.anachron.run.Shell;
import dev.anachron.run.Simulated;
import dev.anachron.run.Version;
import dev.anachron.run.blame.Blaming;
import dev.anachron.run.blame.Missing;
import dev.anachron.scenario.Scenario;
import dev.anachron.search.odds.ResampledRuns;
import dev.anachron.store.TraceStores;
import dev.anachron.text.Nearest;
import dev.anachron.trace.TraceEvent.Noted;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code anachron run}: loads a scenario, simulates and judges its variants, prints the transcript,
 * and writes the result folder with its page.
 */
@Command(name = "run", description = "Runs a scenario and writes its result folder.")
public final class RunCommand extends Subcommand {
    private static final String SIMULATOR = "simulator";
    private static final String REAL = "real";
    private static final String NO_FACTS =
            "Note: the nodes noted no facts, so only what clients saw was judged. Invariants, elections"
                    + " and\nlosses that no read shows need facts: see 'Facts' in the"
                    + " guides 'Programs as nodes' and 'Bring your own node'.";

    @Mixin
    ScenarioArguments arguments;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Where the result goes; out/<scenario>/<seed> by default.")
    @Nullable
    Path out;

    @Option(names = "--json", description = "Print result.json and nothing else.")
    boolean json;

    @Option(
            names = "--details",
            description =
                    "Print the verdicts, whole stories and all numbers of every variant, and the"
                            + " pictures' paths, in place of one screen.")
    boolean details;

    @Option(names = "--no-report", description = "Write neither report.html nor charts.")
    boolean noReport;

    @Option(names = "--open", description = "Open the report in the browser.")
    boolean open;

    @Option(
            names = "--blame",
            description =
                    "Repeat the run without some of the faults, to find those that a violation"
                            + " needs.")
    boolean blame;

    @Option(
            names = "--blame-messages",
            description = "As --blame, and also find the lost or late messages that would have"
                    + " prevented the violation.")
    boolean blameMessages;

    @Option(
            names = "--odds",
            description = "Repeat the run from many moments on with new random choices, to find the"
                    + " moments that decided a violation.")
    boolean odds;

    @Option(
            names = "--on",
            paramLabel = "WHERE",
            description =
                    "simulator (the default), or real: start installed servers of etcd, PostgreSQL or"
                            + " Redis, and compare them with the simulation in out/<scenario>/real.")
    String on = SIMULATOR;

    @Option(
            names = "--runs",
            paramLabel = "N",
            description = "With --on real, the number of real runs of each variant; 1 by default.")
    @Nullable
    Long runs;

    @Mixin
    ChartArguments charts;

    @Override
    public Integer call() throws Exception {
        checkOptions();
        if (on.equals(REAL)) {
            prepareToDraw();
            return new RunOnReal(this).call();
        }
        Loaded loaded = arguments.loadToStore();
        Path folder = chosenFolder(loaded.scenario());
        ResultFolder.check(folder, loaded.scenario().name());
        prepareToDraw();
        PagePreparation page = new PagePreparation(arguments, loaded.scenario().seed());
        if (!noReport) {
            page.start(rendering());
        }
        List<Scenario.Variant> allVariants = arguments.whole(loaded);
        Headline headline = arguments.headline(terminal(), !json).withSetUp(!details, allVariants);
        EarlierFiles earlier = EarlierFiles.in(folder);
        ShutdownHook onInterrupt = ShutdownHook.add(() -> {
            headline.rests();
            earlier.tellInterrupted(terminal().err());
        });
        // Long traces go to the disk of the result, which needs the space anyway.
        try (TraceStores stores = TraceStores.exclusive(ResultFolder.nearest(folder))) {
            List<Simulated> runs =
                    Runs.simulate(loaded.scenario(), simulator(loaded, stores), headline);
            try (ResultDraft draft =
                    ResultFolder.draft(folder, loaded.scenario().name())) {
                ResultWriter.start(runs, draft);
                Runs.Maker maker = new Runs.Maker(
                        Version.text(),
                        command(loaded, arguments.variants),
                        command(loaded, List.of()),
                        OwnProtocols.jars());
                Report report = Runs.report(
                                loaded.scenario(), runs, headline, this::explained, maker)
                        .among(allVariants);
                printResults(report);
                Report shown =
                        write(report, loaded, noReport ? "" : page.request(), headline, draft);
                onInterrupt.remove();
                earlier.tellReplaced(terminal().err());
                return printPaths(shown, loaded, draft.folder());
            }
        } finally {
            onInterrupt.remove();
        }
    }

    /**
     * Chooses whether the run records node states for the page. A user's nodes are asked only in a
     * second run, which shows whether asking changes them.
     */
    private Runs.Simulator simulator(Loaded loaded, TraceStores stores) {
        return noReport || !OwnProtocols.inUse().isEmpty()
                ? Runs.Simulator.keeping(stores)
                : Runs.Simulator.watchingShort(
                        stores, loaded.scenario().variants().size());
    }

    /** Finds out before a long run whether its report can be drawn. */
    private void prepareToDraw() throws CannotWriteException {
        if (noReport) {
            return;
        }
        try {
            Pictures.prepare();
        } catch (UncheckedIOException e) {
            throw new CannotWriteException(String.valueOf(e.getMessage()));
        }
    }

    private void checkOptions() {
        if (!on.equals(SIMULATOR) && !on.equals(REAL)) {
            throw usage("--on " + on + Nearest.expectation(on, List.of(REAL, SIMULATOR)));
        }
        if (runs != null && !on.equals(REAL)) {
            throw usage("--runs needs --on real; for many simulated runs, use 'anachron sweep'");
        }
        if (charts.lesson && noReport) {
            throw usage("--lesson needs the report that --no-report leaves out");
        }
        if (open && noReport) {
            throw usage("--open needs the report that --no-report leaves out");
        }
        if (noReport && charts.given()) {
            throw usage("--no-report leaves out the charts that --charts or --svg ask for");
        }
        rendering();
    }

    /** Adds explanations that need further runs, if they are requested. */
    private Judged explained(Judged judged) {
        Judged blamed = blame || blameMessages ? Blaming.of(judged) : judged;
        Judged missed = blameMessages ? Missing.of(blamed) : blamed;
        return odds ? ResampledRuns.of(missed) : missed;
    }

    private String command(Loaded loaded, List<String> variants) {
        return arguments.command("run", loaded.scenario().seed(), variants)
                + (blameMessages ? " --blame-messages" : blame ? " --blame" : "")
                + (odds ? " --odds" : "");
    }

    /**
     * Writes the result, and returns the report, with the node states of its page if it has one.
     */
    private Report write(
            Report report, Loaded loaded, String request, Headline headline, ResultDraft draft)
            throws CannotWriteException {
        headline.works(noReport ? "writing the result" : "writing the page");
        try {
            if (!noReport) {
                return showAndWrite(report, loaded, request, draft);
            }
            ResultWriter.finish(report, loaded, request, draft, Rendering.NOTHING);
            return report;
        } finally {
            headline.rests();
        }
    }

    /** Prints the paths of the result and the notes on its pictures; returns the exit code. */
    private int printPaths(Report report, Loaded loaded, Path folder)
            throws InvalidScenarioException, IOException {
        PrintWriter out = terminal().out();
        if (json) {
            out.print(ResultJson.text(report));
        } else if (SweepLoader.section(new Source("the scenario", loaded.resolvedYaml()))
                .isPresent()) {
            out.println("This was one seed and one setting. For the whole experiment:");
            out.println("  anachron sweep " + Shell.quoted(arguments.scenario));
        }
        if (!json && (details || noReport)) {
            out.println("Result: " + folder);
            ChartPaths.lines(report, folder).forEach(out::println);
            ChartPaths.steps(report, folder).forEach(out::println);
        }
        if (!noReport && (details || !arguments.hasShippedSlides())) {
            SlideLines.print(report, folder, terminal(), json);
        }
        if (!noReport && details) {
            SlideLines.tellCrowded(report, folder, terminal());
        }
        List<String> variants = report.variants().stream()
                .map(judged -> judged.variant().name())
                .toList();
        charts.tellMissing(folder, variants, terminal());
        charts.tellMissingLetters(folder, ChartPaths.textOfUser(report), terminal());
        announcePage(folder);
        return Exit.of(Judgement.outcome(report));
    }

    /**
     * Repeats the runs for the states that the page shows, then writes. This needs more memory than
     * the run. Without enough of it, the run is kept nevertheless. Returns the report with these
     * states.
     */
    private Report showAndWrite(Report report, Loaded loaded, String request, ResultDraft draft)
            throws CannotWriteException {
        try {
            Report shown = Runs.shown(report).withSets(arguments.sets);
            ResultWriter.finish(shown, loaded, request, draft, charts.rendering());
            return shown;
        } catch (OutOfMemoryError e) {
            draft.close();
            Path folder = draft.folder();
            ResultWriter.write(report, loaded, folder, Rendering.NOTHING);
            throw new CannotWriteException("the report needs " + Terminal.tooMuchMemory()
                    + ". The rest of the result is in " + folder
                    + ". Give Java more, for example ANACHRON_JAVA_OPTS=-Xmx8g ./anachron …, or leave"
                    + " the report out with --no-report.");
        }
    }

    /**
     * Prints the transcript. It comes before the files, since drawing the pictures takes longer
     * than judging.
     */
    private void printResults(Report report) {
        if (json) {
            return;
        } else if (details) {
            new LongTranscript(terminal(), report.withSets(arguments.sets)).print();
            line("");
            SimilarScenarios.hint(report, true).ifPresent(this::line);
        } else {
            new ShortTranscript(terminal(), report.withSets(arguments.sets)).print();
        }

        terminal().out().flush();
        if (!OwnProtocols.inUse().isEmpty() && notesNothing(report)) {
            terminal().remark(NO_FACTS);
        }
    }

    private static boolean notesNothing(Report report) {
        return report.variants().stream()
                .allMatch(judged ->
                        judged.run().trace().events().of(Noted.class).findAny().isEmpty());
    }

    private Rendering rendering() {
        return noReport ? Rendering.NOTHING : charts.rendering();
    }

    private void announcePage(Path folder) throws IOException {
        if (noReport) {
            return;
        }
        Path page = folder.resolve("report.html");
        if (!json) {
            line("Report: " + page + (details ? "" : ChartPaths.count(folder)));
        }
        tellLauncher(page);
        if (open) {
            Browser.open(page, terminal());
        }
    }

    /**
     * Tells the start script the path of the page, so that the script can add the simulator for
     * browsers once that is built.
     */
    private static void tellLauncher(Path page) {
        String note = System.getenv("ANACHRON_NOTE");
        if (note != null) {
            try {
                Files.writeString(Path.of(note), page.toAbsolutePath().toString());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private Path chosenFolder(Scenario scenario) throws IOException {
        if (out == null) {
            return arguments.defaultFolder(scenario.name(), scenario.seed(), terminal());
        }
        return out.toString().isEmpty() ? Path.of(".") : out;
    }
}

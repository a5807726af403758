package dev.anachron.cli.search;

import dev.anachron.cli.option.EngineArguments;
import dev.anachron.cli.option.OutputFolder;
import dev.anachron.cli.option.SweepArguments;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.Source;
import dev.anachron.load.document.ScenarioName;
import dev.anachron.load.yaml.Span;
import dev.anachron.result.SweepFolder;
import dev.anachron.search.parallel.Engine.Crew;
import dev.anachron.search.sweep.Experiment;
import dev.anachron.search.sweep.Plan;
import dev.anachron.search.sweep.Sweep;
import dev.anachron.search.sweep.SweepFiles;
import dev.anachron.search.sweep.Task;
import dev.anachron.search.sweep.Trials;
import dev.anachron.sweep.Design;
import dev.anachron.sweep.Design.Part;
import dev.anachron.sweep.RunLine.Ending;
import dev.anachron.sweep.Summary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code anachron sweep}: runs a scenario with many seeds, and with every combination of some
 * settings.
 */
@Command(
        name = "sweep",
        description =
                "Runs a scenario with many seeds and settings, and plots the result against the settings.")
public final class SweepCommand extends Subcommand {
    /** With {@code --until}, a scenario's own range of seeds is extended to this many. */
    private static final long MAX_SEEDS_UNTIL = 1000;

    @Parameters(
            paramLabel = "SCENARIO",
            description = "A name from 'anachron list', a YAML file, or a result folder.")
    String scenario;

    @Mixin
    SweepArguments arguments;

    @Mixin
    EngineArguments machines;

    @Option(
            names = "--variant",
            paramLabel = "NAME",
            description = "Run only this variant; may be given more than once.")
    List<String> variants = new ArrayList<>();

    @Option(
            names = "--set",
            paramLabel = "PATH=V1,V2,…",
            description =
                    "Change one value by its path in the YAML; with several values, or a range A..B, run each. If"
                            + " it is given more than once, run every combination.")
    List<String> sets = new ArrayList<>();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Where the result goes; out/<scenario>/seeds-<A>-<B> by default.")
    @Nullable
    Path out;

    @Option(names = "--resume", description = "Continue an interrupted sweep.")
    boolean resume;

    @Mixin
    SweepOutput output;

    @Override
    public Integer call() throws Exception {
        if (arguments.enough != null && !arguments.part.equals(Part.WHOLE)) {
            throw usage("--until needs to know all runs, and --shard has a part of them");
        }

        Source source = new Library().find(scenario);
        Experiment experiment =
                new Experiment(source, new Overrides(sets, null, variants), arguments.limits());
        Trials trials = experiment.trials();
        experiment.notices().forEach(terminal().err()::println);
        Plan plan =
                experiment.plan(scenario, seeds(experiment), arguments.part, arguments.enough());
        if (!arguments.enough().fits(plan.variables())) {
            throw usage(
                    "--until has another unit than the scenario's 'about'; expected for example ±5%");
        }
        Design design = plan.design();
        output.check();
        if (sets.isEmpty() || resume) {
            OutputFolder.allowRepeating(source, trials.loaded());
        }
        Path folder = out == null ? defaultFolder(source, design) : out;
        mayReplace(folder);
        try (Crew<Task, List<Ending>> crew =
                        machines.engine.crew(trials, machines.master, arguments.jobs);
                SweepFolder sweepFolder = SweepFolder.begin(folder, design, resume)) {
            sweepFolder
                    .discarded()
                    .ifPresent(why -> terminal()
                            .err()
                            .println("anachron: warning: " + why
                                    + "; its runs are made again, since they may differ"));
            long finishedSeeds = sweepFolder.seeds();
            Sweep sweep = new Sweep(plan, sweepFolder);
            try (SweepProgress progress = new SweepProgress(terminal(), design)) {
                progress.begins(trials.setups(), finishedSeeds, arguments.enough != null);
                sweep.run(crew, arguments.enough(), progress);
            }
            if (finishedSeeds > 0 && sweepFolder.seeds() == finishedSeeds) {
                terminal()
                        .remark("The sweep in " + folder
                                + " is finished; nothing was left to run.");
            }
            Summary summary = SweepProgress.writing(terminal(), design, () -> {
                Summary whole = sweep.summary();
                sweepFolder.finish(
                        SweepFiles.of(whole, sweepFolder, trials.loaded().resolvedYaml()));
                return whole;
            });
            if (!arguments.enough().isPrecise(plan.variables(), summary.tallies())) {
                terminal()
                        .err()
                        .println(
                                "Note: the seeds ran out before the precision of --until was reached; --seeds allows more.");
            }
            return output.tell(
                    terminal(), ScenarioName.asWritten(source, design.scenario()), summary, folder);
        }
    }

    private Span seeds(Experiment experiment) {
        Span scenarioSeeds = experiment.seeds();
        return arguments.seeds != null
                ? arguments.seeds
                : arguments.enough != null && experiment.section().isPresent()
                        ? new Span(
                                scenarioSeeds.low(),
                                Math.max(
                                        scenarioSeeds.high(),
                                        scenarioSeeds.low() + MAX_SEEDS_UNTIL - 1))
                        : scenarioSeeds;
    }

    private Path defaultFolder(Source source, Design design) throws IOException {
        List<String> options = new ArrayList<>(sets);
        options.addAll(variants);
        options.add(arguments.enough().option());
        options.add(arguments.limits().toString());
        design.jars().forEach(jar -> options.add(jar.name()));
        OutputFolder.keepOtherExperiments(source, options);
        String part = SweepArguments.suffix(design.part());
        return OutputFolder.orBeside(
                Path.of(
                        "out",
                        design.scenario(),
                        "seeds-" + design.firstSeed() + "-" + design.lastSeed() + part),
                terminal());
    }
}

package dev.anachron.cli.search;

import dev.anachron.cli.option.EngineArguments;
import dev.anachron.cli.option.ScenarioArguments;
import dev.anachron.cli.option.SweepArguments;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.Loaded;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.report.search.SearchOutcome;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Content;
import dev.anachron.result.Rendering;
import dev.anachron.result.ResultFolder;
import dev.anachron.result.WholeFile;
import dev.anachron.scenario.Scenario;
import dev.anachron.search.hunt.FailedRun;
import dev.anachron.search.hunt.Hunt;
import dev.anachron.search.parallel.ThisMachine;
import dev.anachron.search.shrink.Shrink;
import dev.anachron.search.shrink.Specimen;
import dev.anachron.store.TraceStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code anachron hunt}: chooses faults, sizes and load until a cluster fails, then shrinks each
 * finding and writes it as a result. A "lookalike" is a failed run that resembles another finding;
 * it is reported only if it still differs after shrinking.
 */
@Command(
        name = "hunt",
        description =
                "Searches for faults under which a cluster violates a promise, stalls or throws, and ends with the smallest such scenario.")
public final class HuntCommand extends Subcommand {
    @Mixin
    ScenarioArguments arguments;

    @Mixin
    HuntArguments hunting;

    @Mixin
    EngineArguments machines;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description =
                    "Where a finding goes; out/<scenario>-smallest/hunt-<seed> by default. Several variants, and the findings of --all, get folders below it.")
    @Nullable
    Path out;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            converter = SweepArguments.JobsConverter.class,
            description =
                    "How many runs at a time; by default as many as there are processors. With --runs, the result is the same for any number.")
    @Nullable
    Integer jobs;

    @Option(
            names = "--details",
            description =
                    "Also print what it varies, how often each fault struck and each promise was tested, and what no run reached.")
    boolean details;

    @Override
    public Integer call() throws Exception {
        OwnProtocols.checkAssertions();
        Loaded loaded = arguments.load();
        loaded.notices().forEach(terminal()::remark);
        Scenario scenario = loaded.scenario();
        String name = Shrink.name(scenario.name());
        String part = "hunt-" + scenario.seed() + (hunting.all ? "-all" : "")
                + SweepArguments.suffix(hunting.part);
        Path root = out == null ? arguments.defaultFolder(name, part, terminal()) : out;
        Map<Scenario.Variant, Hunt> hunts = new LinkedHashMap<>();
        for (Scenario.Variant variant : scenario.variants()) {
            checkWritable(folder(root, scenario, variant, 1), name);
            for (int finding = 2;
                    hunting.all && Files.exists(folder(root, scenario, variant, finding));
                    finding++) {
                checkWritable(folder(root, scenario, variant, finding), name);
            }
            EditableScenario written = EditableScenario.of(loaded.variantYaml(variant.name()));
            hunts.put(variant, new Hunt(written, hunting.scope()));
        }
        SearchOutcome outcome = SearchOutcome.MET;
        for (Map.Entry<Scenario.Variant, Hunt> hunt : hunts.entrySet()) {
            outcome = outcome.and(hunt(hunt.getValue(), scenario, hunt.getKey(), root));
        }
        return Exit.of(outcome);
    }

    private Path folder(Path root, Scenario scenario, Scenario.Variant variant, int finding) {
        Path variantFolder = (out == null && !arguments.variants.isEmpty())
                        || scenario.variants().size() > 1
                ? root.resolve(variant.name())
                : root;
        return hunting.all ? variantFolder.resolve(Integer.toString(finding)) : variantFolder;
    }

    private static void checkWritable(Path folder, String name)
            throws CannotWriteException, IOException {
        if (Files.isDirectory(folder) && !isResult(folder)) {
            try (Stream<Path> below = Files.list(folder)) {
                if (below.anyMatch(HuntCommand::isResult)) {
                    throw new CannotWriteException(
                            folder
                                    + " holds several results, as a hunt with variants or --all writes them; choose another --out");
                }
            }
        }
        ResultFolder.check(folder, name);
    }

    private static boolean isResult(Path folder) {
        return Files.exists(folder.resolve("result.json"));
    }

    private SearchOutcome hunt(Hunt hunt, Scenario scenario, Scenario.Variant variant, Path root)
            throws Exception {
        Hunt.Budget budget = hunting.budget(scenario.variants().size());
        HuntText text = new HuntText(terminal(), details);
        text.begin(scenario, variant, hunt);
        try (HuntProgress progress =
                new HuntProgress(terminal(), budget, folder(root, scenario, variant, 1))) {
            Hunt.Result result = hunt.run(
                    scenario.seed(), budget, machines.engine, machines.master, jobs, progress);
            List<FailedRun> all = Stream.concat(
                            result.failedRuns().stream(), result.lookalikes().stream())
                    .toList();
            progress.found(all);
            if (all.isEmpty() || hunting.all) {
                text.statistics(result.statistics(), result.failedRuns().size());
                if (details && result.statistics().runs() > 0) {
                    text.unreached(hunt.unreached(result.statistics()));
                }
            }
            if (result.outcome() == SearchOutcome.UNDECIDED) {
                text.undecided(result.doubts());
            }
            List<FailedRun> reported = new ArrayList<>();
            for (FailedRun failedRun : all) {
                boolean lookalike = result.lookalikes().contains(failedRun);
                if (!lookalike) {
                    text.found(failedRun);
                }
                if (lookalike && reported.stream().anyMatch(failedRun::repeats)) {
                    progress.written(failedRun);
                    continue;
                }
                EditableScenario smallest = hunt.smallest(
                        failedRun,
                        ThisMachine.jobs(jobs),
                        (runs, yaml) -> progress.shrunk(failedRun, runs, yaml));
                FailedRun reduced = failedRun.reducedTo(smallest);
                // Once reduced, the run may need no other kinds of faults than a reported run.
                if (lookalike && reported.stream().anyMatch(reduced::repeats)) {
                    progress.written(failedRun);
                    continue;
                }
                if (lookalike) {
                    text.foundAgain(failedRun);
                }
                reported.add(reduced);
                Path folder = folder(root, scenario, variant, reported.size());
                report(hunt, failedRun, smallest, folder, progress, text);
            }
            int number = reported.size();
            Path unused = folder(root, scenario, variant, number + 1);
            if ((number == 0 || hunting.all) && isResult(unused)) {
                text.earlier(unused);
            }
            if (all.isEmpty()) {
                List<String> unjudged = new SearchLimits(terminal(), arguments)
                        .print(result.statistics().tested().keySet(), scenario, variant);
                if (!unjudged.isEmpty()) {
                    say("To hunt for that, add --promise " + unjudged.getFirst() + ".");
                }
            }
            return result.outcome();
        }
    }

    private void report(
            Hunt hunt,
            FailedRun failedRun,
            EditableScenario smallest,
            Path folder,
            HuntProgress progress,
            HuntText text)
            throws Exception {
        try (TraceStores stores = TraceStores.temporary()) {
            Optional<Specimen> specimen = hunt.told(failedRun, smallest, stores);
            if (specimen.isPresent()) {
                mayReplace(folder);
                specimen.get().write(folder, Rendering.USUAL);
                progress.written(failedRun);
                hunt.firstWrongStep(failedRun, smallest)
                        .ifPresent(step -> text.wrongStep(step.getKey(), step.getValue()));
                text.smallest(specimen.get(), folder);
            } else {
                Path file = WholeFile.add(Path.of(folder + ".yaml"), Content.of(smallest.yaml()));
                progress.written(failedRun);
                text.aborted(failedRun, file);
            }
        }
    }
}

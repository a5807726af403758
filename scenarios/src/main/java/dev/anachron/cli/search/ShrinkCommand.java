package dev.anachron.cli.search;

import dev.anachron.base.Counts;
import dev.anachron.base.Enumerations;
import dev.anachron.base.SimTime;
import dev.anachron.cli.option.PromiseArgument;
import dev.anachron.cli.option.PromiseArgument.Broken;
import dev.anachron.cli.option.ScenarioArguments;
import dev.anachron.cli.option.SweepArguments;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.Loaded;
import dev.anachron.report.Judged;
import dev.anachron.result.Rendering;
import dev.anachron.result.ResultFolder;
import dev.anachron.scenario.Setup;
import dev.anachron.search.parallel.ThisMachine;
import dev.anachron.search.shrink.Shrink;
import dev.anachron.search.shrink.Shrink.Budget;
import dev.anachron.search.shrink.Shrink.Shrunk;
import dev.anachron.search.shrink.Specimen;
import dev.anachron.store.TraceStores;
import dev.anachron.trace.FaultType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code anachron shrink}: finds the smallest scenario that still breaks the same promise. */
@Command(
        name = "shrink",
        description = "Finds the smallest scenario that violates the same promise in the same way.")
public final class ShrinkCommand extends Subcommand {
    @Mixin
    ScenarioArguments arguments;

    @Mixin
    PromiseArgument promise;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Where the result goes; out/<scenario>-smallest/<seed> by default.")
    @Nullable
    Path out;

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "2000",
            converter = SweepArguments.CountConverter.class,
            description = "Try at most this many scenarios; 2000 by default.")
    Long runs;

    @Option(
            names = "--patience",
            paramLabel = "SECONDS",
            defaultValue = "600",
            converter = SweepArguments.CountConverter.class,
            description =
                    "Stop after this many seconds and keep the smallest so far; 600 by default.")
    Long patience;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            converter = SweepArguments.JobsConverter.class,
            description = "How many runs at a time; by default as many as there are processors."
                    + " The result is the same for any number.")
    @Nullable
    Integer jobs;

    @Override
    public Integer call() throws Exception {
        Loaded loaded = arguments.load();
        String name = Shrink.name(loaded.scenario().name());
        Path folder = out == null
                ? arguments.defaultFolder(name, loaded.scenario().seed(), terminal())
                : out;
        mayReplace(folder);
        ResultFolder.check(folder, name);
        try (TraceStores stores = TraceStores.temporary()) {
            Broken broken = broken(loaded, stores);
            Shrunk shrunk = shrunk(loaded, broken, folder);
            line("");
            say(broken.judged().variant().name() + ": "
                    + broken.finding().subject().noun() + " is violated with "
                    + size(broken.judged()) + ".");
            return write(broken, shrunk, stores, folder);
        }
    }

    private Broken broken(Loaded loaded, TraceStores stores) throws Exception {
        List<Broken> broken = promise.run(arguments, loaded, stores, terminal());
        // A variant that is meant to break the promise is more useful than one in which it happens
        // to break.
        return broken.stream()
                .filter(violation ->
                        violation.judged().expectsBroken(violation.finding().subject()))
                .findFirst()
                .orElse(broken.getFirst());
    }

    private Shrunk shrunk(Loaded loaded, Broken broken, Path folder) {
        int budget = (int) Math.min(runs, Integer.MAX_VALUE);
        Path fileIfInterrupted = folder.resolveSibling(folder.getFileName() + ".yaml");
        try (ShrinkProgress progress = new ShrinkProgress(terminal(), budget, fileIfInterrupted)) {
            return Shrink.of(
                    loaded,
                    broken.judged(),
                    broken.finding(),
                    new Budget(budget, patience * SimTime.SECOND, ThisMachine.jobs(jobs)),
                    progress);
        }
    }

    private int write(Broken broken, Shrunk shrunk, TraceStores stores, Path folder)
            throws Exception {
        Specimen smallest = Specimen.told(
                EditableScenario.of(shrunk.yaml()), broken.finding().subject(), stores);
        Judged judged = smallest.judged();
        smallest.write(folder, Rendering.USUAL);
        say("It still is with " + size(judged) + ":");
        line("");
        smallest.loaded().resolvedYaml().lines().forEach(line -> line("  " + line));
        line("");
        replacements(broken.judged(), judged).forEach(this::say);
        List<String> randomParts = unscripted(judged.setup());
        randomParts.forEach(this::say);
        say("Tried " + shrunk.runs() + " scenarios"
                + (!shrunk.complete()
                        ? "; more of them (--runs, --patience) may find a smaller one."
                        : randomParts.isEmpty() ? ": nothing more can go." : "."));
        terminal().result(folder, true);
        return Exit.OK;
    }

    /** Sentences about the parts that still draw their operations or pauses at random. */
    private static List<String> unscripted(Setup setup) {
        List<String> workloads = setup.clients().stream()
                .flatMap(client -> Stream.ofNullable(client.workload()))
                .map(kind -> "'" + kind.name() + "'")
                .distinct()
                .toList();
        List<String> sentences = new ArrayList<>();
        if (!workloads.isEmpty()) {
            sentences.add(
                    "No script with this violation was found, so the operations still come from "
                            + (workloads.size() == 1 ? "the workload " : "the workloads ")
                            + Enumerations.all(workloads) + ". Fewer of them may be enough.");
        }
        if (setup.faults().stream()
                .anyMatch(fault -> fault.fault().type() == FaultType.GARBAGE_COLLECTION)) {
            sentences.add("No single pauses with this violation were found, so 'gc' stays.");
        }
        return sentences;
    }

    /**
     * Sentences about the faults and the seed that the search put in, since users expect it only to
     * remove things.
     */
    private static List<String> replacements(Judged given, Judged smallest) {
        List<FaultType> added = new ArrayList<>();
        smallest.setup().faults().forEach(fault -> added.add(fault.fault().type()));
        given.setup().faults().forEach(fault -> added.remove(fault.fault().type()));
        List<String> sentences = new ArrayList<>();
        if (!added.isEmpty()) {
            sentences.add("New faults replace "
                    + (given.setup().faults().isEmpty()
                            ? "the run's chance timing"
                            : "faults or chance timing of the run")
                    + ": "
                    + Enumerations.all(
                            added.stream().distinct().map(FaultType::noun).toList()) + ".");
        }
        if (smallest.run().seed() != given.run().seed()) {
            sentences.add("Seed " + smallest.run().seed() + " replaces seed "
                    + given.run().seed() + ".");
        }
        return sentences;
    }

    /** {@code 3 nodes, 2 clients, 4 operations and 1 fault, within 602ms}. */
    static String size(Judged judged) {
        Setup setup = judged.setup();
        List<String> counts = List.of(
                Counts.of(setup.cluster().nodes().size(), "node"),
                Counts.of(setup.clients().size(), "client"),
                Counts.of(judged.operations().size(), "operation"));
        return String.join(", ", counts) + " and " + Counts.of(setup.faults().size(), "fault")
                + ", within " + SimTime.span(setup.durationNanos());
    }
}

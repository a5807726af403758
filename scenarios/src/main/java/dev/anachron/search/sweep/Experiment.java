package dev.anachron.search.sweep;

import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.SweepLoader;
import dev.anachron.load.experiment.SweepSection;
import dev.anachron.load.experiment.ValueRange;
import dev.anachron.load.variant.SetOption;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Problem;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Span;
import dev.anachron.plugin.CodeChecksum;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Sha256;
import dev.anachron.result.SweepFolder;
import dev.anachron.run.Shell;
import dev.anachron.run.Version;
import dev.anachron.run.bounded.RunLimits;
import dev.anachron.scenario.Scenario;
import dev.anachron.search.parallel.ThisMachine;
import dev.anachron.sweep.Design;
import dev.anachron.sweep.Story;
import dev.anachron.sweep.Summary;
import dev.anachron.text.SourcePosition;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prepares a sweep: it merges the scenario's sweep section with the options of the command line,
 * and makes the {@link Plan} of the runs. The constructor loads every combination of settings, so
 * that none fails later.
 */
public final class Experiment {
    private static final Span USUAL_SEEDS = new Span(1, 100);
    private final Source source;
    private final SweepSection section;
    private final Overrides options;
    private final Grid grid;
    private final SweepLoader loader;
    private final Trials trials;

    /**
     * @param options a {@code --set} may have several values, and replaces those that the scenario
     *     has for its path
     */
    public Experiment(Source source, Overrides options, RunLimits limits)
            throws InvalidScenarioException {
        this.section = SweepLoader.section(source);
        this.source = source;
        this.options = options;
        Map<SourcePosition, SourcePosition> written = new HashMap<>();
        this.grid = Grid.of(settings(written));
        Map<String, SourcePosition> varied = new LinkedHashMap<>();
        section.vary().forEach(dimension -> varied.put(dimension.path(), dimension.place()));
        grid.choices().getFirst().stream()
                .map(SetOption::path)
                .forEach(path -> varied.putIfAbsent(path, SetOption.place(path)));
        this.loader = new SweepLoader(source, varied, written);
        loader.reachVariants(grid.choices().stream().map(grid::sets).toList(), options.variants());
        this.trials =
                Trials.of(loader, grid, options.variants(), limits, trialsOfAllVariants(limits));
        checkClients();
    }

    /**
     * The runs of all variants; null if the options choose none, or do not fit one of the others.
     */
    private @Nullable Trials trialsOfAllVariants(RunLimits limits) {
        if (options.variants().isEmpty()) {
            return null;
        }
        try {
            Overrides all = new Overrides(options.sets(), options.seed(), List.of());
            return new Experiment(source, all, limits).trials;
        } catch (InvalidScenarioException e) {
            return null;
        }
    }

    /** The sweep as the scenario has it. */
    public static Experiment of(Source source) throws InvalidScenarioException {
        return new Experiment(
                source,
                Overrides.NONE,
                new RunLimits(RunLimits.USUAL_EVENTS, SimTime.seconds(300)));
    }

    /**
     * @param placesInFile receives the place in the file of each value, by its place as an option
     */
    private List<List<String>> settings(Map<SourcePosition, SourcePosition> placesInFile)
            throws InvalidScenarioException {
        List<List<String>> settings = new ArrayList<>();
        Map<String, Integer> indexByPath = new HashMap<>();
        for (SweepSection.Varied dimension : section.vary()) {
            indexByPath.put(dimension.path(), settings.size());
            settings.add(dimension.values().stream()
                    .map(value -> dimension.path() + "=" + value.text())
                    .distinct()
                    .toList());
            dimension
                    .values()
                    .forEach(value -> placesInFile.put(
                            SourcePosition.option("--set " + dimension.path() + "=" + value.text()),
                            value.place()));
        }
        for (String set : options.sets()) {
            Integer replaced = indexByPath.get(Grid.path(set).strip());
            if (replaced == null) {
                settings.add(values(set));
            } else {
                settings.set(replaced, values(set));
            }
        }
        double combinations = settings.stream()
                .mapToDouble(List::size)
                .reduce(1, (product, other) -> product * other);
        if (combinations > Grid.MOST) {
            throw invalid(
                    options.sets().isEmpty()
                            ? Objects.requireNonNull(section.place())
                            : SourcePosition.option("--set"),
                    "the values make " + Digits.grouped((long) combinations)
                            + " combinations; expected at most " + Digits.grouped(Grid.MOST));
        }
        return settings;
    }

    /**
     * {@code A..B} is a range of values, unless the setting takes it as one value and is no
     * latency.
     */
    private List<String> values(String set) throws InvalidScenarioException {
        SourcePosition place = SourcePosition.option("--set " + set);
        if (!set.matches("[^=]+=\\d[^,]*\\.\\.\\d[^,]*") || isOneValue(set)) {
            return Grid.values(set);
        }
        try {
            ValueRange range = ValueRange.read(set.substring(set.indexOf('=') + 1));
            return range.points(range.usualPoints(), false).stream()
                    .map(value -> Grid.path(set) + "=" + value)
                    .toList();
        } catch (Malformed e) {
            throw invalid(place, e.text());
        }
    }

    private boolean isOneValue(String set) {
        String asLatency = set.replaceFirst("=(.*)", "={ uniform: $1 }");
        return accepts(set, set) && !accepts(set, asLatency);
    }

    /** Whether the scenario takes this change in place of one of the options. */
    private boolean accepts(String replaced, String change) {
        try {
            ScenarioLoader.load(
                    source,
                    new Overrides(
                            options.sets().stream()
                                    .map(set -> set.equals(replaced)
                                            ? change
                                            : Grid.values(set).getFirst())
                                    .toList(),
                            null,
                            options.variants()));
            return true;
        } catch (InvalidScenarioException e) {
            SourcePosition option = SourcePosition.option("--set " + change);
            return e.problems().stream().noneMatch(problem -> problem.place().equals(option));
        }
    }

    private void checkClients() throws InvalidScenarioException {
        List<String> known = trials.loaded().scenario().variants().stream()
                .map(Scenario.Variant::setup)
                .flatMap(setup -> Stream.concat(
                        setup.measuring().groups().keySet().stream(),
                        setup.clients().stream()
                                .map(client -> client.settings().id().name())))
                .distinct()
                .toList();
        Problems problems = new Problems();
        section.also().stream()
                .map(SelectedMeasure::clientsOf)
                .filter(name -> !name.isEmpty())
                .forEach(name -> problems.checkName(
                        Objects.requireNonNull(section.place()),
                        "client, group or region with clients",
                        name,
                        known));
        InvalidScenarioException.throwIfAny(problems);
    }

    private static InvalidScenarioException invalid(SourcePosition place, String text) {
        return new InvalidScenarioException(List.of(new Problem(place, text)));
    }

    public List<String> notices() {
        return loader.notices();
    }

    /**
     * The notices of the sweep, together with the notices of a single run of the scenario as
     * written.
     */
    public List<String> noticesWithRun() throws InvalidScenarioException {
        loader.load(List.of(), List.of());
        return notices();
    }

    public Trials trials() {
        return trials;
    }

    public SweepSection section() {
        return section;
    }

    public Span seeds() {
        return Objects.requireNonNullElse(section.seeds(), USUAL_SEEDS);
    }

    /** @param name the scenario as commands name it */
    public Plan plan(String name, Span seeds, Design.Part part, StoppingRule enough)
            throws InvalidScenarioException, IOException {
        String command = Shell.command(
                        "anachron sweep " + Shell.quoted(name) + " --seeds " + seeds.low() + ".."
                                + seeds.high(),
                        options.variants(),
                        options.sets())
                + enough.option();
        Design design = new Design(
                trials.loaded().scenario().name(),
                Version.text(),
                command,
                seeds.low(),
                seeds.high(),
                part,
                trials.cells(grid),
                OwnProtocols.jars(),
                new Design.Inputs(Sha256.of(trials.errand().choices()), CodeChecksum.inUse()),
                story(),
                SweepLegend.of(trials.variants(), trials.wholeScenario(), grid.fixed()));
        return new Plan(
                design,
                VariablesReader.of(new Source(name, trials.loaded().resolvedYaml()), design),
                trials,
                (cell, seed) -> Shell.command(
                        "anachron run " + Shell.quoted(name) + " --seed " + seed,
                        List.of(cell.variant()),
                        loader.sets(grid.sets(cell.sets()), List.of(cell.variant()))));
    }

    /** The author's story; none if settings were changed, since it may then be false. */
    private Story story() {
        if (!section.isPresent() || !options.sets().isEmpty()) {
            return Story.NONE;
        }
        try {
            Scenario written = ScenarioLoader.load(
                            source, new Overrides(List.of(), null, options.variants()))
                    .scenario();
            List<String> variants = written.variants().stream()
                    .filter(variant -> !variant.story().isEmpty())
                    .map(variant -> variant.name() + ": " + variant.story())
                    .toList();
            return written.told().changed().isEmpty()
                    ? new Story(written.story(), variants)
                    : Story.NONE;
        } catch (InvalidScenarioException needsTheVariedValues) {
            return Story.NONE;
        }
    }

    /** Runs it on this machine, in a temporary folder. */
    public Summary run(String name)
            throws InvalidScenarioException, CannotWriteException, IOException,
                    InterruptedException {
        Plan plan = plan(name, seeds(), Design.Part.WHOLE, StoppingRule.NEVER);
        try (var crew = new ThisMachine().crew(trials, null, null);
                SweepFolder folder = SweepFolder.begin(
                        Files.createTempDirectory("anachron-sweep"), plan.design(), false)) {
            try {
                Sweep sweep = new Sweep(plan, folder);
                sweep.run(crew, StoppingRule.NEVER, (seeds, tallies) -> {});
                return sweep.summary();
            } finally {
                folder.abandon();
            }
        }
    }
}

package dev.anachron.cli.search;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict;
import dev.anachron.check.invariant.Guard;
import dev.anachron.cli.option.ScenarioArguments;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.ProgressLine;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.Loaded;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.report.Judged.Finding;
import dev.anachron.result.MadeBy;
import dev.anachron.result.Rendering;
import dev.anachron.result.ResultFolder;
import dev.anachron.run.Version;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Setup;
import dev.anachron.search.explore.Bounds;
import dev.anachron.search.explore.Bounds.Order;
import dev.anachron.search.explore.Counterexample;
import dev.anachron.search.explore.Explored;
import dev.anachron.search.explore.Explorer;
import dev.anachron.search.explore.VersionMix;
import dev.anachron.search.shrink.Shrink;
import dev.anachron.search.shrink.Specimen;
import dev.anachron.store.TraceStores;
import dev.anachron.subject.Subject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/**
 * {@code anachron explore}: tries every order of messages, timeouts and crashes. It repeats a
 * counterexample as an ordinary run, and writes that result.
 */
@Command(
        name = "explore",
        description = {
            "Tries every order of events in a small scenario, to find out whether a promise can"
                    + " break.",
            "Messages come in any order or are lost, timers fire at any time, and nodes crash. If"
                    + " the scenario has a rolling upgrade, it is explored before the upgrade and"
                    + " after each of its steps, up to the first one at which a promise can break."
        })
public final class ExploreCommand extends Subcommand {
    /**
     * The possible times between two steps of a counterexample. Shorter ones are used if timers
     * would fire in between.
     */
    private static final List<Long> STEP_GAPS_NANOS =
            List.of(SimTime.MILLI, 100 * SimTime.MICRO, 10 * SimTime.MICRO);

    @Mixin
    ScenarioArguments arguments;

    @Option(
            names = "--timeouts",
            paramLabel = "N",
            defaultValue = "2",
            converter = NumberConverter.class,
            description = "The greatest number of timers that fire in a run; 2 by default.")
    Integer timeouts;

    @Option(
            names = "--crashes",
            paramLabel = "N",
            defaultValue = "1",
            converter = NumberConverter.class,
            description = "The greatest number of crashes in a run; 1 by default.")
    Integer crashes;

    @Option(
            names = "--depth",
            paramLabel = "N",
            defaultValue = "1000000000",
            converter = NumberConverter.class,
            description = "The greatest number of steps in a run; without it there is no limit.")
    Integer depth;

    @Option(
            names = "--states",
            paramLabel = "N",
            defaultValue = "5000000",
            converter = NumberConverter.class,
            description = "Give up after this many states; 5000000 by default.")
    Integer states;

    @Option(
            names = "--order",
            paramLabel = "ORDER",
            defaultValue = "breadth",
            converter = OrderConverter.class,
            description =
                    "'breadth' (the default) finds the shortest way to a violated promise, 'depth'"
                            + " follows each way to its end first.")
    Order order;

    @Option(
            names = "--after",
            paramLabel = "TIME",
            defaultValue = "0ms",
            converter = TimeConverter.class,
            description =
                    "Run the scenario as it is written for this long first, for example 300ms;"
                            + " without it the nodes have just started, and there are no clients.")
    Long after;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Where the result goes when a promise is violated;"
                    + " out/<scenario>-counterexample/<seed> by default.")
    @Nullable
    Path out;

    @Option(names = "--no-report", description = "Write neither report.html nor charts.")
    boolean noReport;

    @Option(names = "--json", description = "Print the result as JSON and nothing else.")
    boolean json;

    /** The step of a rolling upgrade that was explored last; null if there is none. */
    private @Nullable VersionMix mix;

    @Override
    public Integer call() throws Exception {
        if (arguments.variants.size() > 1) {
            throw usage("one variant is explored at a time; expected one --variant");
        }
        Loaded loaded = arguments.load();
        Path folder = out != null
                ? out
                : arguments.defaultFolder(resultName(loaded), loaded.scenario().seed(), terminal());
        mayReplace(folder);
        ResultFolder.check(folder, resultName(loaded));
        if (!json) {
            // The question is usually about answers to clients, which this search cannot judge.
            arguments.headline(terminal(), true).withoutQuestion(loaded.scenario());
        }
        Explored explored = null;
        Explored undecided = null;
        VersionMix undecidedMix = null;
        for (VersionMix step : upgradeSteps(loaded)) {
            if (explored != null && !json) {
                print(explored, loaded);
            }
            mix = step;
            explored = explore(step.yaml());
            if (explored.end() == Explored.End.BROKEN) {
                break;
            }
            if (explored.end() != Explored.End.COMPLETE && undecided == null) {
                undecided = explored;
                undecidedMix = step;
            }
        }
        if (explored == null) {
            explored = explore(yaml(loaded));
        }
        if (json && undecided != null && explored.end() == Explored.End.COMPLETE) {
            explored = undecided; // the result says no more than its least certain step
            mix = undecidedMix;
        }
        Counterexample found = explored.counterexample();
        Specimen specimen = found == null ? null : specimen(found, resultName(loaded));
        if (specimen != null) {
            specimen.write(folder, noReport ? Rendering.NOTHING : Rendering.USUAL);
        }
        if (json) {
            line(json(loaded, explored, specimen == null ? null : folder));
        } else {
            print(explored, loaded);
            if (found != null) {
                print(found, specimen, folder);
            } else {
                printLimits(explored, loaded.scenario());
            }
        }
        return switch (explored.end()) {
            case COMPLETE -> undecided == null ? Exit.OK : Exit.UNDECIDED;
            case BROKEN -> specimen == null ? Exit.UNDECIDED : Exit.NOT_MET;
            case DEPTH, STATES -> Exit.UNDECIDED;
        };
    }

    /** The steps of a rolling upgrade; empty if there is none, or if the search begins later. */
    private List<VersionMix> upgradeSteps(Loaded loaded) {
        return after == 0 ? VersionMix.of(yaml(loaded)) : List.of();
    }

    private static String yaml(Loaded loaded) {
        return Objects.requireNonNull(loaded.drawnYamls().get(variant(loaded)));
    }

    private Explored explore(String yaml) {
        Bounds bounds = new Bounds(timeouts, crashes, depth, states, order);
        ProgressLine line = new ProgressLine(terminal());
        // A full bar means that the search gives up.
        Explorer.Watcher watcher = (visited, open, steps) -> line.update(
                visited,
                states,
                () -> visited + " states, " + Math.round(line.perSecond(visited)) + " a second, "
                        + steps + " steps deep, " + open + " to go on from");
        try {
            return Explorer.explore(yaml, after, bounds, watcher);
        } finally {
            line.erase();
        }
    }

    /**
     * The steps of a counterexample as an ordinary run; null if this run does not break the
     * promise.
     */
    private static @Nullable Specimen specimen(Counterexample found, String name) throws Exception {
        try (TraceStores stores = TraceStores.temporary()) {
            for (long stepNanos : STEP_GAPS_NANOS) {
                EditableScenario scenario = found.scenario(stepNanos).withText("name", name);
                Specimen specimen = Specimen.of(scenario, stores);
                Finding finding = specimen.finding(found.promise());
                if (finding.verdict().status() == Verdict.Status.INVALID) {
                    String story = "Of all that can happen this violates "
                            + found.promise().key() + " in "
                            + found.steps().size() + " steps. "
                            + Shrink.story(specimen.judged(), finding);
                    return Specimen.of(scenario.withStory(story), stores);
                }
            }
            return null;
        }
    }

    private static String variant(Loaded loaded) {
        return loaded.scenario().variants().getFirst().name();
    }

    private static String resultName(Loaded loaded) {
        return loaded.scenario().name() + "-counterexample";
    }

    // Output

    private void print(Explored explored, Loaded loaded) {
        line("");
        say(terminal().bold(variant(loaded)) + ", everything that can happen with at most "
                + Counts.of(timeouts, "timeout") + " and " + Counts.of(crashes, "crash", "crashes")
                + (after == 0 ? "" : " after " + SimTime.span(after))
                + (mix == null ? "" : " " + mix.text()) + ":");
        String visited = Counts.of(explored.states(), "state") + ", up to "
                + Counts.of(explored.depth(), "step") + " from the first";
        String unfinished = terminal().doubtful("not explored to the end")
                + ": no rule about nodes is violated in " + visited;
        say(
                switch (explored.end()) {
                    case COMPLETE ->
                        explored.tested()
                                ? terminal().good("explored to the end")
                                        + ": no rule about nodes is violated in " + visited
                                : "explored to the end: " + visited;
                    case BROKEN ->
                        Objects.requireNonNull(explored.counterexample())
                                        .promise()
                                        .key() + " is " + terminal().bad("violated")
                                + "; found after " + visited;
                    case DEPTH -> unfinished + ", and --depth allows no more steps";
                    case STATES -> unfinished + ", and --states allows no more states";
                });
        Setup.Cluster cluster = loaded.scenario().variants().getFirst().setup().cluster();
        if (!explored.tested()
                && cluster.service(cluster.shards().all().getFirst()).leaderless()) {
            say(terminal().doubtful("untested")
                    + ": the rules concern leaders and decisions, and this store had neither.");
        } else if (!explored.tested()) {
            say(terminal().doubtful("untested")
                    + ": no promise could be violated, since nothing was proposed and no node came to lead."
                    + (after == 0
                            ? " Begin when clients have asked for something, for example with --after"
                                    + " 300ms."
                            : ""));
        }
    }

    private void printLimits(Explored explored, Scenario scenario) throws IOException {
        say("Answers to clients are not checked.");
        Collection<String> judged = explored.tested() ? Subject.keys(Guard.PROMISES) : List.of();
        new SearchLimits(terminal(), arguments)
                .print(judged, scenario, scenario.variants().getFirst());
    }

    private void print(Counterexample found, @Nullable Specimen specimen, Path folder) {
        List<String> steps = found.steps();
        for (int i = 0; i < steps.size(); i++) {
            line(String.format(Locale.ROOT, "%4d  %s", i + 1, steps.get(i)));
        }
        if (specimen == null) {
            line("In a run, where clocks go on, the same steps do not violate it.");
            return;
        }
        say(specimen.finding(found.promise()).verdict().reason());
        terminal().result(folder, !noReport);
    }

    private String json(Loaded loaded, Explored explored, @Nullable Path folder) {
        JsonObject node = new JsonObject();
        node.put("format", 1);
        MadeBy.put(node, Version.text());
        node.put("scenario", loaded.scenario().name());
        node.put("variant", variant(loaded));
        node.put("seed", loaded.scenario().seed());
        node.put("afterMillis", Digits.millis(after));
        node.put("timeouts", timeouts);
        node.put("crashes", crashes);

        if (mix != null) {
            JsonArray upgraded = node.put("version", mix.version()).putArray("upgraded");
            mix.upgraded().forEach(nodeId -> upgraded.add(nodeId.name()));
        }
        node.put("end", explored.end().name().toLowerCase(Locale.ROOT));
        node.put("states", explored.states());
        node.put("steps", explored.steps());
        node.put("depth", explored.depth());
        node.put("tested", explored.tested());
        Counterexample found = explored.counterexample();
        if (found != null) {
            JsonObject example = node.putObject("counterexample");
            example.put("promise", found.promise().key());
            found.steps().forEach(example.putArray("steps")::add);
            example.put("result", folder == null ? null : folder.toString());
        }
        return node.pretty().stripTrailing();
    }

    // Options

    /** Reads a whole number that is not negative. */
    static final class NumberConverter implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String value) {
            if (!value.matches("\\d{1,9}|1000000000")) {
                throw new TypeConversionException(
                        "'" + value + "' is no number from 0 to 1000000000");
            }
            return Integer.valueOf(value);
        }
    }

    /** Reads {@code breadth} or {@code depth}. */
    static final class OrderConverter implements ITypeConverter<Order> {
        @Override
        public Order convert(String value) {
            return switch (value) {
                case "breadth" -> Order.BREADTH;
                case "depth" -> Order.DEPTH;
                default ->
                    throw new TypeConversionException(
                            "'" + value + "' is no order; expected breadth or depth");
            };
        }
    }

    /** Reads {@code 300ms}. */
    static final class TimeConverter implements ITypeConverter<Long> {
        @Override
        public Long convert(String value) {
            try {
                return Quantities.duration(value);
            } catch (Malformed e) {
                throw new TypeConversionException(e.text());
            }
        }
    }
}

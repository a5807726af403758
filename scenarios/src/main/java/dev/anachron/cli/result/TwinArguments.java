package dev.anachron.cli.result;

import dev.anachron.check.Measurement;
import dev.anachron.check.Verdict;
import dev.anachron.cli.terminal.FittedTable;
import dev.anachron.cli.terminal.Headline;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.library.Library;
import dev.anachron.library.UnknownScenarioException;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.run.Judgement;
import dev.anachron.run.Version;
import dev.anachron.run.replay.Twin;
import dev.anachron.run.replay.Twin.Effect;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options of {@code compare --twin}, and its work: runs a scenario with and without a change,
 * from the same seed, and prints the differences.
 */
final class TwinArguments {
    @Option(
            names = "--twin",
            paramLabel = "SCENARIO",
            description = "Instead of results: run a scenario as written and as --set changes it.")
    @Nullable
    String scenario;

    @Option(names = "--seed", paramLabel = "N", description = "With --twin: the seed of both.")
    @Nullable
    Long seed;

    @Option(
            names = "--variant",
            paramLabel = "NAME",
            description = "With --twin: the variant; by default the first.")
    @Nullable
    String variant;

    @Option(
            names = "--set",
            paramLabel = "PATH=VALUE",
            description = "With --twin: a change; may be given more than once.")
    List<String> sets = new ArrayList<>();

    /** A message about missing or conflicting options; empty if all is right. */
    String complaint(boolean hasResults, boolean hasPage) {
        if (scenario == null) {
            boolean noOptions = seed == null && variant == null && sets.isEmpty();
            return noOptions ? "" : "--seed, --variant and --set go with --twin SCENARIO";
        }
        if (hasResults || hasPage) {
            return "--twin compares two runs of a scenario, no results: leave out "
                    + (hasResults ? "the results" : "--out");
        }
        return sets.isEmpty() ? "--twin needs a change: say --set PATH=VALUE" : "";
    }

    /** Runs both and prints the comparison; returns whether they were equal. */
    boolean compare(Terminal terminal) throws Exception {
        Loaded written = load(List.of());
        Loaded changed = load(sets);
        changed.notices().forEach(terminal::remark);
        Twin twin = Twin.of(
                written, changed, FittedTable.room(terminal, true), new Headline(terminal, false));
        ComparisonText text = new ComparisonText(terminal);
        String run = written.scenario().name() + " · seed " + written.scenario().seed()
                + " · Anachron " + Version.number();
        text.side("A", twin.first().variant().name(), run);
        text.side("B", twin.second().variant().name(), run);
        text.settings(twin.settings());
        text.traces(
                twin.parting(),
                twin.first().run().trace().hash(),
                twin.second().run().trace().hash());
        text.differences(
                "verdicts",
                verdicts(twin.first(), twin.second()),
                verdicts(twin.second(), twin.first()));
        text.differences("numbers", measures(twin, Effect::first), measures(twin, Effect::second));
        FittedTable.print(twin.table(), terminal);
        terminal.say(
                "One seed proves no cure, since any change can shift the timing. To try many:");
        terminal.line("  "
                + OutcomeText.sweep(
                        String.valueOf(scenario), twin.second().variant().name(), sets));
        return twin.same();
    }

    private Loaded load(List<String> changes)
            throws UnknownScenarioException, InvalidScenarioException {
        Source source = new Library().find(String.valueOf(scenario));
        List<String> variants = variant == null ? List.of() : List.of(variant);
        Loaded loaded = ScenarioLoader.load(source, new Overrides(changes, seed, variants));
        String first = loaded.scenario().variants().getFirst().name();
        return ScenarioLoader.load(source, new Overrides(changes, seed, List.of(first)));
    }

    /**
     * The verdicts in words. A promise that the other run violated counts as tested, since the
     * changes are the only difference.
     */
    private static Map<String, String> verdicts(Judged judged, Judged other) {
        SortedMap<String, String> words = new TreeMap<>();
        judged.verdicts().forEach((promise, verdict) -> {
            boolean tested =
                    verdict.tested() || other.verdict(promise).status() == Verdict.Status.INVALID;
            words.put(promise.key(), tested ? Findings.word(verdict.status()) : "untested");
        });
        return words;
    }

    private static Map<String, String> measures(Twin twin, Function<Effect, Measurement> side) {
        Map<String, String> shown = new LinkedHashMap<>();
        for (Effect effect : twin.effects()) {
            Measurement result = side.apply(effect);
            shown.put(
                    effect.measure(),
                    result.marked(Judgement.shown(result.value(), effect.unit())));
        }
        return shown;
    }
}

package dev.anachron.run;

import dev.anachron.base.ControlCharacters;
import dev.anachron.report.content.SetUpLine;
import dev.anachron.scenario.FaultLine;
import dev.anachron.scenario.Legend;
import dev.anachron.scenario.Scenario.Variant;

import java.util.List;
import java.util.function.Predicate;

/**
 * Describes each variant for the legend of a run or sweep: by the settings and faults that set it
 * apart, or else by its changes.
 */
public final class VariantDescription {
    private VariantDescription() {}

    /** An entry for each variant; none for a single one. */
    public static List<Legend.Entry> ofAll(List<Variant> all, Predicate<String> fits) {
        return all.stream()
                .filter(variant -> all.size() > 1)
                .map(variant -> {
                    String words = of(variant, all, fits);
                    return new Legend.Entry(
                            variant.name(), words.isEmpty() ? "the scenario itself" : words);
                })
                .toList();
    }

    /**
     * Empty for the scenario as written, if nothing sets it apart. Grown timeouts come last and do
     * not count towards the length, so that they never displace a value of the file.
     */
    public static String of(Variant variant, List<Variant> all, Predicate<String> fits) {
        String traits = traits(variant, all, fits);
        boolean distinct = !traits.isEmpty()
                && all.stream()
                        .takeWhile(other -> !other.name().equals(variant.name()))
                        .noneMatch(earlier -> traits(earlier, all, fits).equals(traits));
        return ControlCharacters.escaped(FaultLine.joined(
                distinct ? traits : String.join("; ", variant.changes()),
                SetUpLine.inLegend(variant, all).grown().text()));
    }

    private static String traits(Variant variant, List<Variant> all, Predicate<String> fits) {
        return FaultLine.joined(
                SetUpLine.inLegend(variant, all).withoutGrown().text(fits),
                FaultLine.inLegend(variant, all));
    }

    /**
     * The settings that set a variant apart; only the grown timeouts if its list of changes to the
     * first variant names the rest.
     */
    public static String besidesChanges(Variant variant, List<Variant> all) {
        boolean said = !variant.changes().isEmpty() && all.getFirst().changes().isEmpty();
        SetUpLine line = SetUpLine.inLegend(variant, all);
        return ControlCharacters.escaped((said ? line.grown() : line).text());
    }
}

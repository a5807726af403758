package dev.anachron.run;

import dev.anachron.base.ControlCharacters;
import dev.anachron.report.SetUpLine;
import dev.anachron.scenario.FaultLine;
import dev.anachron.scenario.Legend;
import dev.anachron.scenario.Scenario.Variant;

import java.util.List;
import java.util.function.Predicate;

/** What the legend of a run or a sweep says that a variant is: its own settings and faults, or else its changes. */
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

    /** Empty for the scenario as written, if nothing sets it apart. */
    public static String of(Variant one, List<Variant> all, Predicate<String> fits) {
        String own = own(one, all, fits);
        boolean distinct = !own.isEmpty()
                && all.stream()
                        .takeWhile(other -> !other.name().equals(one.name()))
                        .noneMatch(earlier -> own(earlier, all, fits).equals(own));
        return ControlCharacters.escaped(distinct ? own : String.join("; ", one.changes()));
    }

    private static String own(Variant one, List<Variant> all, Predicate<String> fits) {
        return FaultLine.joined(
                SetUpLine.inLegend(one, all).text(fits), FaultLine.inLegend(one, all));
    }

    /** Its own settings, unless its changes to the first variant say them. */
    public static String besidesChanges(Variant one, List<Variant> all) {
        boolean said = !one.changes().isEmpty() && all.getFirst().changes().isEmpty();
        return said
                ? ""
                : ControlCharacters.escaped(SetUpLine.inLegend(one, all).text());
    }
}

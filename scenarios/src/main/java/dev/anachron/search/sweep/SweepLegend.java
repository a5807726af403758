package dev.anachron.search.sweep;

import dev.anachron.base.ControlCharacters;
import dev.anachron.report.content.SetUpLine;
import dev.anachron.run.VariantDescription;
import dev.anachron.scenario.FaultLine;
import dev.anachron.scenario.FaultLine.Part;
import dev.anachron.scenario.Legend;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.SetupValue;
import dev.anachron.scenario.SetupValue.Rank;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Makes the legend of a sweep's page and charts, which describes the set-up and the variants. It
 * names only the settings that are equal in all combinations and seeds, and the grown timeouts.
 */
final class SweepLegend {
    private static final int LINE_LETTERS = 80;
    private static final int LENGTHS_AT_MOST = 3;

    /**
     * The words in place of a fault's varied start or length. Without them, the fault would seem to
     * last for the whole run.
     */
    private static final Map<String, String> VARIED_TIME_WORDS = Map.of(
            Part.BEGINNING.name(), "at a varied time", Part.LENGTH.name(), "for a varied time");

    private SweepLegend() {}

    /**
     * @param choices the variants in each combination of the grid
     * @param whole the variants of the scenario, even if they do not run
     * @param sets the changes to all combinations
     */
    static Legend of(List<List<Variant>> choices, List<Variant> whole, List<String> sets) {
        List<Variant> all = choices.getFirst().stream()
                .map(variant -> withCommonValues(variant, choices))
                .toList();
        String shared =
                SetUpLine.OfVariants.among(all).heading(text -> text.length() <= 2 * LINE_LETTERS);
        return new Legend(
                ControlCharacters.escaped(
                        FaultLine.joined(shared, FaultLine.ofControls(all, whole))),
                sets,
                VariantDescription.ofAll(all, text -> text.length() <= LINE_LETTERS));
    }

    private static Variant withCommonValues(Variant first, List<List<Variant>> choices) {
        List<Variant> sameName = choices.stream()
                .flatMap(List::stream)
                .filter(variant -> variant.name().equals(first.name()))
                .toList();
        Stream<SetupValue> common = first.values().stream()
                .filter(value -> !isDrawn(value, first))
                .flatMap(value -> sameName.stream().allMatch(variant -> hasValue(variant, value))
                        ? Stream.of(value)
                        : asVariedTime(value));
        List<SetupValue> values =
                Stream.concat(common, variedTimeouts(sameName)).toList();
        return new Variant(
                first.name(),
                first.story(),
                first.changes(),
                first.setup(),
                first.expectations(),
                first.published(),
                first.drawn(),
                first.captions(),
                values);
    }

    /**
     * The timeouts that have not grown alike in all combinations. Of many lengths, the legend has
     * the first and the last.
     */
    private static Stream<SetupValue> variedTimeouts(List<Variant> combinations) {
        Map<SetupValue, List<String>> lengths = new LinkedHashMap<>();
        combinations.stream()
                .flatMap(variant -> variant.values().stream())
                .filter(value -> value.rank() == Rank.GROWN)
                .distinct()
                .filter(value ->
                        !combinations.stream().allMatch(variant -> hasValue(variant, value)))
                .forEach(value -> lengths.computeIfAbsent(grown(value, ""), _ -> new ArrayList<>())
                        .add(value.value()));
        return lengths.entrySet().stream().map(timeout -> {
            List<String> all = timeout.getValue();
            String words = all.size() <= LENGTHS_AT_MOST
                    ? String.join(" or ", all)
                    : all.getFirst() + " … " + all.getLast();
            return grown(timeout.getKey(), words + " (varies)");
        });
    }

    private static SetupValue grown(SetupValue timeout, String words) {
        return new SetupValue(Rank.GROWN, timeout.party(), timeout.key(), words, timeout.topic());
    }

    private static boolean hasValue(Variant variant, SetupValue value) {
        return variant.values().stream()
                .anyMatch(own -> own.isLike(value) && own.value().equals(value.value()));
    }

    /** A nemesis may draw the number of nodes from each seed, and with it the quorums. */
    private static boolean isDrawn(SetupValue value, Variant variant) {
        return (value.key().equals("nodes") || value.rank() == Rank.QUORUM)
                && variant.drawn().values().stream()
                        .anyMatch(drawn -> drawn.name().equals("nodes"));
    }

    private static Stream<SetupValue> asVariedTime(SetupValue value) {
        return Stream.ofNullable(
                        value.rank() == Rank.FAULT ? VARIED_TIME_WORDS.get(value.key()) : null)
                .map(words -> new SetupValue(Rank.FAULT, value.party(), value.key(), words));
    }
}

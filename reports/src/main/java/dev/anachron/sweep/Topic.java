package dev.anachron.sweep;

import dev.anachron.check.SelectedMeasure;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a sweep is to find out.
 *
 * @param about the measure or promise of the answer; empty if the scenario names none
 * @param also further ones with a chart
 * @param planned whether the scenario describes its own sweep
 * @param labels the author's words for paths and measures
 */
public record Topic(
        String question,
        String about,
        List<String> also,
        boolean planned,
        List<Factor> factors,
        Map<String, String> labels) {
    public Quantity quantity(String name) {
        String ofAll = labels.getOrDefault(SelectedMeasure.wholeOf(name), "");
        return Quantity.of(name).labelled(labels.getOrDefault(name, ofAll));
    }

    /** The setting on the x axis: the first one with numbers. */
    public Optional<Factor> axis() {
        return factors.stream().filter(Factor::isNumeric).findFirst();
    }
}

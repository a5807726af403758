package dev.anachron.sweep;

import java.util.List;
import java.util.Optional;

/**
 * What a sweep is to find out.
 *
 * @param about the measure or promise of the answer; empty if the scenario names none
 * @param also further ones with a chart
 * @param planned whether the scenario describes its own sweep
 */
public record Topic(
        String question, String about, List<String> also, boolean planned, List<Factor> factors) {
    /** The setting on the x axis: the first one with numbers. */
    public Optional<Factor> axis() {
        return factors.stream().filter(Factor::isNumeric).findFirst();
    }
}

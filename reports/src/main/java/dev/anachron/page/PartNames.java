package dev.anachron.page;

import dev.anachron.picture.view.chart.latency.LatencyChart;
import dev.anachron.scenario.AimedSlide;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names the files of a picture that has several parts: {@code comparison}, {@code comparison-2},
 * and so on.
 */
public final class PartNames {
    private static final Pattern FURTHER = Pattern.compile(
            "(" + AimedSlide.COMPARISON + "|" + LatencyChart.NAME + "|slide-\\d+)-\\d+");

    private PartNames() {}

    /** @param index from 0 */
    public static String of(String first, int index) {
        return index == 0 ? first : first + "-" + (index + 1);
    }

    /** The name of the first part; any other name stays. */
    public static String first(String name) {
        Matcher further = FURTHER.matcher(name);
        return further.matches() ? further.group(1) : name;
    }
}

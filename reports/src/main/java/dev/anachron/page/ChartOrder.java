package dev.anachron.page;

import dev.anachron.page.VariantView.Picture;
import dev.anachron.picture.view.chart.Chart;

import java.util.List;

/**
 * Decides which charts of a variant the page shows at once, and which are folded away. It goes by
 * the charts' names, which stored pages have, too.
 */
public final class ChartOrder {
    private static final List<String> MAIN = List.of("latency", "staleness", "nodes");
    private static final List<String> IN_OVERVIEW = List.of("latency", "staleness");

    private ChartOrder() {}

    /** The charts before the player, except those that would repeat the page's overview. */
    public static List<Picture> open(VariantView variant, boolean afterOverview) {
        return variant.charts().stream()
                .filter(chart -> chart.hasMarks() && isOpen(chart, afterOverview))
                .toList();
    }

    /** The charts that open on request. */
    public static List<Picture> folded(VariantView variant, boolean afterOverview) {
        return variant.charts().stream()
                .filter(chart -> MAIN.contains(chart.name())
                        || chart.section() == Chart.Section.MORE
                        || chart.section() == Chart.Section.CLOCKS)
                .filter(chart -> chart.hasMarks() && !isOpen(chart, afterOverview))
                .toList();
    }

    private static boolean isOpen(Picture chart, boolean afterOverview) {
        String name = PartNames.first(chart.name());
        return MAIN.contains(name) && !(afterOverview && IN_OVERVIEW.contains(name));
    }
}

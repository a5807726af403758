package dev.anachron.page;

import dev.anachron.check.measure.Waits;
import dev.anachron.page.VariantView.Picture;
import dev.anachron.picture.view.chart.Chart;

import java.util.List;

/** Which charts of a variant are open, and which are folded. It goes by their names, which stored pages have, too. */
public final class ChartOrder {
    private static final List<String> LATENCY_FIRST = List.of("latency", "staleness", "nodes");
    private static final List<String> STALENESS_FIRST = List.of("staleness", "latency", "nodes");

    private ChartOrder() {}

    /** Whether the page is more about old values than about waiting. */
    public static boolean stalenessFirst(PageView page) {
        String subject = page.subject().name();
        return subject.startsWith("stale")
                || (!Waits.isAbout(subject) && page.shown().row().hasStaleReads());
    }

    /** The charts before the player. */
    public static List<Picture> open(VariantView variant, boolean stalenessFirst) {
        return (stalenessFirst ? STALENESS_FIRST : LATENCY_FIRST)
                .stream()
                        .flatMap(name -> variant.charts().stream()
                                .filter(chart -> chart.name().equals(name)))
                        .filter(Picture::hasMarks)
                        .toList();
    }

    /** The charts that open on request. */
    public static List<Picture> folded(VariantView variant) {
        return variant.charts().stream()
                .filter(chart -> chart.section() == Chart.Section.MORE
                        || chart.section() == Chart.Section.CLOCKS)
                .filter(chart -> chart.hasMarks() && !LATENCY_FIRST.contains(chart.name()))
                .toList();
    }
}

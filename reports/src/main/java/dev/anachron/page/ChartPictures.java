package dev.anachron.page;

import dev.anachron.page.VariantView.Picture;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.ChartKind;
import dev.anachron.picture.view.chart.Comparisons;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;

import java.util.ArrayList;
import java.util.List;

/**
 * Draws the charts that {@code Charts} and {@code Comparisons} list, for a variant or for a whole
 * report. Charts that exist only as files are left out if there will be no files.
 */
final class ChartPictures {
    private ChartPictures() {}

    static List<Picture> of(
            List<Chart> charts, Judged judged, List<Judged> variants, boolean writesFiles) {
        List<Picture> pictures = new ArrayList<>();
        for (Chart chart : charts) {
            if (writesFiles || chart.section() != Chart.Section.FILE) {
                List<Figure> parts = chart.parts(judged, variants);
                for (int part = 0; part < parts.size(); part++) {
                    pictures.add(picture(chart, part, parts.get(part)));
                }
            }
        }
        return pictures;
    }

    /** The charts that compare all variants. */
    static List<Picture> of(Report report, boolean writesFiles) {
        return Comparisons.ALL.stream()
                .filter(kind -> writesFiles || kind.section() != Chart.Section.FILE)
                .flatMap(kind -> kind.draw(report).map(figure -> picture(kind, 0, figure)).stream())
                .toList();
    }

    private static Picture picture(ChartKind kind, int part, Figure figure) {
        return new Picture(
                PartNames.of(kind.name(), part),
                kind.title(),
                figure.caption(kind.caption()),
                kind.section(),
                figure);
    }
}

package dev.anachron.picture.view.chart;

import dev.anachron.picture.figure.Figure;
import dev.anachron.report.Report;

import java.util.Optional;

/** A kind of picture that compares all variants. */
public interface Comparison {
    /** The file's name without its ending, for example {@code election-times}. */
    String name();

    /** The title. */
    String title();

    /** An explanation of the picture in one or two sentences. */
    String caption();

    /** The section of the page that shows it: that of all other charts, or none. */
    default Chart.Section section() {
        return Chart.Section.MORE;
    }

    /** The figure; empty if there is no data for it. */
    Optional<Figure> draw(Report report);
}

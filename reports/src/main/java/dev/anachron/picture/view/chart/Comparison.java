package dev.anachron.picture.view.chart;

import dev.anachron.picture.figure.Figure;
import dev.anachron.report.Report;

import java.util.Optional;

/** A kind of picture that compares all variants. */
public interface Comparison extends ChartKind {

    /** The figure; empty if there is no data for it. */
    Optional<Figure> draw(Report report);
}

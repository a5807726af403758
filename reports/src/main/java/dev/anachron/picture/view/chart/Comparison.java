package dev.anachron.picture.view.chart;

import dev.anachron.picture.figure.Figure;
import dev.anachron.report.content.Report;

import java.util.Optional;

/** A kind of picture that compares all variants. */
public abstract class Comparison extends ChartKind {
    protected Comparison(Chart.Section section, String name, String title, String caption) {
        super(section, name, title, caption);
    }

    protected Comparison(String name, String title, String caption) {
        this(Chart.Section.MORE, name, title, caption);
    }

    /** The figure; empty if there is no data for it. */
    public abstract Optional<Figure> draw(Report report);
}

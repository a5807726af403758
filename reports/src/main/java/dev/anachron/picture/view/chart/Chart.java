package dev.anachron.picture.view.chart;

import dev.anachron.picture.figure.Figure;
import dev.anachron.report.Judged;

import java.util.List;
import java.util.function.Predicate;

/** A kind of picture of one variant. */
public interface Chart extends ChartKind {

    /** Whether there is data for it. Otherwise it is not drawn. */
    default boolean applies(Judged judged) {
        return true;
    }

    /** The section of the page that shows it. */
    enum Section {
        /** The chart is shown with the causes. */
        ODDS,
        /** Beside the timeline, with the errors of clocks. */
        CLOCKS,
        /** Beside the verdicts. */
        PROMISES,
        /** The chart is shown with all other charts. */
        MORE,
        /** The chart has no section, since it is only a file. */
        FILE
    }

    Figure draw(Judged judged);

    /** The chart of one of several variants, which may share its axes with theirs. */
    default Figure drawAmong(Judged judged, List<Judged> variants) {
        return draw(TitleWords.namedAmong(judged, variants));
    }

    /** The pictures of one variant among others, for a chart that may need several. */
    default List<Figure> parts(Judged judged, List<Judged> variants) {
        return List.of(drawAmong(judged, variants));
    }

    /** The texts around a chart. Its title is the run's finding if the chart shows that measure, and otherwise the chart's name. */
    default Figure.Heading heading(
            Judged judged, Predicate<String> shows, List<String> details, String notice) {
        return judged.shown()
                .filter(finding -> shows.test(finding.checker()))
                .map(finding -> findingHeading(judged, finding.verdict().reason(), details, notice))
                .orElseGet(() -> TitleWords.heading("", title(judged), details, notice));
    }

    /** The title with the name of the variant. */
    default String title(Judged judged) {
        return TitleWords.joined(title(), " · ", judged.variant().name());
    }

    /** The texts around a chart whose title is its finding. */
    default Figure.Heading findingHeading(
            Judged judged, String finding, List<String> details, String notice) {
        return TitleWords.heading(title(judged), finding, details, notice);
    }

    /**
     * The texts around a chart with a summary below its title. An empty chart repeats it in its middle.
     *
     * @param content what the chart shows, for screen readers
     */
    default Figure.Heading summaryHeading(
            Judged judged, String content, String summary, boolean empty) {
        return summaryHeading(judged, content, List.of(summary), empty);
    }

    /** Makes a heading for a summary in clauses, the most important first. */
    default Figure.Heading summaryHeading(
            Judged judged, String content, List<String> clauses, boolean empty) {
        String summary = String.join("; ", clauses);
        return TitleWords.summary(
                title(judged), clauses, content + ": " + summary + ".", empty ? summary : "");
    }
}

package dev.anachron.picture.view.chart;

import dev.anachron.picture.figure.Figure;
import dev.anachron.report.Judged;
import dev.anachron.report.harm.ShownFinding;
import dev.anachron.report.text.Texts;
import dev.anachron.subject.Subject;

import java.util.List;
import java.util.function.Predicate;

/**
 * The base class of the charts about one variant. A subclass draws the figure, and this class helps
 * with its heading. {@link Charts} lists them.
 */
public abstract class Chart extends ChartKind {
    protected Chart(Section section, String name, String title, String caption) {
        super(section, name, title, caption);
    }

    protected Chart(String name, String title, String caption) {
        this(Section.MORE, name, title, caption);
    }

    /** Whether a variant has data for this chart, which is not drawn otherwise. */
    public boolean applies(Judged judged) {
        return true;
    }

    /** The sections of the page that show charts. */
    public enum Section {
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

    public abstract Figure draw(Judged judged);

    /** The chart of one of several variants, which may share its axes with theirs. */
    public Figure drawAmong(Judged judged, List<Judged> variants) {
        return draw(TitleWords.namedAmong(judged, variants));
    }

    /** The pictures of one variant among others, for a chart that may need several. */
    public List<Figure> parts(Judged judged, List<Judged> variants) {
        return List.of(drawAmong(judged, variants));
    }

    /**
     * The texts around a chart. Its title is the run's finding if the chart shows that measure, and
     * otherwise the chart's name.
     */
    protected Figure.Heading heading(
            Judged judged, Predicate<Subject> shows, List<String> details, String notice) {
        return ShownFinding.of(judged)
                .filter(finding -> shows.test(finding.subject()))
                .map(finding -> findingHeading(judged, finding.verdict().reason(), details, notice))
                .orElseGet(() -> TitleWords.heading("", title(judged), details, notice));
    }

    /** The title with the name of the variant. */
    protected String title(Judged judged) {
        return Texts.joined(" · ", title(), judged.variant().name());
    }

    /** The texts around a chart whose title is its finding. */
    protected Figure.Heading findingHeading(
            Judged judged, String finding, List<String> details, String notice) {
        return TitleWords.heading(title(judged), finding, details, notice);
    }

    /**
     * The texts around a chart with a summary below its title. An empty chart repeats it in its
     * middle.
     *
     * @param content what the chart shows, for screen readers
     */
    protected Figure.Heading summaryHeading(
            Judged judged, String content, String summary, boolean empty) {
        return summaryHeading(judged, content, List.of(summary), empty);
    }

    /** Makes a heading for a summary in clauses, the most important first. */
    protected Figure.Heading summaryHeading(
            Judged judged, String content, List<String> clauses, boolean empty) {
        String summary = String.join("; ", clauses);
        return TitleWords.summary(
                title(judged), clauses, content + ": " + summary + ".", empty ? summary : "");
    }
}

package dev.anachron.page;

import dev.anachron.check.Verdict.Evidence;
import dev.anachron.report.Judged;
import dev.anachron.report.LoadNotices;
import dev.anachron.report.Report;
import java.util.List;
import java.util.Optional;

/** The texts of a page's first screen, for a terminal. Unlike a {@link PageView}, they need no pictures. */
public final class ReportSummary {

    private final Report report;
    private final Subject subject;

    /**
     * A violation and how it came about.
     *
     * @param steps sentences in the order of events
     */
    public record Story(String heading, List<Evidence> steps) {}

    public ReportSummary(Report report) {
        this.report = report;
        this.subject = Subject.of(report);
    }

    public Reply answer() {
        return Reply.of(report, subject);
    }

    public VariantHeadline headline(Judged judged) {
        return VariantHeadline.of(judged, subject, report);
    }

    /** The deadlines behind the availability and the outages that the summary may mention. */
    public List<String> deadlines() {
        return LoadNotices.deadlines(report, judged -> VariantHeadline.outageNanos(judged) > 0);
    }

    /** The story of the violation that answers the question; empty if the variant has none. */
    public Optional<Story> story(Judged judged) {
        return report.summary()
                .focus(judged)
                .map(focus -> new Story(focus.heading(judged), focus.steps(judged)));
    }
}

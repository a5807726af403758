package dev.anachron.report.summary;

import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.harm.ViolationRanking;
import dev.anachron.subject.Subject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one variant shows.
 *
 * @param subject the measure or promise that the question means in this run
 * @param status whether the run has the error that the subject names; unknown for a cost
 * @param violations the broken promises and exceeded limits, the main one first
 * @param finding the finding whose story is told; null for none
 * @param violated whether that finding is a violation, and not a cost or an outage
 */
public record VariantSummary(
        String name,
        Subject subject,
        Status status,
        List<Finding> violations,
        @Nullable Finding finding,
        boolean violated,
        Pictured picture,
        Lead lead) {

    static VariantSummary of(TopicTable table, TopicTable.Row row) {
        Judged judged = table.judged();
        Finding finding = row.story();
        return new VariantSummary(
                judged.name(),
                table.subject(),
                table.status(),
                ViolationRanking.of(finding == null ? judged : judged.showing(finding)),
                finding,
                row.violated(),
                row.picture(),
                row.lead());
    }

    /** This variant, if the question were about another subject. */
    public VariantSummary about(Subject other, Judged judged) {
        return new VariantSummary(
                name,
                other,
                Subjects.status(judged, other),
                violations,
                finding,
                violated,
                picture,
                lead);
    }

    /**
     * The finding whose cause the answer names. The answer is above the picture, so it explains
     * what that shows.
     */
    public @Nullable Finding explained() {
        Pictured usual = picture instanceof Pictured.OfMessages ofMessages
                ? ofMessages.otherwise()
                : picture;
        return usual instanceof Pictured.OfFinding pictured ? pictured.finding() : finding;
    }

    public boolean wrong() {
        return status == Status.INVALID;
    }
}

package dev.anachron.report;

import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Judged.Finding;
import dev.anachron.scenario.Told;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one variant shows.
 *
 * @param subject the measure or promise that the question means in this run
 * @param status whether the run has the error that the subject names; unknown for a cost
 * @param violations the broken promises and exceeded limits, the main one first
 * @param finding the finding whose story is told; null for none
 * @param groups the numbers of each client group
 */
public record VariantSummary(
        String name,
        String subject,
        Status status,
        List<Finding> violations,
        @Nullable Finding finding,
        List<GroupNumbers> groups) {
    static VariantSummary of(Judged judged, String asked, Told told) {
        String subject = Subjects.in(judged, asked);
        Status status = Subjects.status(judged, subject);
        Finding finding = new MainFinding(judged, subject, told).choose(status).orElse(null);
        return new VariantSummary(
                judged.variant().name(),
                subject,
                status,
                (finding == null ? judged : judged.showing(finding)).violations(),
                finding,
                GroupNumbers.byGroup(judged));
    }

    public boolean wrong() {
        return status == Status.INVALID;
    }
}

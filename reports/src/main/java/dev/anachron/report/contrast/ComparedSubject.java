package dev.anachron.report.contrast;

import dev.anachron.check.Measures;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.measure.LongestOutage;
import dev.anachron.report.summary.Lead;
import dev.anachron.report.summary.RunSummary;
import dev.anachron.report.summary.VariantSummary;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Subject.Overall;

import java.util.stream.Stream;

/** Chooses the measure or promise by which the variants of a report are compared. */
public final class ComparedSubject {
    private ComparedSubject() {}

    /**
     * The subject by which cards and knobs compare runs: the scenario's, or else the main variant's
     * harm, or else a cost.
     */
    public static Subject of(Report report) {
        RunSummary summary = report.summary();
        if (!summary.subject().is(Overall.OUTCOME)) {
            return summary.subject();
        }
        VariantSummary main = summary.variant(report.main());
        if (main.wrong()) {
            return main.subject();
        }
        if (main.lead() == Lead.LAST_STEP) {
            return Overall.OUTCOME;
        }
        if (report.variants().stream()
                .anyMatch(variant -> LongestOutage.of(variant).isPresent())) {
            return Measures.OUTAGE;
        }
        return Stream.<Subject>of(Measures.READ_P50, Measures.WRITE_P50)
                .filter(median -> report.variants().stream()
                        .noneMatch(variant -> Double.isNaN(Findings.number(variant, median))))
                .findFirst()
                .orElse(Overall.OUTCOME);
    }

    /** A variant with the subject by which it is compared with the others. */
    public static VariantSummary shown(Report report, Judged judged) {
        VariantSummary variantSummary = report.summary().variant(judged);
        return report.summary().subject().is(Overall.OUTCOME)
                ? variantSummary.about(of(report), judged)
                : variantSummary;
    }
}

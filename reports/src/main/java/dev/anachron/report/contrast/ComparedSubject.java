package dev.anachron.report.contrast;

import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Known;
import dev.anachron.report.Subject;
import dev.anachron.report.content.Report;
import dev.anachron.report.measure.LongestOutage;
import dev.anachron.report.summary.Lead;
import dev.anachron.report.summary.RunSummary;
import dev.anachron.report.summary.VariantSummary;

import java.util.stream.Stream;

/** Chooses the measure or promise by which the variants of a report are compared. */
public final class ComparedSubject {
    private ComparedSubject() {}

    /** The subject by which cards and knobs compare runs: the scenario's, or else the main variant's harm, or else a cost. */
    public static Subject of(Report report) {
        RunSummary summary = report.summary();
        if (!summary.subject().is(Known.OUTCOME)) {
            return summary.subject();
        }
        VariantSummary main = summary.variant(report.main());
        if (main.wrong()) {
            return main.subject();
        }
        if (main.lead() == Lead.LAST_STEP) {
            return Known.OUTCOME;
        }
        if (report.variants().stream()
                .anyMatch(variant -> LongestOutage.of(variant).isPresent())) {
            return Known.OUTAGE;
        }
        return Stream.of("latency.read.p50", "latency.write.p50")
                .map(Subject::named)
                .filter(name -> report.variants().stream()
                        .noneMatch(variant -> Double.isNaN(Findings.number(variant, name))))
                .findFirst()
                .orElse(Known.OUTCOME);
    }

    /** A variant with the subject by which it is compared with the others. */
    public static VariantSummary shown(Report report, Judged judged) {
        VariantSummary variantSummary = report.summary().variant(judged);
        return report.summary().subject().is(Known.OUTCOME)
                ? variantSummary.about(of(report), judged)
                : variantSummary;
    }
}

package dev.anachron.report.measure;

import dev.anachron.check.Measures;
import dev.anachron.check.measure.ShownLatency;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Measured;
import dev.anachron.report.text.Texts;
import dev.anachron.subject.Subject;

import java.util.Optional;

/** Writes a measure of a run for readers. */
public final class MeasureText {
    private MeasureText() {}

    /**
     * A measure as a text for readers, with a mark such as "at least"; a dash if it has no value.
     */
    public static String of(Judged judged, Subject measure) {
        return ShownLatency.of(measure, judged.dossier())
                .map(shown -> shown.isRefused() ? "refused" : shown.value().text())
                .or(() -> measure.is(Measures.OUTAGE) && !OfferedLoad.showsOutages(judged)
                        ? LongestOutage.of(judged)
                                .filter(LongestOutage::atLeast)
                                .map(LongestOutage::length)
                        : Optional.empty())
                .or(() -> Findings.measured(judged, measure)
                        .filter(measured -> !measured.result().isAbsent())
                        .map(Measured::text))
                .orElse(Texts.NOTHING);
    }
}

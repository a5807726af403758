package dev.anachron.report.violation;

import dev.anachron.check.Verdict.Evidence;
import dev.anachron.history.Operation;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The decisive moment of a run that broke a promise.
 *
 * @param finding the verdict to show
 * @param wrong the operation that proves the violation, usually a read; null for none
 * @param missed the operation that the wrong operation should have seen; null for none
 * @param atNanos the moment
 */
public record Focus(
        Finding finding,
        @Nullable Operation wrong,
        @Nullable Operation missed,
        long atNanos) {

    /** Whether the focus is about a measure, not about a promise. */
    public boolean isNumber(Judged judged) {
        return Findings.measured(judged, finding.subject()).isPresent();
    }

    /** Whether a promise broke or an error happened, as opposed to a wait or a cost. */
    public boolean isError(Judged judged) {
        return !isNumber(judged) || finding.subject().countsErrors();
    }

    public static Focus of(Finding finding, Judged judged) {
        Operation wrong = new Proof(judged, finding).wrong().orElse(null);
        Operation missed = new Proof(judged, finding).violation().counterpart().orElse(null);
        List<Evidence> evidence = finding.verdict().evidence();
        long firstNanos = evidence.isEmpty() ? 0 : evidence.getFirst().atNanos();
        return new Focus(finding, wrong, missed, wrong == null ? firstNanos : wrong.invokedNanos());
    }

    /**
     * Whether a read returned a newer value and a later read an older one, although the write
     * between them may not have been committed yet: a new-old inversion.
     */
    public boolean inverted() {
        return wrong != null && wrong.isRead() && missed != null && missed.isRead();
    }

    /**
     * The verdict in one line. A promise is named first; the verdict on a number already names its
     * measure.
     */
    public String heading(Judged judged) {
        return (isNumber(judged) ? "" : finding.subject().noun() + ": ")
                + finding.verdict().reason();
    }
}

package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.subject.Family;

/** Unlike the longest outage, the longest wait depends on no deadline. */
public final class LongestWait extends AbstractMeasure {
    public LongestWait() {
        super(
                "longest-wait",
                "ms",
                Family.NONE,
                MeasureWording.amount("longest wait"),
                "The longest time that one request waited, with or without an answer.");
    }

    @Override
    public double measure(Dossier run) {
        return RequestAccount.of(run).stream()
                .mapToDouble(account -> account.sent().max().millis())
                .max()
                .orElse(Double.NaN);
    }

    @Override
    public boolean isLowerBound(Dossier run, String clients) {
        return RequestAccount.of(run).stream()
                .anyMatch(account -> !account.unanswered().isEmpty());
    }
}

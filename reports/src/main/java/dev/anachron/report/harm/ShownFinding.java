package dev.anachron.report.harm;

import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.violation.Focus;

import java.util.Optional;

/**
 * Tells which finding of a variant is shown: the one that a report selected, or else the main
 * violation.
 */
public final class ShownFinding {
    private ShownFinding() {}

    /** The finding that terminal, page and slides show. */
    public static Optional<Finding> of(Judged judged) {
        return Optional.ofNullable(judged.selected())
                .or(() -> ViolationRanking.mostTelling(judged));
    }

    /** The decisive moment; empty if every promise was kept, or if no proof has a time. */
    public static Optional<Focus> focus(Judged judged) {
        return of(judged).map(finding -> Focus.of(finding, judged));
    }
}

package dev.anachron.picture.view.timeline;

import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.picture.model.Style;
import dev.anachron.spi.Spelling;

/**
 * The style of an operation's bar in a timeline. Bars are drawn in this order, so the most
 * important ones are on top.
 */
enum BarStyle {
    LOCK,
    READ,
    WRITE,
    FAILED,
    /** The outcome is unknown. */
    OPEN,
    MISSED,
    /** Marked like a stale read without being one. */
    BLAMED,
    STALE;

    Style.Classes classes() {
        Style.Classes own = new Style.Classes(Spelling.of(this));
        return this == BLAMED ? STALE.classes().and(own) : own;
    }

    static BarStyle of(Operation operation, Highlights highlights) {
        if (highlights.marked().contains(operation.id())) {
            return highlights.stale().contains(operation.id()) ? STALE : BLAMED;
        }
        Highlights.Arrow missed = highlights.missed();
        if (missed != null && missed.earlier() == operation.id()) {
            return MISSED;
        }
        if (operation.outcome() == Outcome.INFO) {
            return OPEN;
        }
        if (operation.outcome() == Outcome.FAIL) {
            return FAILED;
        }
        if (operation.command().locks()) {
            return LOCK;
        }
        return operation.isRead() ? READ : WRITE;
    }
}

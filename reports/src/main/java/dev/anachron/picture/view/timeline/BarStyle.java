package dev.anachron.picture.view.timeline;

import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.picture.model.Style;

/** The style of a bar, in the order of drawing. The most important ones are on top. */
enum BarStyle {
    LOCK("lock"),
    READ("read"),
    WRITE("write"),
    FAILED("failed"),
    OPEN("open"),
    MISSED("missed"),
    STALE("stale");

    private final String cssClass;

    BarStyle(String cssClass) {
        this.cssClass = cssClass;
    }

    Style.Classes classes() {
        return new Style.Classes(cssClass);
    }

    static BarStyle of(Operation operation, Highlights highlights) {
        if (highlights.stale().contains(operation.id())) {
            return STALE;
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

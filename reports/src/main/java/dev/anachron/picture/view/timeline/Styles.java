package dev.anachron.picture.view.timeline;

import dev.anachron.picture.model.Lettering;
import dev.anachron.picture.model.Style.Classes;

/** The classes of {@code .timeline} in the page's style sheet. */
final class Styles {
    static final Classes PICTURE = new Classes("timeline");
    static final Classes GRID = new Classes("grid");
    static final Classes FAULT = new Classes("fault");
    static final Classes FOCUS = new Classes("focus");
    static final Classes REIGN = new Classes("reign");
    static final Classes OUTVOTED = new Classes("outvoted");
    static final Classes UNAWARE = new Classes("unaware");
    static final Classes BARS = new Classes("bars");
    static final Classes CLOSE_BARS = new Classes("bars near");
    static final Classes POINTER = new Classes("pointer");
    static final Classes TAIL = new Classes("tail");
    static final Classes ORDER = new Classes("order");

    static final Lettering TICK = Lettering.of(12, false, "tick");
    static final Lettering LANE = Lettering.of(13, true, "lane-name");
    static final Lettering FAULT_LABEL = Lettering.of(12, true, "fault-label");
    static final Lettering REIGN_LABEL = Lettering.of(11.5, true, "reign-label");
    static final Lettering VALUE = Lettering.of(11, true, "value");
    static final Lettering CALL = Lettering.of(13, true, "call");

    private Styles() {}
}

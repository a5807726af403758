package dev.anachron.picture.view.chart;

import dev.anachron.picture.figure.Figure;
import dev.anachron.report.Judged;

/** A kind of picture of one variant. */
public interface Chart {
    /** The file's name without its ending, for example {@code latency}. */
    String name();

    /** The title. */
    String title();

    /** An explanation of the picture in one or two sentences. */
    String caption();

    /** Whether there is data for it. Otherwise it is not drawn. */
    default boolean applies(Judged judged) {
        return true;
    }

    /** The section of the page that shows it. */
    enum Section {
        /** With the causes. */
        ODDS,
        /** Beside the timeline, with the errors of clocks. */
        CLOCKS,
        /** Beside the verdicts. */
        PROMISES,
        /** With all other charts. */
        MORE,
        /** None, since it is only a file. */
        FILE
    }

    /** The section of the page that shows it. */
    default Section section() {
        return Section.MORE;
    }

    Figure draw(Judged judged);
}

package dev.anachron.picture.view.summary;

import dev.anachron.picture.layout.TimeScale;
import dev.anachron.picture.layout.TimeSpan;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Maps moments to x positions on a time axis that consists of separate panels and skips the time
 * between them.
 *
 * @param panels the panels in the order of time
 * @param left the left edge of each
 * @param width the width of each
 */
record BrokenTimeAxis(List<Panel> panels, List<Double> left, double width) {
    static BrokenTimeAxis of(List<Panel> panels, double from, double to, double gap) {
        double width = (to - from - gap * (panels.size() - 1)) / panels.size();
        List<Double> left = new ArrayList<>();
        for (int i = 0; i < panels.size(); i++) {
            left.add(from + i * (width + gap));
        }
        return new BrokenTimeAxis(panels, left, width);
    }

    /** The panel that shows this moment; -1 for none. */
    int panel(long nanos) {
        return first(panel -> panel.has(nanos));
    }

    /** The first panel that is not over at this moment; -1 for none. */
    int next(long nanos) {
        return first(panel -> panel.toNanos() >= nanos);
    }

    private int first(Predicate<Panel> wanted) {
        for (int i = 0; i < panels.size(); i++) {
            if (wanted.test(panels.get(i))) {
                return i;
            }
        }
        return FilmRecords.NONE;
    }

    /** The position of a moment in a panel; the edge if it is outside. */
    double x(int panel, long nanos) {
        Panel shown = panels.get(panel);
        TimeSpan span = new TimeSpan(shown.fromNanos(), shown.toNanos());
        return new TimeScale(span, left.get(panel), left.get(panel) + width).x(nanos);
    }

    /** The position of any moment; the left edge of the next panel if none shows it. */
    double x(long nanos) {
        int next = next(nanos);
        return next < 0 ? right() : x(next, nanos);
    }

    double middle(int panel) {
        return left.get(panel) + width / 2;
    }

    double right() {
        return left.getLast() + width;
    }
}

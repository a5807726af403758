package dev.anachron.picture.summary;

import dev.anachron.base.SimTime;
import dev.anachron.picture.diagram.SvgCanvas;
import dev.anachron.picture.label.Label;
import dev.anachron.picture.label.Lettering;
import dev.anachron.picture.summary.FilmRecords.DrawnOperation;
import dev.anachron.player.Film;

import java.util.List;

/** Draws on an axis that has the whole run. */
record Ruler(SvgCanvas canvas, Film film, double left, double right) {
    /** The greatest distance of a name from its fault. */
    private static final double NAME_REACH = 160;

    private static final double TAPE = 18;

    /** Marks closer than this are drawn as one. */
    private static final double NEAR = 2;

    private static final int TICKS = 5;

    double x(long nanos) {
        return left
                + (right - left)
                        * Math.max(0, Math.min(1, (double) nanos / Math.max(1, film.endNanos())));
    }

    /** The sign for a fault. */
    void drawTape(Film.Fault fault, double y) {
        double from = x(fault.atNanos());
        String line = line(from, Math.max(from + 4, x(fault.untilNanos())), y);
        canvas.path("tape", line, fault.what());
        canvas.path("tape dark", line, "");
    }

    /** Draws faults above everything else, with as many names as there is space for. */
    void drawFaults(List<Film.Fault> faults) {
        for (Film.Fault fault : faults) {
            drawTape(fault, TAPE);
            canvas.label(
                    Lettering.BOLD,
                    "middle",
                    (x(fault.atNanos()) + x(fault.untilNanos())) / 2,
                    10.5,
                    Label.Reach.sideways(NAME_REACH),
                    FaultLabels.text(film, fault),
                    FaultLabels.name(film, fault));
        }
    }

    void drawLine(double y) {
        canvas.path("grid", line(left, right, y), "");
    }

    private static String line(double from, double to, double y) {
        return "M" + SvgCanvas.number(from) + " " + SvgCanvas.number(y) + "H"
                + SvgCanvas.number(to);
    }

    /** Draws the ends of operations, which are in the order of time. */
    void drawMarks(String style, List<DrawnOperation> calls, double y) {
        StringBuilder path = new StringBuilder();
        double from = Double.NaN;
        double to = 0;
        for (DrawnOperation call : calls) {
            double x = x(call.returnedNanos());
            if (Double.isNaN(from) || x - to > NEAR) {
                path.append(Double.isNaN(from) ? "" : line(from, to, y));
                from = x;
            }
            to = x + 1;
        }
        path.append(Double.isNaN(from) ? "" : line(from, to, y));
        canvas.path(style, path, "");
    }

    void drawAxis(double y) {
        long end = film.endNanos();
        long step = Math.max(1, Math.round((double) end / SimTime.SECOND / TICKS)) * SimTime.SECOND;
        if (end < 2 * SimTime.SECOND) {
            step = Math.max(1, end / 2);
        }
        for (long at = 0; at <= end; at += step) {
            boolean last = at + step > end;
            String time = at == 0
                    ? "0"
                    : last || at < SimTime.SECOND ? FaultLabels.span(at) : FaultLabels.seconds(at);
            String anchor = at == 0 ? "start" : x(at) > right - 20 ? "end" : "middle";
            canvas.text(Lettering.MUTED, anchor, x(at), y, time);
        }
    }
}

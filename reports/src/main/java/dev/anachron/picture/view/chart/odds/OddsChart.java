package dev.anachron.picture.view.chart.odds;

import dev.anachron.engine.Run;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Point;
import dev.anachron.picture.figure.Series.Vertex;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.report.Judged;
import dev.anachron.report.blame.Odds;
import dev.anachron.report.blame.Odds.Turn;
import dev.anachron.report.text.Texts;

import java.util.List;

/**
 * Draws the probability of a violation after each moment as a line over time. Each jump is labelled
 * with the event that caused it.
 */
public final class OddsChart extends Chart {
    private static final double PERCENT = 100;
    private static final int LETTERS_AT_MOST = 44;

    public OddsChart() {
        super(
                Section.ODDS,
                "odds",
                "How likely it was, moment by moment",
                "From each moment on, the run was repeated many times with other random numbers. The line"
                        + " is the share of these runs that violate the same promise. If it jumps, that moment was"
                        + " decisive: a diamond names what happened.");
    }

    @Override
    public boolean applies(Judged judged) {
        return judged.odds().known();
    }

    @Override
    public Figure draw(Judged judged) {
        Odds odds = judged.odds();
        Run run = judged.run();
        List<Vertex> line = odds.points().stream().map(OddsChart::vertex).toList();
        List<Point> turns = odds.turns().stream()
                .filter(Turn::exact)
                .map(turn -> new Point(vertex(turn.after()), true, words(turn)))
                .toList();
        Series chanceLine =
                Series.Line.straight("repetitions in which it happened", Role.FIRST, line);
        Series turnMarks = new Series.Points("what decided it", Role.MARK, Shape.DIAMOND, turns);
        return OverTime.figure(
                run,
                heading(judged, turns.size()),
                Axis.Numbers.fromZero("chance that it happens", "%", 1.1 * PERCENT),
                turns.isEmpty() ? List.of(chanceLine) : List.of(chanceLine, turnMarks));
    }

    private static Vertex vertex(Odds.Point point) {
        return OverTime.at(point.atNanos(), PERCENT * point.violated().value());
    }

    private static String words(Turn turn) {
        String event = turn.event();
        return event.length() <= LETTERS_AT_MOST
                ? event
                : event.substring(0, LETTERS_AT_MOST - 1) + "…";
    }

    private static Figure.Heading heading(Judged judged, int turns) {
        Odds odds = judged.odds();
        if (!odds.known()) {
            return new Figure.Heading(
                    "When it was lost",
                    "",
                    "How likely a violation was: not known.",
                    "no other futures were tried");
        }
        String found = switch (turns) {
            case 0 -> "no single moment decided it";
            case 1 -> "one moment decided it";
            default -> turns + " moments decided it";
        };
        return new Figure.Heading(
                Texts.joined(
                        " · ",
                        "When " + odds.promise().key() + " was lost",
                        judged.variant().name()),
                found + "; " + odds.points().getFirst().violated().of()
                        + " futures from each moment on",
                "How likely the violation of " + odds.promise().key()
                        + " was at each moment of the run: " + found + ".",
                "");
    }
}

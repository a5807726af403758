package dev.anachron.picture.view.sweep;

import dev.anachron.check.FailureCount;
import dev.anachron.comparison.Amount;
import dev.anachron.comparison.Row;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Vertex;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.report.harm.BrokenPromises;
import dev.anachron.report.search.SearchOutcome;
import dev.anachron.report.text.Texts;
import dev.anachron.subject.Subject;
import dev.anachron.sweep.Estimate;
import dev.anachron.sweep.Tally;

import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.DoubleFunction;

/**
 * Collects the points, lines, bands and legend of one sweep chart. A point's colour shows its line,
 * and its shape what went wrong, such as overload.
 */
final class SweepMarks {
    /** A chart has no room for more labels, and placing one takes a look at every mark. */
    private static final int LABELS_AT_MOST = 60;

    /** Shares of failed requests count as alike within one of this many steps. */
    private static final int SHARE_STEPS = 5;

    private static final long FEW_FAILED = -1;

    private final List<Series> background = new ArrayList<>();
    /** Dashed lines are drawn again on top, since a later solid line would hide them. */
    private final List<Series> dashed = new ArrayList<>();

    private final List<Marked> points = new ArrayList<>();
    private final Map<Shape, String> legend = new EnumMap<>(Shape.class);
    private final List<Series.Point> unanswered = new ArrayList<>();
    private final List<Series.Point> violationPoints = new ArrayList<>();
    /** The promises that broke at every one of the {@code violationPoints}. */
    private final Set<Subject> commonPromises = new TreeSet<>(Subject.BY_KEY);

    /**
     * The share of failed requests at the latest point of the current line, in steps from 0 to
     * {@link #SHARE_STEPS}.
     */
    private long latestStep = FEW_FAILED;

    private record Marked(Role role, Shape shape, Vertex at, String label) {}

    void add(Series series) {
        background.add(series);
    }

    /**
     * An estimate without an amount gets no dot, which would pass for a value; only a cross if
     * requests failed or piled up.
     */
    void point(Estimate estimate, Role role, Vertex at, String label) {
        boolean exists = estimate.amount().exists();
        boolean failed = estimate.unanswered().failed() > 0
                || (!exists && estimate.tally().overloaded() > 0);
        if (exists) {
            points.add(new Marked(role, shape(estimate), at, label));
            markViolations(estimate, at);
        } else if (failed) {
            points.add(new Marked(role, Shape.CROSS, at, label));
        }
        if (failed) {
            unanswered.add(new Series.Point(at, true, ""));
        }
    }

    /**
     * Adds a point of a line. Its label has the share of answered requests only if that has
     * changed, since labels would cover the chart.
     */
    void pointOfLine(Estimate estimate, String line, Role role, Vertex at, String note) {
        FailureCount failures = estimate.unanswered();
        long step = failures.areMany() ? Math.round(SHARE_STEPS * failures.share()) : FEW_FAILED;
        boolean shareChanged = step != latestStep;
        latestStep = step;
        String prefix = Texts.joined(", ", shareChanged && failures.areMany() ? line : "", note);
        point(estimate, role, at, Texts.joined(": ", prefix, words(estimate, false, shareChanged)));
    }

    /**
     * The label of a point, with the facts that its position does not show:
     * {@code > 1 s, 63 % of reads answered}.
     */
    static String words(Estimate estimate, boolean withValue, boolean withAnswers) {
        boolean plain =
                estimate.amount().isExact() && Double.isFinite(estimate.amount().value());
        FailureCount failures = estimate.unanswered();
        String answered =
                Row.percent(100 * (1 - failures.share())) + " of " + failures.noun() + "s answered";
        return Texts.joined(
                ", ",
                plain && !withValue ? "" : estimate.text(),
                estimate.lacksP99() ? "max" : "",
                withAnswers && failures.areMany() ? answered : "");
    }

    private Shape shape(Estimate estimate) {
        Tally tally = estimate.tally();
        if (2 * tally.overloaded() > tally.runs()) {
            return inLegend(Shape.DIAMOND, "overloaded");
        } else if (estimate.amount().atLeast()) {
            return inLegend(Shape.TRIANGLE, "lower bound");
        } else if (estimate.unanswered().areMany()) {
            return inLegend(Shape.HOLLOW_DIAMOND, "many requests unanswered");
        }
        return tally.outcome() == SearchOutcome.NOT_MET
                ? inLegend(Shape.SQUARE, "missed an expectation")
                : Shape.CIRCLE;
    }

    private Shape inLegend(Shape shape, String name) {
        legend.put(shape, name);
        return shape;
    }

    private void markViolations(Estimate estimate, Vertex at) {
        Set<Subject> promises = estimate.tally().violated().keySet();
        if (!promises.isEmpty() && !estimate.quantity().isChance()) {
            if (violationPoints.isEmpty()) {
                commonPromises.addAll(promises);
            }
            commonPromises.retainAll(promises);
            violationPoints.add(new Series.Point(at, true, ""));
        }
    }

    List<Series> all() {
        List<Series> all = new ArrayList<>(background);
        all.addAll(dashed);
        addPoints(all);
        legend.forEach(
                (shape, name) -> all.add(new Series.Points(name, Role.PLAIN, shape, List.of())));
        if (!violationPoints.isEmpty()) {
            all.add(new Series.Points(
                    "violated "
                            + commonPromises.stream()
                                    .min(BrokenPromises.gravestFirst())
                                    .map(Subject::noun)
                                    .orElse("a promise")
                            + " (no mark: none seen)",
                    Role.VIOLATION,
                    Shape.HOLLOW_DIAMOND,
                    violationPoints));
        }
        all.addAll(Series.withMarks(new Series.Points(
                "some requests got no result", Role.PLAIN, Shape.CROSS, unanswered)));
        return all;
    }

    /** Adds the points. If there are too many labels, only an evenly spaced selection is kept. */
    private void addPoints(List<Series> all) {
        long labels = points.stream().filter(marked -> !marked.label.isEmpty()).count();
        long every = 1 + (labels - 1) / LABELS_AT_MOST;
        long seen = 0;
        for (Marked marked : points) {
            boolean named = !marked.label.isEmpty() && seen++ % every == 0;
            Series.Point point = new Series.Point(
                    marked.at, marked.shape != Shape.CIRCLE, named ? marked.label : "");
            all.add(new Series.Points("", marked.role, marked.shape, List.of(point)));
        }
    }

    /**
     * Adds a line with its confidence band. Every second line is dashed, so that a line below it
     * stays visible.
     */
    void line(String name, int number, List<Vertex> vertices, Deque<Vertex> band) {
        Role role = Role.numbered(number);
        latestStep = FEW_FAILED;
        if (band.size() > 2) {
            add(new Series.Area("", role, List.copyOf(band)));
        } else if (!band.isEmpty()) {
            bar(role, Series.Pen.THIN, band.getFirst(), band.getLast());
        }
        // Labels avoid bars, but not lines.
        for (int i = 1; i < vertices.size(); i++) {
            bar(role, Series.Pen.THIN, vertices.get(i - 1), vertices.get(i));
        }
        add(Series.Line.straight(name, role, vertices).dashedIf(number % 2 == 1));
        if (number % 2 == 1) {
            dashed.add(Series.Line.straight("", role, vertices).dashedIf(true));
        }
    }

    /** @param place gives the position of either end */
    void interval(Estimate estimate, Role role, Series.Pen pen, DoubleFunction<Vertex> place) {
        Amount amount = estimate.amount();
        if (amount.low() < amount.high()) {
            bar(role, pen, place.apply(amount.low()), place.apply(amount.high()));
        }
    }

    void bar(Role role, Series.Pen pen, Vertex from, Vertex to) {
        add(new Series.Ways("", role, pen, List.of(new Series.Link(from, to))));
    }
}

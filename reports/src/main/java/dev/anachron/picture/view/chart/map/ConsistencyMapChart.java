package dev.anachron.picture.view.chart.map;

import dev.anachron.base.Enumerations;
import dev.anachron.check.Verdict;
import dev.anachron.check.lattice.Lattice;
import dev.anachron.check.lattice.Level;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.TitleWords;
import dev.anachron.report.Judged;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Draws the map of consistency models, each above those that it implies, with the verdicts of this
 * run.
 */
public final class ConsistencyMapChart extends Chart {
    /** The colour and shape for a verdict. */
    private enum Standing {
        HELD("holds", Role.UPDATE, Shape.CIRCLE),
        VIOLATED("violated", Role.VIOLATION, Shape.CROSS),
        UNDECIDED("undecided", Role.INDETERMINATE, Shape.HOLLOW_DIAMOND),
        UNTESTED("holds, but nothing tested it", Role.FAILED, Shape.TRIANGLE),
        UNASKED("not checked", Role.DOWN, Shape.HOLLOW_DIAMOND);

        private final String text;
        private final Role role;
        private final Shape shape;

        Standing(String text, Role role, Shape shape) {
            this.text = text;
            this.role = role;
            this.shape = shape;
        }

        boolean certain() {
            return this == HELD || this == VIOLATED;
        }

        static Standing of(@Nullable Verdict verdict) {
            if (verdict == null) {
                return UNASKED;
            }
            return switch (verdict.status()) {
                case VALID -> verdict.tested() ? HELD : UNTESTED;
                case INVALID -> VIOLATED;
                case UNKNOWN -> UNDECIDED;
            };
        }
    }

    private static final Axis X_AXIS = new Axis.Bare(0, 10);
    private static final Axis Y_AXIS = new Axis.Bare(-0.3, 4.3);

    /** The position of each model, chosen so that no line crosses a card. */
    private static final Map<Promise, Series.Vertex> PLACES = Map.ofEntries(
            place(Promise.LINEARIZABLE, 5.4, 4),
            place(Promise.SEQUENTIAL, 3.4, 3),
            place(Promise.CONVERGENCE, 6.4, 3),
            place(Promise.REGULAR, 8.9, 3),
            place(Promise.CAUSAL, 1.4, 2),
            place(Promise.CAUSAL_CONVERGENCE, 4.3, 2),
            place(Promise.CONSISTENT_PREFIX, 6.9, 2),
            place(Promise.SAFE, 8.9, 2),
            place(Promise.PRAM, 1.4, 1),
            place(Promise.READ_YOUR_WRITES, 1.1, 0),
            place(Promise.MONOTONIC_READS, 3.4, 0),
            place(Promise.MONOTONIC_WRITES, 5.7, 0),
            place(Promise.WRITES_FOLLOW_READS, 8.2, 0));

    public ConsistencyMapChart() {
        super(
                Section.PROMISES,
                "consistency-map",
                "Which promises held",
                "Each model implies those that its lines lead down to: what violates one violates all"
                        + " above it. A dashed frame proves nothing: undecided, or it held only because"
                        + " nothing here could have violated it.");
    }

    @Override
    public boolean applies(Judged judged) {
        return judged.findings().stream().anyMatch(finding -> Lattice.has(finding.subject()));
    }

    @Override
    public Figure draw(Judged judged) {
        SortedMap<Promise, Verdict> verdicts = judged.verdicts();
        SortedMap<Standing, List<Promise>> models = new TreeMap<>();
        for (Level level : Lattice.LEVELS) {
            models.computeIfAbsent(
                            Standing.of(verdicts.get(level.promise())), _ -> new ArrayList<>())
                    .add(level.promise());
        }
        List<Series> series = new ArrayList<>();
        series.add(new Series.Links("", Role.DOWN, links()));
        models.forEach((standing, names) -> series.add(cards(standing, names)));
        return new Figure(heading(judged, models), X_AXIS, Y_AXIS, series);
    }

    /** The position of a model. A model without one is an error. */
    private static Series.Vertex at(Promise model) {
        Series.Vertex place = PLACES.get(model);
        if (place == null) {
            throw new IllegalStateException("the map has no place for " + model.key());
        }
        return place;
    }

    private static Map.Entry<Promise, Series.Vertex> place(Promise model, double x, double y) {
        return Map.entry(model, new Series.Vertex(x, y));
    }

    private static List<Series.Link> links() {
        return Lattice.LEVELS.stream()
                .flatMap(level -> level.weaker().stream()
                        .map(weaker -> new Series.Link(at(level.promise()), at(weaker))))
                .toList();
    }

    private static Series cards(Standing standing, List<Promise> models) {
        return new Series.Cards(
                standing.text,
                standing.role,
                standing.shape,
                !standing.certain(),
                models.stream()
                        .map(model -> new Series.Card(at(model), model.key()))
                        .toList());
    }

    private Figure.Heading heading(Judged judged, SortedMap<Standing, List<Promise>> models) {
        List<Promise> strongest = Lattice.strongest(judged.verdicts());
        String subtitle = strongest.isEmpty()
                ? "no model was put to the test and held"
                : "the strongest that held: "
                        + Enumerations.first(strongest.size() > 3 ? 2 : 3, Subject.keys(strongest));
        String alt = models.entrySet().stream()
                .map(entry -> entry.getKey().text + ": "
                        + String.join(", ", Subject.keys(entry.getValue())))
                .collect(Collectors.joining("; "));
        return TitleWords.summary(
                title(judged),
                List.of(subtitle),
                "Map of the consistency models. " + alt + ".",
                "");
    }
}

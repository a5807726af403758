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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Draws the map of consistency models, each above those that it implies, with the verdicts of this run. */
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
    private static final Map<String, Series.Vertex> PLACES = Map.ofEntries(
            place("linearizable", 5.4, 4),
            place("sequential", 3.4, 3),
            place("convergence", 6.4, 3),
            place("regular", 8.9, 3),
            place("causal", 1.4, 2),
            place("causal-convergence", 4.3, 2),
            place("consistent-prefix", 6.9, 2),
            place("safe", 8.9, 2),
            place("pram", 1.4, 1),
            place("read-your-writes", 1.1, 0),
            place("monotonic-reads", 3.4, 0),
            place("monotonic-writes", 5.7, 0),
            place("writes-follow-reads", 8.2, 0));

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
        return judged.findings().stream().anyMatch(finding -> Lattice.has(finding.checker()));
    }

    @Override
    public Figure draw(Judged judged) {
        SortedMap<String, Verdict> verdicts = judged.verdicts();
        SortedMap<Standing, List<String>> models = new TreeMap<>();
        for (Level level : Lattice.LEVELS) {
            models.computeIfAbsent(Standing.of(verdicts.get(level.name())), _ -> new ArrayList<>())
                    .add(level.name());
        }
        List<Series> series = new ArrayList<>();
        series.add(new Series.Links("", Role.DOWN, links()));
        models.forEach((standing, names) -> series.add(cards(standing, names)));
        return new Figure(heading(judged, models), X_AXIS, Y_AXIS, series);
    }

    /** The position of a model. A model without one is an error. */
    private static Series.Vertex at(String model) {
        Series.Vertex place = PLACES.get(model);
        if (place == null) {
            throw new IllegalStateException("the map has no place for " + model);
        }
        return place;
    }

    private static Map.Entry<String, Series.Vertex> place(String model, double x, double y) {
        return Map.entry(model, new Series.Vertex(x, y));
    }

    private static List<Series.Link> links() {
        return Lattice.LEVELS.stream()
                .flatMap(level -> level.weaker().stream()
                        .map(weaker -> new Series.Link(at(level.name()), at(weaker))))
                .toList();
    }

    private static Series cards(Standing standing, List<String> models) {
        return new Series.Cards(
                standing.text,
                standing.role,
                standing.shape,
                !standing.certain(),
                models.stream().map(model -> new Series.Card(at(model), model)).toList());
    }

    private Figure.Heading heading(Judged judged, SortedMap<Standing, List<String>> models) {
        List<String> strongest = Lattice.strongest(judged.verdicts());
        String subtitle = strongest.isEmpty()
                ? "no model was put to the test and held"
                : "the strongest that held: "
                        + Enumerations.first(strongest.size() > 3 ? 2 : 3, strongest);
        String alt = models.entrySet().stream()
                .map(entry -> entry.getKey().text + ": " + String.join(", ", entry.getValue()))
                .collect(Collectors.joining("; "));
        return TitleWords.summary(
                title(judged),
                List.of(subtitle),
                "Map of the consistency models. " + alt + ".",
                "");
    }
}

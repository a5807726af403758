package dev.anachron.picture.figure;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Gives figures of one kind the same axes, so that they can be compared. */
public final class Aligned {
    private Aligned() {}

    /** The figures with axes that cover the values of all. Axes of different kinds stay as they are. */
    public static List<Figure> of(List<Figure> figures) {
        List<Axis> x = axes(figures.stream().map(Figure::x).toList());
        List<Axis> y =
                axes(figures.stream().map(figure -> figure.y().withUsualTicks()).toList());
        List<Figure> aligned = new ArrayList<>();
        for (Figure figure : figures) {
            int i = aligned.size();
            aligned.add(figure.on(x.get(i), y.get(i), figure.series()));
        }
        return aligned;
    }

    private static List<Axis> axes(List<Axis> axes) {
        boolean alike = axes.stream()
                        .filter(axis -> axis instanceof Axis.Numbers)
                        .map(axis -> kind((Axis.Numbers) axis))
                        .distinct()
                        .count()
                == 1;
        if (!alike || !axes.stream().allMatch(Axis.Numbers.class::isInstance)) {
            return axes;
        }
        double from = numbers(axes).mapToDouble(Axis.Numbers::from).min().orElseThrow();
        double to = numbers(axes).mapToDouble(Axis.Numbers::to).max().orElseThrow();
        return numbers(axes)
                .<Axis>map(number ->
                        new Axis.Numbers(number.label(), number.unit(), number.scale(), from, to))
                .toList();
    }

    private static Stream<Axis.Numbers> numbers(List<Axis> axes) {
        return axes.stream().map(Axis.Numbers.class::cast);
    }

    private static Axis.Numbers kind(Axis.Numbers axis) {
        return new Axis.Numbers(axis.label(), axis.unit(), axis.scale(), 1, 2);
    }
}

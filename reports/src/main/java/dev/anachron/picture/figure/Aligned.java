package dev.anachron.picture.figure;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Gives figures of one kind the same axes, so that they can be compared. */
public final class Aligned {
    private Aligned() {}

    /**
     * The figures with axes that cover the values of all. Axes of different kinds stay as they are.
     */
    public static List<Figure> of(List<Figure> figures) {
        List<Axis> x = widened(figures.stream().map(Figure::x).toList());
        List<Axis> y = widened(
                figures.stream().map(figure -> figure.y().withUsualTicks()).toList());
        List<Figure> aligned = new ArrayList<>();
        for (int i = 0; i < figures.size(); i++) {
            aligned.add(figures.get(i).onAxes(x.get(i), y.get(i)));
        }
        return aligned;
    }

    private static List<Axis> widened(List<Axis> axes) {
        if (!axes.stream().allMatch(Axis.Numbers.class::isInstance)) {
            return axes;
        }
        List<Axis.Numbers> numbers = axes.stream().map(Axis.Numbers.class::cast).toList();
        if (numbers.stream()
                        .map(axis -> List.of(axis.label(), axis.unit(), axis.scale()))
                        .distinct()
                        .count()
                != 1) {
            return axes;
        }
        double from = numbers.stream().mapToDouble(Axis.Numbers::from).min().orElseThrow();
        double to = numbers.stream().mapToDouble(Axis.Numbers::to).max().orElseThrow();
        Axis.Numbers first = numbers.getFirst();
        return Collections.nCopies(
                axes.size(),
                new Axis.Numbers(first.label(), first.unit(), first.scale(), from, to));
    }
}

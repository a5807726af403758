package dev.anachron.sweep;

import dev.anachron.base.Enumerations;
import dev.anachron.report.Texts;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Names a curve's knee, its best setting or its failing ones, if the intervals show them. The table has the numbers. */
public final class CurveSentence {
    private static final int NAMES_AT_MOST = 3;

    /** A line is flat within this share of its whole change. */
    private static final double LEVEL = 0.03;

    /** Two means are near each other within this share. */
    private static final double NEAR = 0.2;

    private static final Comparator<Estimate> BY_MEAN = Comparator.comparingDouble(Estimate::mean);

    private CurveSentence() {}

    public static String of(Curve curve) {
        return (finding(curve) + FailingSettings.sentences(curve) + reservation(curve)).strip();
    }

    /** A chart cuts a long text short, so the failing settings come first. */
    public static String forChart(Curve curve) {
        return (FailingSettings.sentences(curve) + " " + finding(curve) + reservation(curve))
                .strip();
    }

    /** For a chart whose finding is already on the page. */
    public static String warnings(Curve curve) {
        return (FailingSettings.sentences(curve) + reservation(curve)).strip();
    }

    private static String reservation(Curve curve) {
        return Remarks.reservation(curve)
                .map(clause -> " " + Texts.sentence(clause))
                .orElse("");
    }

    private static String finding(Curve curve) {
        String words = curve.quantity().words();
        List<Estimate> known = FailingSettings.comparable(curve.estimates());
        if (known.isEmpty()) {
            return (curve.means().getCount() > 0
                            ? "No setting worked well enough to measure the "
                            : "No run measured the ")
                    + words + ".";
        } else if (known.size() == 1) {
            return "";
        }
        if (curve.quantity().hasDeadline()
                && known.stream()
                                .map(one -> Math.round(one.tally().mean("deadline")))
                                .distinct()
                                .count()
                        > 1) {
            return "The settings have different deadlines. To compare them, set 'measure.deadline'.";
        }
        Optional<Factor> axis = curve.topic().axis();
        String overload = axis.flatMap(one -> points(curve, one, CurveSentence::overload))
                .map(where -> "Overload began at " + where + ".")
                .orElse("");
        if (!overload.isEmpty()) {
            return overload;
        } else if (known.stream().allMatch(one -> one.measured() == 1)) {
            return "A comparison needs more than one seed.";
        }
        String best = curve.quantity().moreIsBetter() ? " was highest with " : " was lowest with ";
        return axis.flatMap(one -> points(curve, one, CurveSentence::knee))
                .map(where -> "The " + words + " had a knee at " + where + ".")
                .or(() -> best(curve).map(names -> "The " + words + best + names + "."))
                .orElse("No setting clearly had the best " + words + ".");
    }

    /** The place of one point on each line that has it; empty if none has. */
    private static Optional<String> points(
            Curve curve, Factor axis, Function<List<Estimate>, Optional<Estimate>> find) {
        List<String> places = new ArrayList<>();
        curve.lines()
                .forEach((name, line) -> find.apply(line)
                        .map(one -> axis.value(one.cell()))
                        .ifPresent(value -> places.add((places.isEmpty() ? axis.at(value) : value)
                                + (name.isEmpty() ? "" : " with " + name))));
        return places.isEmpty()
                ? Optional.empty()
                : Optional.of(Enumerations.first(NAMES_AT_MOST, places));
    }

    /** The first overloaded point of a line that begins without overload. */
    private static Optional<Estimate> overload(List<Estimate> line) {
        return line.stream()
                .filter(one -> one.tally().overloaded() > 0)
                .findFirst()
                .filter(one -> !one.equals(line.get(0)));
    }

    /** The last point of a flat start, or else the first point of a flat end. */
    private static Optional<Estimate> knee(List<Estimate> all) {
        List<Estimate> line = new ArrayList<>(FailingSettings.comparable(all));
        line.removeIf(one -> !Double.isFinite(one.mean()));
        Optional<Estimate> start = endOfFlatStart(line);
        Collections.reverse(line);
        return start.or(() -> endOfFlatStart(line));
    }

    private static Optional<Estimate> endOfFlatStart(List<Estimate> line) {
        if (line.size() < 3) {
            return Optional.empty();
        }
        Estimate first = line.get(0);
        Estimate last = line.get(line.size() - 1);
        double flat = Math.min(
                NEAR * Math.abs(first.mean()), LEVEL * Math.abs(last.mean() - first.mean()));
        return line.stream()
                .skip(1)
                .takeWhile(one -> Math.abs(one.mean() - first.mean()) <= flat)
                .reduce((one, later) -> later)
                .filter(knee -> knee.isBelow(last, pairs(line)) || last.isBelow(knee, pairs(line)));
    }

    /** The best of several lines, which must win at every point; otherwise the best cells. */
    private static Optional<String> best(Curve curve) {
        Map<String, List<Estimate>> lines = curve.lines();
        List<String> names;
        if (curve.topic().axis().isEmpty() || lines.size() == 1) {
            names = winners(curve.estimates()).stream()
                    .map(one -> curve.name(one.cell()))
                    .toList();
        } else {
            Factor axis = curve.topic().axis().orElseThrow();
            List<Estimate> winners = curve.estimates().stream()
                    .collect(Collectors.groupingBy(
                            one -> axis.value(one.cell()), LinkedHashMap::new, Collectors.toList()))
                    .values()
                    .stream()
                    .flatMap(point -> winners(point).stream())
                    .toList();
            names = lines.entrySet().stream()
                    .filter(line -> winners.containsAll(line.getValue()))
                    .map(Map.Entry::getKey)
                    .toList();
        }
        return names.isEmpty() ? Optional.empty() : Optional.of(String.join(" and with ", names));
    }

    /** The fewest working settings that are clearly better than all others. */
    private static List<Estimate> winners(List<Estimate> all) {
        boolean more = all.get(0).quantity().moreIsBetter();
        List<Estimate> sorted = FailingSettings.comparable(all).stream()
                .sorted(more ? BY_MEAN.reversed() : BY_MEAN)
                .toList();
        for (int count = 1; count < sorted.size() && count <= NAMES_AT_MOST; count++) {
            List<Estimate> others = sorted.subList(count, sorted.size());
            List<Estimate> best = sorted.subList(0, count);
            if (best.stream()
                    .allMatch(one -> others.stream()
                            .allMatch(other -> more
                                    ? other.isBelow(one, pairs(sorted))
                                    : one.isBelow(other, pairs(sorted))))) {
                return best;
            }
        }
        return List.of();
    }

    private static long pairs(List<Estimate> all) {
        return Math.max(1, all.size() * (all.size() - 1L) / 2);
    }
}

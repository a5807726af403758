package dev.anachron.sweep;

import dev.anachron.base.Enumerations;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The finding of a curve in one sentence. It calls a number higher or lower only if the intervals show that. */
public final class CurveSentence {
    private static final int LINES_AT_MOST = 4;

    /** A line has levelled off within this share of its whole change. */
    private static final double LEVEL = 0.03;

    /** Two means are near each other within this share. */
    private static final double NEAR = 0.2;

    private static final Comparator<Estimate> BY_MEAN = Comparator.comparingDouble(Estimate::mean);

    private CurveSentence() {}

    public static String of(Curve curve) {
        return finding(curve) + FailingSettings.sentences(curve) + reservation(curve);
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
        return Remarks.reservation(curve).map(clause -> " But " + clause + ".").orElse("");
    }

    private static String finding(Curve curve) {
        List<Estimate> known = curve.topic().axis().isEmpty()
                ? FailingSettings.comparable(curve.estimates())
                : curve.lines().values().stream()
                        .flatMap(line -> FailingSettings.comparable(line).stream())
                        .toList();
        String subject = "The " + curve.quantity().words();
        if (known.isEmpty()) {
            return (curve.means().getCount() > 0
                            ? "No setting worked well enough to measure the "
                            : "No run measured the ")
                    + curve.quantity().words() + ".";
        }
        if (known.size() == 1) {
            Estimate only = known.get(0);
            return subject + " was " + value(only) + " ("
                    + (only.hasInterval() ? "95 % interval: " : "") + only.interval() + ")"
                    + (curve.estimates().size() > 1 ? " with " + curve.name(only.cell()) : "")
                    + ".";
        }
        if (known.stream().allMatch(one -> one.measured() == 1)) {
            return subject + " was " + span(known) + "; a comparison needs more than one seed.";
        }
        return curve.topic()
                        .axis()
                        .map(axis -> trends(curve, axis))
                        .orElseGet(() -> subject + " " + ranking(curve, known))
                + ".";
    }

    private static String value(Estimate one) {
        return (Double.isFinite(one.mean()) ? one.text() : "unbounded")
                + (one.tally().overloaded() > 0 ? " under overload" : "");
    }

    private static String span(List<Estimate> all) {
        String least = value(Collections.min(all, BY_MEAN));
        String most = value(Collections.max(all, BY_MEAN));
        return least.equals(most) ? least : least + " to " + most;
    }

    private static long pairs(List<Estimate> all) {
        return Math.max(1, all.size() * (all.size() - 1L) / 2);
    }

    private static String ranking(Curve curve, List<Estimate> all) {
        Estimate least = Collections.min(all, BY_MEAN);
        Estimate most = Collections.max(all, BY_MEAN);
        Function<Estimate, String> with =
                one -> "with " + curve.name(one.cell()) + " (" + value(one) + ")";
        if (!least.isBelow(most, pairs(all))) {
            return "showed no clear difference (" + span(all) + ")";
        }
        boolean lowest = all.size() > 2
                && all.stream().allMatch(one -> one.equals(least) || least.isBelow(one, 1));
        return lowest
                ? "was lowest " + with.apply(least) + ", and reached " + value(most) + " with "
                        + curve.name(most.cell())
                : "was lower " + with.apply(least) + " than " + with.apply(most);
    }

    /** Of many lines, it tells the lowest and the highest. */
    private static String trends(Curve curve, Factor axis) {
        List<Map.Entry<String, List<Estimate>>> lines = curve.lines().entrySet().stream()
                .map(line -> Map.entry(line.getKey(), FailingSettings.comparable(line.getValue())))
                .filter(line -> !line.getValue().isEmpty())
                .toList();
        int among = lines.size();
        if (among > LINES_AT_MOST) {
            lines = lines.stream()
                    .sorted(Comparator.comparingDouble(line ->
                            line.getValue().stream().mapToDouble(Estimate::mean).sum()))
                    .toList();
            lines = List.of(lines.get(0), lines.get(among - 1));
        }
        List<String> clauses = new ArrayList<>();
        for (var line : lines) {
            String start = !clauses.isEmpty()
                    ? "with " + line.getKey() + ", it "
                    : "the " + curve.quantity().words()
                            + (line.getKey().isEmpty() ? " " : " with " + line.getKey() + " ");
            clauses.add(start + trend(line.getValue(), axis, among));
        }
        List<Estimate> whole = curve.lines().values().iterator().next();
        return "As the " + axis.words() + " went from "
                + axis.value(whole.get(0).cell()) + " to "
                + axis.value(whole.get(whole.size() - 1).cell()) + ", " + String.join("; ", clauses)
                + (among > LINES_AT_MOST
                        ? " (the lowest and the highest of " + among + " lines)"
                        : "");
    }

    /** Numbers under overload depend on the length of the run, so a trend ends before them. */
    private static String trend(List<Estimate> line, Factor axis, int among) {
        List<Estimate> steady = line.stream()
                .filter(one -> one.tally().overloaded() == 0 && Double.isFinite(one.mean()))
                .toList();
        List<Estimate> others =
                line.stream().filter(one -> !steady.contains(one)).toList();
        if (others.isEmpty()) {
            return course(steady, axis, among);
        }
        boolean atEnd =
                others.size() > 1 && others.equals(line.subList(steady.size(), line.size()));
        String where = atEnd
                ? "from " + axis.value(others.get(0).cell()) + " on"
                : "at " + values(others, axis);
        String state = others.stream().allMatch(one -> one.tally().overloaded() > 0)
                ? "met overload "
                : others.stream().anyMatch(one -> one.tally().overloaded() > 0)
                        ? "had no steady value "
                        : line.get(0).quantity().latency().isPresent()
                                ? "lay among unanswered requests "
                                : "was longer than a run ";
        return (steady.isEmpty() ? "" : course(steady, axis, among) + ", and ") + state + where;
    }

    private static String values(List<Estimate> some, Factor axis) {
        return Enumerations.first(
                LINES_AT_MOST, some.stream().map(one -> axis.value(one.cell())).toList());
    }

    /** The index of the last point of a flat start; 0 if there is none. */
    private static int knee(List<Estimate> line) {
        double start = line.get(0).mean();
        double flat = Math.min(
                NEAR * Math.abs(start),
                LEVEL * Math.abs(line.get(line.size() - 1).mean() - start));
        return (int) line.stream()
                .skip(1)
                .limit(line.size() - 2L)
                .takeWhile(one -> Math.abs(one.mean() - start) <= flat)
                .count();
    }

    private static String course(List<Estimate> line, Factor axis, int among) {
        Estimate first = line.get(0);
        Estimate last = line.get(line.size() - 1);
        Estimate least = Collections.min(line, BY_MEAN);
        Estimate most = Collections.max(line, BY_MEAN);
        // The sentence has named both ends of the axis, so only a shorter line names its own.
        boolean whole = line.size() == axis.numbers().size();
        long picked = among * pairs(line);
        Function<Estimate, String> at = one -> one.text() + " at " + axis.value(one.cell());
        String minimum = least.mean() < (1 - NEAR) * Math.min(first.mean(), last.mean())
                ? " (its lowest mean was " + at.apply(least) + ")"
                : "";
        if (line.size() == 1) {
            return "was " + at.apply(first);
        } else if (least.isBelow(first, picked) && least.isBelow(last, picked)) {
            return "fell from " + at.apply(first) + " to " + at.apply(least) + ", and rose to "
                    + at.apply(last);
        } else if (first.isBelow(most, picked) && last.isBelow(most, picked)) {
            return "rose from " + at.apply(first) + " to " + at.apply(most) + ", and fell to "
                    + at.apply(last);
        } else if (first.isBelow(last, among) || last.isBelow(first, among)) {
            int end = line.size() - 1;
            while (Math.abs(line.get(end - 1).mean() - last.mean())
                            < LEVEL * Math.abs(first.mean() - last.mean())
                    && !line.get(end - 1).isBelow(last, 1)
                    && !last.isBelow(line.get(end - 1), 1)) {
                end--;
            }
            int knee = knee(line.subList(0, end + 1));
            String verb = first.mean() < last.mean() ? "rose" : "fell";
            boolean toEnd = whole && end == line.size() - 1;
            return (knee == 0
                            ? verb + " from " + (whole ? first.text() : at.apply(first))
                            : "stayed near " + first.text()
                                    + (whole ? "" : " from " + axis.value(first.cell())) + " up to "
                                    + axis.value(line.get(knee).cell()) + ", and then " + verb)
                    + " to " + (toEnd ? last.text() : at.apply(line.get(end)))
                    + (end < line.size() - 1 ? ", with no clear change after that" : "") + minimum;
        } else if (least.isBelow(most, picked)) {
            return "varied between " + at.apply(least) + " and " + at.apply(most);
        }
        if (line.stream()
                .allMatch(one -> one.quantity().text(one.low()).equals(first.text())
                        && one.quantity().text(one.high()).equals(first.text()))) {
            return whole
                    ? "stayed at " + first.text()
                    : "was " + first.text() + " at " + values(line, axis);
        }
        return "was " + at.apply(first) + " and " + at.apply(last)
                + ", which these seeds cannot tell apart" + minimum;
    }
}

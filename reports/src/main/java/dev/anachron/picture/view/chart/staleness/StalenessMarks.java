package dev.anachron.picture.view.chart.staleness;

import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.check.measure.LostItems;
import dev.anachron.check.measure.ReturnedItems;
import dev.anachron.check.measure.StaleReads;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.observation.FaultReport;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.view.chart.ClientGroups;
import dev.anachron.picture.view.chart.Durations;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.picture.view.chart.SharedData;
import dev.anachron.picture.view.chart.Thinning;
import dev.anachron.report.Judged;
import dev.anachron.report.violation.SimilarViolations;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Makes the plot ("band") of staleness for one variant: a dot per read at its start and staleness,
 * and a title that counts the stale reads. Its axes fit all variants. The overview and
 * {@link StalenessChart} use it.
 */
public record StalenessMarks(Judged judged, List<Judged> variants, ClientGroups groups) {
    /**
     * The axis is logarithmic if the greatest staleness is over this many times that before the
     * faults, which would otherwise look like zero.
     */
    private static final int MAX_LINEAR_RATIO = 20;

    /**
     * The band of some client groups. Its title counts their stale reads.
     *
     * @param letters the room for that title
     */
    public Figure band(List<String> groupNames, int letters) {
        Axis.Numbers x = OverTime.measured(variants);
        Axis y = axis();
        List<ReadStaleness> all = reads(groupNames);
        boolean byClient = hasSeveralReaders();
        List<Series> series = new ArrayList<>();
        Set<Integer> violatingIds = OverTime.violating(judged);
        Predicate<ReadStaleness> violating =
                read -> violatingIds.contains(read.read().id());
        Predicate<ReadStaleness> fresh = violating.or(ReadStaleness::stale).negate();
        series.add(points("fresh read", Role.FAINT, Shape.CIRCLE, all, fresh, y));
        List<Series.Points> ofGroups = groupNames.stream()
                .map(group -> points(
                        byClient ? group : "stale read",
                        colour(group),
                        Shape.CIRCLE,
                        reads(List.of(group)),
                        ReadStaleness::stale,
                        y))
                .toList();
        series.addAll(Thinning.interleaved(ofGroups, x));
        series.add(points(OverTime.VIOLATING, Role.VIOLATION, Shape.DIAMOND, all, violating, y));
        series.add(points(
                "read went back",
                byClient ? Role.VIOLATION : Role.MARK,
                Shape.HOLLOW_DIAMOND,
                all,
                backwards(),
                y));
        Predicate<String> stale =
                name -> reads(List.of(name)).stream().anyMatch(ReadStaleness::stale);
        String caption = groups.caption(groupNames, stale, this::counts, letters)
                + (groupNames.stream().anyMatch(stale) ? lossSuffix(groupNames) : "");
        return OverTime.band(
                caption, judged, x, y, Series.withMarks(series.toArray(Series[]::new)));
    }

    /**
     * The axis is linear, so that a ramp looks like one, unless that would hide the stale reads of
     * the healthy time.
     */
    private Axis axis() {
        long mostNanos = mostNanos(_ -> SimTime.NEVER);
        long healthyNanos = mostNanos(variant -> variant.run().faults().stream()
                .mapToLong(FaultReport::atNanos)
                .min()
                .orElse(SimTime.NEVER));
        if (healthyNanos > 0 && MAX_LINEAR_RATIO * healthyNanos < mostNanos) {
            return Durations.axis("staleness", 0, 0, mostNanos);
        }
        // Without stale reads, the axis has some height, but no numbers that suggest a staleness.
        double top = mostNanos == 0 ? 1 : 1.15 * SimTime.toMillis(mostNanos);
        Axis.Numbers scale = new Axis.Numbers(
                "staleness", "ms", Scale.LINEAR, (mostNanos == 0 ? -0.5 : -0.06) * top, top);
        return mostNanos > 0 ? scale : new Axis.Ticked(scale, List.of(0.0));
    }

    /** The greatest staleness of the reads that each variant sent before a moment. */
    private long mostNanos(ToLongFunction<Judged> untilNanos) {
        long mostNanos = 0;
        for (Judged variant : variants) {
            long endNanos = untilNanos.applyAsLong(variant);
            for (ReadStaleness judgedRead : Staleness.measured(variant.dossier(), "")) {
                if (judgedRead.read().invokedNanos() < endNanos) {
                    mostNanos = Math.max(mostNanos, judgedRead.staleNanos());
                }
            }
        }
        return mostNanos;
    }

    /**
     * The colour of a group's stale reads: its own if several groups read, and otherwise that of
     * violations.
     */
    Role colour(String group) {
        return hasSeveralReaders() ? groups.colour(group, Role.VIOLATION) : Role.VIOLATION;
    }

    private boolean hasSeveralReaders() {
        return variants.stream()
                        .flatMap(variant -> groups.reads(variant).stream())
                        .map(ClientGroups.Row::group)
                        .distinct()
                        .count()
                > 1;
    }

    /** The staleness of each group that read. */
    Map<String, StaleShare> shares() {
        Map<String, StaleShare> shares = new LinkedHashMap<>();
        for (String group : groups.names()) {
            List<ReadStaleness> reads = reads(List.of(group));
            if (!reads.isEmpty()) {
                shares.put(group, StaleShare.of(judged, reads));
            }
        }
        return shares;
    }

    /** {@code 9 of 68 stale, up to 1.8 s, 3 went back}. */
    private String counts(List<String> groupNames) {
        List<ReadStaleness> reads = reads(groupNames);
        StaleShare share = StaleShare.of(judged, reads);
        long back = reads.stream().filter(backwards()).count();
        return reads.isEmpty()
                ? "no reads to measure"
                : share.share() + " stale"
                        + (share.anyStale()
                                ? ", up to " + share.stale().max().text().replace(' ', '\u00a0')
                                : "")
                        + (back == 0 ? "" : ", " + Digits.grouped(back) + " went back");
    }

    /**
     * A suffix for the title if lost or returned items, or lost writes, keep reads stale even after
     * all replicas agree.
     */
    private String lossSuffix(List<String> groupNames) {
        long lost = StaleReads.lackingLostWrites(reads(groupNames), judged.dossier());
        return new LostItems().measure(judged.dossier()) > 0
                ? "; lost items keep reads stale"
                : new ReturnedItems().measure(judged.dossier()) > 0
                        ? "; returned items keep reads stale"
                        : lost == 0 ? "" : "; " + Digits.grouped(lost) + " lacked only lost writes";
    }

    private List<ReadStaleness> reads(List<String> groupNames) {
        return groupNames.stream()
                .flatMap(name -> Staleness.measured(judged.dossier(), name).stream())
                .toList();
    }

    private Predicate<ReadStaleness> backwards() {
        Set<Integer> ids = new SharedData<>(
                        StalenessMarks.class, () -> SimilarViolations.backwards(judged))
                .in(judged);
        return judgedRead -> !ids.isEmpty() && ids.contains(judgedRead.read().id());
    }

    private Series.Points points(
            String name,
            Role role,
            Shape shape,
            List<ReadStaleness> reads,
            Predicate<ReadStaleness> which,
            Axis y) {
        Axis.Numbers x = OverTime.measured(variants);
        boolean large = shape != Shape.CIRCLE || Thinning.areFew(variants);
        List<Series.Point> points = reads.stream()
                .filter(which)
                .map(judgedRead -> new Series.Point(
                        new Series.Vertex(
                                OverTime.inside(x, judgedRead.read().invokedNanos()),
                                SimTime.toMillis(judgedRead.staleNanos())),
                        large,
                        ""))
                .toList();
        return new Series.Points(name, role, shape, Thinning.visible(points, x, y));
    }
}

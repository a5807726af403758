package dev.anachron.picture.view.messages;

import dev.anachron.base.SimTime;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Assigns an x to each moment of a diagram. Moments keep their order, but are spaced by the room
 * that arrows and texts need, not by time.
 */
final class EventOrder {
    private static final double STEP = 6;
    private static final double AFTER_PAUSE = 16;
    private static final long PAUSE_NANOS = SimTime.millis(20);

    /** The factors for the gaps, tried in turn until the diagram fits its width. */
    private static final List<Double> GAP_FACTORS =
            List.of(2.5, 1.8, 1.3, 1.0, 0.85, 0.7, 0.45, 0.2);

    private final NavigableMap<Long, List<Gap>> gaps = new TreeMap<>();
    private final NavigableMap<Long, Double> places = new TreeMap<>();

    /**
     * How a gap follows the factor: {@code NEEDED} is fixed, {@code WISHED} only shrinks, and
     * {@code FLIGHT}, for an arrow, only grows.
     */
    enum Kind {
        NEEDED,
        WISHED,
        FLIGHT
    }

    /** The least distance from an earlier moment. */
    private record Gap(long sinceNanos, double width, Kind kind) {}

    void add(long nanos) {
        gaps.computeIfAbsent(nanos, _ -> new ArrayList<>());
    }

    void separate(long fromNanos, long toNanos, double width, Kind kind) {
        add(fromNanos);
        if (fromNanos < toNanos) {
            gaps.computeIfAbsent(toNanos, _ -> new ArrayList<>())
                    .add(new Gap(fromNanos, width, kind));
        }
    }

    void place(double left, double right) {
        for (double share : GAP_FACTORS) {
            places.clear();
            gaps.forEach(
                    (nanos, gapsBefore) -> places.put(nanos, leastX(nanos, gapsBefore, share)));
            if (places.lastEntry().getValue() <= right - left) {
                break;
            }
        }
        double scale = (right - left) / Math.max(1, places.lastEntry().getValue());
        places.replaceAll((nanos, place) -> left + scale * place);
    }

    private double leastX(long nanos, List<Gap> gapsBefore, double share) {
        Map.Entry<Long, Double> before = places.lastEntry();
        boolean pause = before != null && nanos - before.getKey() > PAUSE_NANOS;
        double step = (pause ? AFTER_PAUSE : STEP) * Math.max(1, share);
        double place = before == null ? 0 : before.getValue() + step;
        for (Gap gap : gapsBefore) {
            double factor = gap.kind == Kind.WISHED ? Math.min(1, share) : Math.max(1, share);
            place = Math.max(
                    place, x(gap.sinceNanos) + gap.width * (gap.kind == Kind.NEEDED ? 1 : factor));
        }
        return place;
    }

    /** A moment that was not added lies between its neighbours. */
    double x(long nanos) {
        Map.Entry<Long, Double> before = places.floorEntry(nanos);
        Map.Entry<Long, Double> after = places.ceilingEntry(nanos);
        if (before == null || after == null || before.equals(after)) {
            return Objects.requireNonNullElse(before, after).getValue();
        }
        double share = (nanos - before.getKey()) / (double) (after.getKey() - before.getKey());
        return before.getValue() + share * (after.getValue() - before.getValue());
    }
}

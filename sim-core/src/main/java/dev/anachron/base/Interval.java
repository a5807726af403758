package dev.anachron.base;

import static dev.anachron.base.BinarySearch.firstIndex;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A stretch of true time. */
public record Interval(long fromNanos, long toNanos) {

    public long nanos() {
        return toNanos - fromNanos;
    }

    /** Whether a moment is in it; its end is not. */
    public boolean contains(long nanos) {
        return fromNanos <= nanos && nanos < toNanos;
    }

    /** The part of this interval that lies within another one; the part may have no length. */
    public Interval within(Interval other) {
        long from = Math.max(fromNanos, other.fromNanos);
        return new Interval(from, Math.max(from, Math.min(toNanos, other.toNanos)));
    }

    /** How much of it lies between two moments. */
    public long overlapNanos(long sinceNanos, long untilNanos) {
        return Math.max(0, Math.min(toNanos, untilNanos) - Math.max(fromNanos, sinceNanos));
    }

    /**
     * The time that the intervals cover, in order and without overlaps. Intervals that only touch
     * stay apart.
     */
    public static List<Interval> union(List<Interval> intervals) {
        List<Interval> sorted = new ArrayList<>(intervals);
        sorted.sort(Comparator.comparingLong(Interval::fromNanos));
        List<Interval> union = new ArrayList<>();
        for (Interval next : sorted) {
            Interval last = union.isEmpty() ? null : union.getLast();
            if (last == null || last.toNanos <= next.fromNanos) {
                union.add(next);
            } else if (last.toNanos < next.toNanos) {
                union.set(union.size() - 1, new Interval(last.fromNanos, next.toNanos));
            }
        }
        return union;
    }

    /** Whether this interval overlaps any part of a {@link #union}. */
    public boolean overlaps(List<Interval> union) {
        int first = firstIndex(union, interval -> interval.toNanos > fromNanos);
        return first < union.size() && union.get(first).fromNanos < toNanos;
    }
}

package dev.anachron.base;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A set of known versions: for each writer, which is an epoch here, the greatest known number
 * (Parker and others, "Detection of mutual inconsistency in distributed systems", 1983). Dynamo
 * calls it a vector clock, or the context when clients receive and return it.
 *
 * @param known the greatest known number by epoch
 * @param gaps the smaller numbers that are not known, in the order of epoch and number; they arise
 *     if a write is added without its predecessors
 */
public record VersionVector(SortedMap<Long, Long> known, List<Gap> gaps) implements Described {
    /** The vector without any version. */
    public static final VersionVector NONE = new VersionVector(new TreeMap<>());

    /** The numbers of one writer from {@code first} to {@code last}, both included. */
    public record Gap(long epoch, long first, long last) {
        private boolean is(long from, long to) {
            return first == from && last == to;
        }
    }

    public VersionVector {
        known = Collections.unmodifiableSortedMap(new TreeMap<>(known));
        gaps = List.copyOf(gaps);
    }

    /** A vector without gaps. */
    public VersionVector(SortedMap<Long, Long> known) {
        this(known, List.of());
    }

    public boolean isNone() {
        return known.isEmpty();
    }

    /** Whether this vector includes a version. */
    public boolean covers(Version version) {
        return known.getOrDefault(version.epoch(), Long.MIN_VALUE) >= version.position()
                && (gaps.isEmpty()
                        || unknownFrom(version.epoch(), version.position()).first
                                > version.position());
    }

    /** Whether this vector knows all that the other one knows. */
    public boolean covers(VersionVector other) {
        return merge(other).equals(this);
    }

    /** This vector with a version and all earlier ones of the same writer. */
    public VersionVector with(Version version) {
        return withRange(1, version);
    }

    /**
     * This vector with the versions of one writer from the number {@code first} up to {@code last}.
     * Numbers begin at 1.
     */
    public VersionVector withRange(long first, Version last) {
        SortedMap<Long, Long> range = new TreeMap<>();
        range.put(last.epoch(), last.position());
        if (first <= 1) {
            return merge(new VersionVector(range));
        }
        return first > last.position()
                ? this
                : merge(new VersionVector(range, List.of(new Gap(last.epoch(), 1, first - 1))));
    }

    /** The versions of one writer in this vector. */
    public VersionVector of(long epoch) {
        SortedMap<Long, Long> ofWriter = new TreeMap<>(known);
        ofWriter.keySet().removeIf(writer -> writer != epoch);
        return new VersionVector(
                ofWriter, gaps.stream().filter(gap -> gap.epoch == epoch).toList());
    }

    /** All versions that are in either vector. */
    public VersionVector merge(VersionVector other) {
        if (other.isNone()) {
            return this;
        }
        SortedMap<Long, Long> merged = new TreeMap<>(known);
        other.known.forEach((epoch, number) -> merged.merge(epoch, number, Math::max));
        List<Gap> common = new ArrayList<>();
        if (!gaps.isEmpty() || !other.gaps.isEmpty()) {
            merged.forEach((epoch, greatest) -> addCommonGaps(other, epoch, greatest, common));
        }
        return new VersionVector(merged, common);
    }

    private void addCommonGaps(VersionVector other, long epoch, long greatest, List<Gap> common) {
        long number = 1;
        while (number < greatest) {
            Gap mine = unknownFrom(epoch, number);
            Gap theirs = other.unknownFrom(epoch, number);
            long first = Math.max(mine.first, theirs.first);
            long last = Math.min(mine.last, theirs.last);
            if (first >= greatest) {
                return;
            } else if (first <= last) {
                // Vectors share their gaps, since a trace holds many of them.
                common.add(
                        mine.is(first, last)
                                ? mine
                                : theirs.is(first, last) ? theirs : new Gap(epoch, first, last));
            }
            number = Math.max(first, last + 1);
        }
    }

    /**
     * The first gap of a writer that does not end before this number, or else all numbers above the
     * greatest.
     */
    private Gap unknownFrom(long epoch, long number) {
        int low = 0;
        int high = gaps.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            Gap gap = gaps.get(middle);
            if (gap.epoch == epoch ? gap.last < number : gap.epoch < epoch) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low < gaps.size() && gaps.get(low).epoch == epoch
                ? gaps.get(low)
                : new Gap(epoch, known.getOrDefault(epoch, 0L) + 1, Long.MAX_VALUE);
    }

    @Override
    public void describe(Description to) {
        known.forEach((epoch, number) -> to.value(new Version(epoch, number)));
        for (Gap gap : gaps) {
            to.word("except").value(new Version(gap.epoch, gap.first));
            if (gap.last > gap.first) {
                to.word("to").value(new Version(gap.epoch, gap.last));
            }
        }
    }
}

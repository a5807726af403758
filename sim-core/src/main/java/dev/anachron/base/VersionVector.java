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
 * @param gaps the smaller numbers that are not known, in the order of epoch and number; only dots leave any
 */
public record VersionVector(SortedMap<Long, Long> known, List<Gap> gaps) implements Described {
    /** The vector without any version. */
    public static final VersionVector NONE = new VersionVector(new TreeMap<>());

    /** The numbers of one writer from {@code first} to {@code last}, both included. */
    public record Gap(long epoch, long first, long last) {
        private boolean contains(Version version) {
            return epoch == version.epoch()
                    && first <= version.position()
                    && version.position() <= last;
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

    /** Whether it includes a version. */
    public boolean covers(Version version) {
        for (Gap gap : gaps) {
            if (gap.contains(version)) {
                return false;
            }
        }
        return known.getOrDefault(version.epoch(), Long.MIN_VALUE) >= version.position();
    }

    /** Whether it knows all that the other one knows. */
    public boolean covers(VersionVector other) {
        return merge(other).equals(this);
    }

    /** This vector with a version and all earlier ones of the same writer. */
    public VersionVector with(Version version) {
        return withRange(1, version);
    }

    /** This vector with the versions of one writer from the number {@code first} up to {@code last}. Numbers begin at 1. */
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
        SortedMap<Long, Long> one = new TreeMap<>(known);
        one.keySet().removeIf(writer -> writer != epoch);
        return new VersionVector(
                one, gaps.stream().filter(gap -> gap.epoch == epoch).toList());
    }

    /** All versions that are in either vector. */
    public VersionVector merge(VersionVector other) {
        if (other.isNone()) {
            return this;
        }
        SortedMap<Long, Long> more = new TreeMap<>(known);
        other.known.forEach((epoch, number) -> more.merge(epoch, number, Math::max));
        List<Gap> common = new ArrayList<>();
        if (!gaps.isEmpty() || !other.gaps.isEmpty()) {
            more.keySet().forEach(epoch -> addCommon(unknown(epoch), other.unknown(epoch), common));
        }
        return new VersionVector(more, common);
    }

    /** The gaps of one writer, and then all numbers above the greatest. */
    private List<Gap> unknown(long epoch) {
        List<Gap> unknown = new ArrayList<>(gaps);
        unknown.removeIf(gap -> gap.epoch != epoch);
        unknown.add(new Gap(epoch, known.getOrDefault(epoch, 0L) + 1, Long.MAX_VALUE));
        return unknown;
    }

    private static void addCommon(List<Gap> mine, List<Gap> theirs, List<Gap> common) {
        int i = 0;
        int j = 0;
        while (i < mine.size() - 1 || j < theirs.size() - 1) {
            Gap a = mine.get(i);
            Gap b = theirs.get(j);
            Gap both = new Gap(a.epoch, Math.max(a.first, b.first), Math.min(a.last, b.last));
            if (both.first <= both.last) {
                common.add(both);
            }
            if (a.last < b.last) {
                i++;
            } else {
                j++;
            }
        }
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

package dev.anachron.base;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A set of known versions: for each writer, which is an epoch here, the greatest known number
 * (Parker and others, "Detection of mutual inconsistency in distributed systems", 1983). Dynamo
 * calls it a vector clock, or the context when clients receive and return it.
 *
 * @param known the greatest known number by epoch
 */
public record VersionVector(SortedMap<Long, Long> known) implements Described {
    /** The vector without any version. */
    public static final VersionVector NONE = new VersionVector(new TreeMap<>());

    public VersionVector {
        known = Collections.unmodifiableSortedMap(new TreeMap<>(known));
    }

    public boolean isNone() {
        return known.isEmpty();
    }

    /** Whether it includes a version. */
    public boolean covers(Version version) {
        return known.getOrDefault(version.epoch(), Long.MIN_VALUE) >= version.position();
    }

    /** Whether it knows all that the other one knows. */
    public boolean covers(VersionVector other) {
        return other.known.entrySet().stream()
                .allMatch(entry -> covers(new Version(entry.getKey(), entry.getValue())));
    }

    /** This vector with a version and all earlier ones of the same writer. */
    public VersionVector with(Version version) {
        SortedMap<Long, Long> more = new TreeMap<>(known);
        more.merge(version.epoch(), version.position(), Math::max);
        return new VersionVector(more);
    }

    /** All versions that are in either vector. */
    public VersionVector merge(VersionVector other) {
        if (other.isNone()) {
            return this;
        }
        SortedMap<Long, Long> more = new TreeMap<>(known);
        other.known.forEach((epoch, number) -> more.merge(epoch, number, Math::max));
        return new VersionVector(more);
    }

    @Override
    public void describe(Description to) {
        known.forEach((epoch, number) -> to.value(new Version(epoch, number)));
    }
}

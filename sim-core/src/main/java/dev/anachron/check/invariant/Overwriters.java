package dev.anachron.check.invariant;

import dev.anachron.base.Version;
import dev.anachron.check.order.version.WriteOrder.Write;

import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Holds the existing versions of one object that overwrite all older ones, and tells {@link
 * KeptVersions} whether any of them overwrites a given version. A version is ranked if it has a
 * place in the store's order of writes; of those, only the newest needs a look.
 */
final class Overwriters {
    private final DistinctVersions versions;
    private final NavigableSet<Version> ranked;
    private final NavigableSet<Version> unranked = new TreeSet<>();
    private final NavigableSet<Write> byBegin = new TreeSet<>(
            Comparator.comparingLong(Write::beganNanos).thenComparing(Write::version));

    Overwriters(DistinctVersions versions) {
        this.versions = versions;
        this.ranked = new TreeSet<>(versions::compareRanks);
    }

    void add(Version version) {
        (versions.isRanked(version) ? ranked : unranked).add(version);
        Write write = versions.find(version);
        if (write != null) {
            byBegin.add(write);
        }
    }

    void remove(Version version) {
        if (!unranked.remove(version) && versions.isRanked(version)) {
            ranked.remove(version);
        }
        Write write = versions.find(version);
        if (write != null) {
            byBegin.remove(write);
        }
    }

    /**
     * Whether one of these versions began after the write was acknowledged. This is enough to
     * overwrite it, with or without ranks.
     */
    boolean overwriteByTime(Write write) {
        return !byBegin.isEmpty() && write.committedNanos() < byBegin.last().beganNanos();
    }

    boolean overwriteByRank(Version version) {
        return !ranked.isEmpty()
                && versions.isRanked(version)
                && versions.precedes(version, ranked.last());
    }

    boolean overwrite(Version version) {
        return overwriteByRank(version)
                || anyFollows(version, unranked)
                || (!versions.isRanked(version) && anyFollows(version, ranked));
    }

    private boolean anyFollows(Version version, NavigableSet<Version> others) {
        for (Version other : others.descendingSet()) {
            if (versions.precedes(version, other)) {
                return true;
            }
        }
        return false;
    }
}

package dev.anachron.check.invariant;

import dev.anachron.base.Version;
import dev.anachron.check.order.version.WriteOrder.Write;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the acknowledged versions of one object that are lost, because no replica's copy
 * {@linkplain Ancestry#keeps keeps} them. A search for lost versions looks only at those that the
 * changes since the last search may concern.
 *
 * <p>Reference counts show which versions the copies include. Any other version remains only while
 * an included one overwrites it. Such versions are sorted by age, so that only the newest need
 * another look.
 */
final class KeptVersions {
    private final DistinctVersions versions;
    private final Ancestry ancestry;

    /**
     * By included version, the number of its copies and of the included versions that were computed
     * from it.
     */
    private final Map<Version, Integer> references = new LinkedHashMap<>();

    /**
     * Counted later, since a replica often drops a version just before it takes one with the same
     * ancestors.
     */
    private final Deque<Version> released = new ArrayDeque<>();

    private final Overwriters overwriters;
    private final Set<Version> kept = new LinkedHashSet<>();

    /** The kept versions that were added, or ceased to be included, since the last search. */
    private final Set<Version> unchecked = new TreeSet<>();

    private final NavigableSet<Version> overwrittenByRank;

    /** The other overwritten versions, in the order of their acknowledgements. */
    private final NavigableSet<Write> overwrittenByTime = new TreeSet<>(
            Comparator.comparingLong(Write::committedNanos).thenComparing(Write::version));

    KeptVersions(DistinctVersions versions, Ancestry ancestry) {
        this.versions = versions;
        this.ancestry = ancestry;
        this.overwriters = new Overwriters(versions);
        this.overwrittenByRank = new TreeSet<>(versions::compareRanks);
    }

    /** There is one more copy of a version. */
    void hold(Version copy) {
        Deque<Version> next = new ArrayDeque<>(List.of(copy));
        while (!next.isEmpty()) {
            Version version = next.remove();
            if (references.merge(version, 1, Integer::sum) == 1) {
                List<Version> sources = ancestry.sources(version);
                if (sources == null) {
                    overwriters.add(version);
                } else {
                    next.addAll(sources);
                }
            }
        }
    }

    /** There is one copy less. */
    void release(Version copy) {
        released.add(copy);
    }

    private void countReleased() {
        while (!released.isEmpty()) {
            Version version = released.remove();
            if (references.computeIfPresent(version, (_, count) -> count == 1 ? null : count - 1)
                    == null) {
                overwriters.remove(version);
                released.addAll(Objects.requireNonNullElse(ancestry.sources(version), List.of()));
                if (kept.contains(version)) {
                    unchecked.add(version);
                }
            }
        }
    }

    /** Whether there is a copy of the version, or of one that was computed from it. */
    boolean isIncluded(Version version) {
        countReleased();
        return references.containsKey(version);
    }

    /** Whether some copy keeps the version now. */
    boolean remains(Version version) {
        return isIncluded(version) || overwriters.overwrite(version);
    }

    /** Adds the version of a write, and returns whether it is new here. */
    boolean add(Version version) {
        boolean isNew = kept.add(version);
        if (isNew) {
            unchecked.add(version);
        }
        return isNew;
    }

    /** Whether the version was added, and no search has found it lost since. */
    boolean contains(Version version) {
        return kept.contains(version);
    }

    /** Removes the versions that no copy keeps, and returns them in the order of their numbers. */
    List<Version> removeLost() {
        countReleased();
        uncheckNewestOverwritten();
        List<Version> lost = new ArrayList<>();
        for (Version version : unchecked) {
            if (references.containsKey(version)) {
                continue;
            }
            if (overwriters.overwriteByRank(version)) {
                overwrittenByRank.add(version);
            } else if (overwriters.overwrite(version)) {
                overwrittenByTime.add(Objects.requireNonNull(versions.find(version)));
            } else if (kept.remove(version)) {
                lost.add(version);
            }
        }
        unchecked.clear();
        return lost;
    }

    private void uncheckNewestOverwritten() {
        while (!overwrittenByRank.isEmpty()
                && !overwriters.overwriteByRank(overwrittenByRank.last())) {
            unchecked.add(overwrittenByRank.pollLast());
        }
        while (!overwrittenByTime.isEmpty()
                && !overwriters.overwriteByTime(overwrittenByTime.last())) {
            unchecked.add(overwrittenByTime.pollLast().version());
        }
    }
}

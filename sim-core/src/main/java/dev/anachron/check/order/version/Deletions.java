package dev.anachron.check.order.version;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells which deletion a read of nothing saw, in a store without a leader. A replica that has
 * forgotten a deletion answers as if the object had never existed. So such a read counts as having
 * returned the newest deletion that had been acknowledged by then.
 */
final class Deletions {
    private record Deletion(Version version, long beganNanos, long endedNanos) {}

    private final Map<String, OfObject> byObject = new LinkedHashMap<>();
    private final BiPredicate<Version, Version> precedes;

    /**
     * The deletions of one object. The indexes are made for the first read, when all deletions are
     * known.
     */
    private final class OfObject {
        final List<Deletion> all = new ArrayList<>();
        List<Deletion> byEnd = List.of();

        /**
         * By index in {@link #byEnd}, the newest version up to there; {@link #newest} is the same
         * for {@link #all}.
         */
        List<Version> newestEnded = List.of();

        List<Version> newest = List.of();

        /** By index in {@link #all}, the earliest invocation of that deletion or a later one. */
        long[] firstCallNanos = new long[0];

        OfObject indexed() {
            if (byEnd.size() < all.size()) {
                byEnd = all.stream()
                        .sorted(Comparator.comparingLong(Deletion::endedNanos))
                        .toList();
                newestEnded = newestSoFar(byEnd);
                newest = newestSoFar(all);
                firstCallNanos = new long[all.size()];
                long first = Long.MAX_VALUE;
                for (int i = all.size() - 1; i >= 0; i--) {
                    first = Math.min(first, all.get(i).beganNanos());
                    firstCallNanos[i] = first;
                }
            }
            return this;
        }
    }

    /** @param precedes whether the second version is newer than the first */
    Deletions(BiPredicate<Version, Version> precedes) {
        this.precedes = precedes;
    }

    void add(String object, Version version, long beganNanos, long endedNanos) {
        byObject.computeIfAbsent(object, _ -> new OfObject())
                .all
                .add(new Deletion(version, beganNanos, endedNanos));
    }

    private List<Version> newestSoFar(List<Deletion> deletions) {
        List<Version> newest = new ArrayList<>();
        Version last = Version.NONE;
        for (Deletion deletion : deletions) {
            last = precedes.test(last, deletion.version()) ? deletion.version() : last;
            newest.add(last);
        }
        return newest;
    }

    /** The deletions of a read's object; null unless the read found nothing and there are some. */
    private @Nullable OfObject deletionsBehind(Operation read) {
        OfObject object = read.version().equals(Version.NONE) && read.value().equals(Value.NIL)
                ? byObject.get(read.command().key())
                : null;
        return object == null ? null : object.indexed();
    }

    /** The version that a read returned. */
    Version seen(Operation read) {
        OfObject object = deletionsBehind(read);
        if (object == null) {
            return read.version();
        }
        int ended =
                firstIndex(object.byEnd, deletion -> deletion.endedNanos() >= read.returnedNanos());
        return ended == 0 ? Version.NONE : object.newestEnded.get(ended - 1);
    }

    /**
     * The version that a read returned whose client already knew {@code known}. That may be a
     * deletion still under way.
     */
    Version seenAfter(Version known, Operation read) {
        Version newest = seen(read);
        OfObject object = deletionsBehind(read);
        if (object == null || !precedes.test(newest, known)) {
            return newest;
        }
        for (int i = firstIndex(object.newest, version -> precedes.test(known, version));
                i < object.all.size() && object.firstCallNanos[i] < read.returnedNanos();
                i++) {
            Deletion deletion = object.all.get(i);
            if (deletion.beganNanos() < read.returnedNanos()
                    && precedes.test(known, deletion.version())) {
                return deletion.version();
            }
        }
        return newest;
    }
}

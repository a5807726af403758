package dev.anachron.export;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Numbers things from 0 in their natural order, for formats that want numbers without gaps. */
record Ranks<T extends Comparable<T>>(List<T> sorted) {
    static <T extends Comparable<T>> Ranks<T> among(Stream<T> all) {
        return new Ranks<>(all.distinct().sorted().toList());
    }

    int of(T item) {
        return Collections.binarySearch(sorted, item);
    }
}

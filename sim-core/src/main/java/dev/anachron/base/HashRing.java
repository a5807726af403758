package dev.anachron.base;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Consistent hashing (Karger and others, 1997): each owner has many places on a ring, and a key
 * belongs to the owner of the next place. If an owner joins or leaves, only the keys of its own
 * places move.
 */
final class HashRing {
    /** Enough for similar shares: they differ by about 10 %. */
    private static final int PLACES = 128;

    /** The places in the order of unsigned numbers, and the owner of each. */
    private final long[] places;

    private final String[] owners;

    HashRing(List<String> names) {
        SortedMap<Long, String> byPlace = new TreeMap<>(Long::compareUnsigned);
        for (String name : names) {
            for (int i = 0; i < PLACES; i++) {
                byPlace.put(place(name + "#" + i), name);
            }
        }
        places = new long[byPlace.size()];
        owners = new String[byPlace.size()];
        int next = 0;
        for (Map.Entry<Long, String> entry : byPlace.entrySet()) {
            places[next] = entry.getKey();
            owners[next] = entry.getValue();
            next++;
        }
    }

    /** The owner of the first place at or after that of the key, round the ring. */
    String ownerOf(String key) {
        long place = place(key);
        int next = BinarySearch.first(
                0, places.length, i -> Long.compareUnsigned(places[i], place) >= 0);
        return owners[next == places.length ? 0 : next];
    }

    /**
     * Mixes the hash further, since FNV gives similar numbers to names that differ only in their
     * last letter.
     */
    private static long place(String name) {
        return RandomStream.splitMix(Fnv.hash(name));
    }
}

package dev.anachron.base.crdt;

import dev.anachron.base.Version;
import dev.anachron.base.crdt.Rga.Element;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Inserts many elements into an {@link Rga}. It links the elements, so that no insertion searches
 * or moves the others.
 */
final class RgaMerge {
    /**
     * In place of an index into {@link #all}: before the first element, after the last one, or not
     * present.
     */
    private static final int OUTSIDE = -1;

    private final List<Element> all;

    /**
     * The links: {@code next[0]} is the index of the first element, and {@code next[i + 1]} that of
     * the element after {@code all.get(i)}.
     */
    private final int[] next;

    /**
     * The index in {@link #all} of each id that an incoming element has, or names as its
     * predecessor.
     */
    private final Map<Version, Integer> places = new LinkedHashMap<>();

    private RgaMerge(List<Element> existing, List<Element> incoming) {
        all = new ArrayList<>(existing);
        next = new int[existing.size() + incoming.size() + 1];
        for (Element other : incoming) {
            places.put(other.id(), OUTSIDE);
            places.put(other.after(), OUTSIDE);
        }
        next[existing.size()] = OUTSIDE;
        for (int at = existing.size() - 1; at >= 0; at--) {
            next[at] = at;
            if (places.containsKey(existing.get(at).id())) {
                places.put(existing.get(at).id(), at);
            }
        }
    }

    /**
     * The existing sequence with the incoming elements, which must be sorted by id and may be in it
     * already.
     */
    static List<Element> of(List<Element> existing, List<Element> incoming) {
        RgaMerge merge = new RgaMerge(existing, incoming);
        incoming.forEach(merge::mergeIn);
        List<Element> both = new ArrayList<>(merge.all.size());
        for (int at = merge.next[0]; at != OUTSIDE; at = merge.next[at + 1]) {
            both.add(merge.all.get(at));
        }
        return both;
    }

    private void mergeIn(Element element) {
        int known = places.getOrDefault(element.id(), OUTSIDE);
        if (known == OUTSIDE) {
            insert(element);
        } else if (element.erased()) {
            all.set(known, all.get(known).asErased());
        }
    }

    private void insert(Element element) {
        int link = places.getOrDefault(element.after(), OUTSIDE) + 1;
        while (next[link] != OUTSIDE && all.get(next[link]).id().compareTo(element.id()) > 0) {
            link = next[link] + 1;
        }
        int at = all.size();
        all.add(element);
        places.put(element.id(), at);
        next[at + 1] = next[link];
        next[link] = at;
    }
}

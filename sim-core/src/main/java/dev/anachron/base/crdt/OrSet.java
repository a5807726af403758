package dev.anachron.base.crdt;

import dev.anachron.base.Description;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An observed-remove set (RR-7506, section 3.3). Every addition has a tag of its own, and a removal
 * removes the tags that its replica has seen, so additions that it did not know stay. Merging needs
 * no list of removed tags, since each replica knows which tags it has ever seen (Bieniusa and
 * others, "An optimized conflict-free replicated set", RR-8083, 2012).
 *
 * @param added the item of each tag that was not removed
 * @param seen all tags that this replica has ever seen
 * @param items the items of {@code added}, which would take long to sort for each request
 */
public record OrSet(SortedMap<Version, Value> added, VersionVector seen, Value.Items items)
        implements Crdt<OrSet> {
    public static final OrSet EMPTY = new OrSet(new TreeMap<>(), VersionVector.NONE);

    public OrSet {
        added = PersistentMap.of(added);
    }

    public OrSet(SortedMap<Version, Value> added, VersionVector seen) {
        this(added, seen, Value.Items.of(added.values()));
    }

    public OrSet with(Value item, Version tag) {
        return withTags(PersistentMap.of(added).with(tag, item), seen.with(tag));
    }

    /** The tags of an item, which a removal must name. */
    public List<Version> tagsOf(Value item) {
        return added.entrySet().stream()
                .filter(entry -> entry.getValue().equals(item))
                .map(Entry::getKey)
                .toList();
    }

    /**
     * Removes these tags. As an operation, it must be applied after the additions with these tags.
     */
    public OrSet without(Collection<Version> tags) {
        PersistentMap<Version, Value> fewer = PersistentMap.of(added);
        for (Version tag : tags) {
            fewer = fewer.without(tag);
        }
        return withTags(fewer, seen);
    }

    /**
     * Merges two sets. A tag stays if both have it, or if the one that lacks it has never seen it.
     */
    @Override
    public OrSet merge(OrSet other) {
        PersistentMap<Version, Value> both = PersistentMap.of(added);
        for (Map.Entry<Version, Value> addition : Maps.changes(added, other.added)) {
            if (!added.containsKey(addition.getKey()) && !seen.covers(addition.getKey())) {
                both = both.with(addition.getKey(), addition.getValue());
            }
        }
        for (Map.Entry<Version, Value> ownEntry : Maps.changes(other.added, added)) {
            if (other.seen.covers(ownEntry.getKey())
                    && !other.added.containsKey(ownEntry.getKey())) {
                both = both.without(ownEntry.getKey());
            }
        }
        return withTags(both, seen.merge(other.seen));
    }

    private OrSet withTags(SortedMap<Version, Value> newTags, VersionVector newSeen) {
        Value.Items remaining = items;
        List<Value> gone = itemsOnlyIn(added, newTags);
        if (!gone.isEmpty()) {
            Set<Value> lost = new LinkedHashSet<>(gone);
            newTags.values().forEach(lost::remove); // an item may have several tags
            remaining = new Value.Items(
                    items.items().stream().filter(item -> !lost.contains(item)).toList());
        }
        return new OrSet(
                newTags, newSeen, remaining.union(Value.Items.of(itemsOnlyIn(newTags, added))));
    }

    private static List<Value> itemsOnlyIn(
            SortedMap<Version, Value> additions, SortedMap<Version, Value> other) {
        return Maps.changes(other, additions).stream().map(Entry::getValue).toList();
    }

    @Override
    public Value value() {
        return items;
    }

    @Override
    public void describe(Description to) {
        to.word("{");
        added.forEach((tag, item) -> to.value(item).value(tag));
        to.word("}").word("seen").value(seen);
    }
}

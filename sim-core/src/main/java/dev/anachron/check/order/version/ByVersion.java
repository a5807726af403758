package dev.anachron.check.order.version;

import dev.anachron.base.Version;
import dev.anachron.trace.ByPosition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A map from the versions of a log to items. Until two logs diverge, each position has only one
 * version, so looking up the position is enough.
 */
public final class ByVersion<T> {
    private record Item<T>(Version version, T item) {}

    private final ByPosition<Item<T>> byPosition = new ByPosition<>();
    /** Items whose version is not the first one that was put at its position. */
    private final Map<Version, Item<T>> others = new LinkedHashMap<>();

    /** The item of that version; null if there is none. */
    public @Nullable T get(Version version) {
        Item<T> found = byPosition.get(version.position());
        if (found != null && !found.version().equals(version)) {
            found = others.get(version);
        }
        return found == null ? null : found.item();
    }

    /** Gives a version its item, in place of an earlier one. */
    public void put(Version version, T item) {
        Item<T> found = byPosition.get(version.position());
        if (found == null || found.version().equals(version)) {
            byPosition.put(version.position(), new Item<>(version, item));
        } else {
            others.put(version, new Item<>(version, item));
        }
    }

    /** All items, sorted by version. */
    public List<T> inOrder() {
        List<Item<T>> all = new ArrayList<>(others.values());
        for (long position = 1; position <= byPosition.last(); position++) {
            Item<T> found = byPosition.get(position);
            if (found != null) {
                all.add(found);
            }
        }
        if (!others.isEmpty()) {
            all.sort(Comparator.comparing(Item::version));
        }
        List<T> items = new ArrayList<>(all.size());
        for (Item<T> versioned : all) {
            items.add(versioned.item());
        }
        return items;
    }
}

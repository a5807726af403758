package dev.anachron.load.variant;

import dev.anachron.load.yaml.AllClients;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;

import java.util.ArrayList;
import java.util.List;

/**
 * Applies a change whose path leads into a variant, such as {@code variants.lease.faults.1}. A
 * variant is itself a map from paths to values. The change goes into the entry that covers its
 * path, or else becomes a new entry.
 */
public final class VariantChanges {
    private static final String PREFIX = "variants.";
    private static final String STAND_IN_KEY = "entry";

    private VariantChanges() {}

    /** Whether the change is about a part of a variant, and not about a whole one. */
    public static boolean concerns(Entry change) {
        return change.key().startsWith(PREFIX) && Changes.split(change.key()).size() > 2;
    }

    public static Mapping apply(Mapping root, Entry change, Problems problems) {
        String path = change.key().substring(PREFIX.length());
        Mapping all = Tree.mappingOf(root.value("variants"), change.place());
        for (Entry variant : all.entries()) { // names may contain dots
            if (path.startsWith(variant.key() + ".")) {
                Mapping paths = variant.mapping();
                String rest = path.substring(variant.key().length() + 1);
                Mapping changed =
                        changed(paths, new Entry(change.place(), rest, change.value()), problems);
                Entry after = variant.withValue(changed);
                return root.with(new Entry(all.place(), "variants", all.with(after)));
            }
        }
        problems.unknown(
                change.place(), "variant", path.substring(0, path.indexOf('.')), Tree.keysOf(all));
        return root;
    }

    private static Mapping changed(Mapping paths, Entry change, Problems problems) {
        List<Entry> entries = new ArrayList<>();
        boolean applied = false;
        for (Entry entry : paths.entries()) {
            // A change of all clients also goes into the entries of single ones.
            String path = AllClients.narrowed(change.key(), entry.key());
            if (entry.key().equals(change.key())) {
                entries.add(change);
                applied = true;
            } else if (path.startsWith(entry.key() + ".")) {
                Entry part = new Entry(change.place(), path, change.value());
                entries.add(entry.withValue(within(entry, part, problems)));
                applied |= path.equals(change.key());
            } else if (!(entry.key() + ".").startsWith(path + ".")) { // else it is replaced
                entries.add(entry);
            }
        }
        if (!applied) {
            entries.add(change);
        }
        return new Mapping(paths.place(), entries);
    }

    private static Tree within(Entry entry, Entry change, Problems problems) {
        if (entry.key().equals("clients.+") && entry.value() instanceof Tree.Items list) {
            return list.withEach(client -> within(entry.withValue(client), change, problems));
        }
        // The first key decides how a path is split, so keep it unless it has dots itself.
        String key = entry.key().contains(".") ? STAND_IN_KEY : entry.key();
        Mapping alone =
                new Mapping(entry.place(), List.of(new Entry(entry.place(), key, entry.value())));
        String path = key + change.key().substring(entry.key().length());
        Entry moved = new Entry(change.place(), path, change.value());
        return Changes.apply(alone, moved, problems).entries().getFirst().value();
    }
}

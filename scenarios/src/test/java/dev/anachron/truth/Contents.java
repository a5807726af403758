package dev.anachron.truth;

import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.spi.Node;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The data that one node holds at some moment. */
public sealed interface Contents {
    /** The copies of each object in a store without a leader, hints included. */
    record Copies(Map<String, List<Copy>> byKey) implements Contents {
        List<Copy> of(String key) {
            return byKey.getOrDefault(key, List.of());
        }
    }

    /** One version of an object. */
    record Copy(Value value, Version version, boolean isHint) {
        boolean has(Value item) {
            return Value.items(value).contains(item);
        }
    }

    /**
     * The log of a primary or backup.
     *
     * @param applied the number of entries that the node has applied
     */
    record Log(long epoch, boolean leads, List<Entry> entries, int applied) implements Contents {
        List<Entry> appliedEntries() {
            return entries.subList(0, Math.min(applied, entries.size()));
        }
    }

    /** An entry of a log. The first entry of an epoch has no client. */
    record Entry(Version version, @Nullable NodeId client, long serial) {}

    /** Reads a private field, since nodes show their data to no other class. */
    static <T> T field(Node node, String name, Class<T> type) {
        try {
            Field field = node.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return type.cast(field.get(node));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }
}

package dev.anachron.search.explore;

import dev.anachron.base.Description;
import dev.anachron.base.Fingerprint;
import dev.anachron.base.RandomStream;
import dev.anachron.client.ClientContext;
import dev.anachron.client.ClientSettings;
import dev.anachron.spi.LocalClock;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Settings;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Computes a hash of everything that objects contain, at any depth. Objects that will behave alike
 * have equal hashes.
 *
 * <p>It reads fields by reflection. A protocol could describe its
 * state itself. But if it forgot a part, two different states would count as one, and the search
 * would miss errors without a sign of it. Parts that a node cannot change are left out: its
 * settings, its clock and its random numbers. So are transient fields, whose contents follow from
 * the others.
 */
final class Contents {
    private static final List<Class<?>> IGNORED = List.of(
            NodeContext.class,
            ClientContext.class,
            ClientSettings.class,
            Settings.class,
            LocalClock.class,
            RandomStream.class);

    private static final Pattern UNCHANGING = Pattern.compile("Immutable|Unmodifiable");
    private static final int CONTAINER = -2;

    private final Fingerprint fingerprint = new Fingerprint();
    /**
     * Numbers classes in the order of their first use, since the names of lambdas differ between
     * runs.
     */
    private final Map<Class<?>, Kind> kinds = new HashMap<>();

    private final IdentityHashMap<Object, Integer> seen = new IdentityHashMap<>();

    private record Kind(int number, boolean given, boolean value, List<Field> fields) {}

    /** The hash of all these objects, in this order. */
    long of(Object... parts) {
        seen.clear();
        return fingerprint.take(to -> {
            for (Object part : parts) {
                addToHash(part, to);
            }
        });
    }

    private void addToHash(@Nullable Object object, Description to) {
        switch (object) {
            case null -> to.value(-1);
            case String text -> to.value(text);
            case Double real -> to.value(Double.doubleToLongBits(real));
            case Number number -> to.value(number.longValue());
            case Enum<?> constant -> to.value(constant.name());
            case Boolean truth -> to.value(truth ? 1 : 0);
            default -> addContents(object, to);
        }
    }

    private void addContents(Object object, Description to) {
        Kind kind = kind(object.getClass());
        to.value(kind.number);
        if (kind.given) {
            return;
        }
        if (!kind.value) { // two references to one object will change together
            Integer before = seen.putIfAbsent(object, seen.size());
            if (before != null) {
                to.value(before);
                return;
            }
        }
        if (object instanceof Map<?, ?> map) {
            to.value(map.size());
            map.forEach((key, value) -> {
                addToHash(key, to);
                addToHash(value, to);
            });
        } else if (object instanceof Collection<?> items) {
            to.value(items.size());
            items.forEach(item -> addToHash(item, to));
        } else if (object.getClass().isArray()) {
            to.value(Array.getLength(object));
            for (int i = 0; i < Array.getLength(object); i++) {
                addToHash(Array.get(object, i), to);
            }
        } else {
            kind.fields.forEach(field -> addToHash(value(field, object), to));
        }
    }

    private static @Nullable Object value(Field field, Object object) {
        try {
            return field.get(object);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private Kind kind(Class<?> type) {
        Kind known = kinds.get(type);
        if (known == null) {
            boolean given =
                    IGNORED.stream().anyMatch(givenType -> givenType.isAssignableFrom(type));
            boolean isContainer =
                    Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type);
            // It does not matter whether a list was copied, or which code created it.
            boolean value = type.isRecord()
                    || (isContainer && UNCHANGING.matcher(type.getName()).find());
            boolean plain = given || isContainer || type.isArray();
            known = new Kind(
                    isContainer ? CONTAINER : kinds.size(),
                    given,
                    value,
                    plain ? List.of() : fields(type));
            kinds.put(type, known);
        }
        return known;
    }

    private static List<Field> fields(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> at = type; at != null; at = at.getSuperclass()) {
            for (Field field : at.getDeclaredFields()) {
                int modifiers = field.getModifiers();
                if (!Modifier.isStatic(modifiers) && !Modifier.isTransient(modifiers)) {
                    makeAccessible(field);
                    fields.add(field);
                }
            }
        }
        return fields;
    }

    private static void makeAccessible(Field field) {
        try {
            field.setAccessible(true);
        } catch (InaccessibleObjectException e) {
            throw new UnexplorableException(
                    "it compares the states of nodes field by field, and Java hides those of a "
                            + field.getDeclaringClass().getName()
                            + "; 'anachron hunt' has no such limit");
        }
    }
}

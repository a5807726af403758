package dev.anachron.host;

import dev.anachron.rewrite.UnsimulatedCallException;
import java.lang.ref.Reference;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies objects of one release of a library into the classes of another, by the names of classes
 * and fields. As in Java's serialization, a field that only one release has is dropped or stays
 * zero.
 */
final class FieldCopy {
    private final ClassLoader release;
    private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>();

    FieldCopy(ClassLoader release) {
        this.release = release;
    }

    Object of(Object object) {
        try {
            return Objects.requireNonNull(copy(object));
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new UnsimulatedCallException(
                    "its release cannot read the " + object.getClass().getSimpleName()
                            + " of the other one: " + e
                            + "; expected that the adapter sends and writes bytes in the library's own format");
        }
    }

    private @Nullable Object copy(@Nullable Object object) throws ReflectiveOperationException {
        if (object == null) {
            return null;
        }
        Object known = copies.get(object);
        if (known != null) {
            return known;
        }
        Class<?> from = object.getClass();
        Class<?> type =
                FieldText.isOfJava(from) ? from : Class.forName(from.getName(), false, release);
        if (object instanceof Object[] items) {
            Object[] copy = (Object[]) Array.newInstance(type.getComponentType(), items.length);
            for (int i = 0; i < items.length; i++) {
                copy[i] = copy(items[i]);
            }
            return copy;
        } else if (type.equals(from)) {
            return FieldText.isOfJava(type) ? container(object) : object;
        } else if (object instanceof Enum<?> constant) {
            Field same = Class.forName(constant.getDeclaringClass().getName(), true, release)
                    .getDeclaredField(constant.name());
            same.setAccessible(true);
            return same.get(null);
        }
        return type.isRecord() ? record(object, type) : fields(object, type);
    }

    /**
     * Copies an object of the JDK, such as a collection, only if it holds objects of the library;
     * otherwise both releases share it.
     */
    private Object container(Object object) throws ReflectiveOperationException {
        return switch (object) {
            case Optional<?> optional -> Optional.ofNullable(copy(optional.orElse(null)));
            case AtomicReference<?> reference -> new AtomicReference<>(copy(reference.get()));
            case Map.Entry<?, ?> entry ->
                new AbstractMap.SimpleEntry<>(copy(entry.getKey()), copy(entry.getValue()));
            case Map<?, ?> map -> map(map);
            case Collection<?> items -> collection(items);
            case Throwable _, Future<?> _, Reference<?> _ ->
                throw new NoSuchFieldException(
                        "Java hides what a " + object.getClass().getName() + " holds");
            default -> object;
        };
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the copies have the types of the originals
    private Object map(Map<?, ?> map) throws ReflectiveOperationException {
        List<Object> keys = copies(map.keySet());
        List<Object> values = copies(map.values());
        if (areShared(map.keySet(), keys)
                && areShared(map.values(), values)
                && !(map instanceof EnumMap)) {
            return map;
        }
        Map copy;
        if (map instanceof SortedMap<?, ?> sorted) {
            Comparator order = (Comparator) copy(sorted.comparator());
            copy = map instanceof ConcurrentMap
                    ? new ConcurrentSkipListMap<>(order)
                    : new TreeMap<>(order);
        } else if (map instanceof EnumMap) {
            if (keys.isEmpty()) {
                throw new NoSuchFieldException("Java hides the enum of an empty EnumMap");
            }
            copy = new EnumMap<>(((Enum) keys.getFirst()).getDeclaringClass());
        } else {
            copy = (Map) emptyLike(map, new LinkedHashMap<>());
        }
        for (int i = 0; i < keys.size(); i++) {
            copy.put(keys.get(i), values.get(i));
        }
        return copy;
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the copies have the types of the originals
    private Object collection(Collection<?> items) throws ReflectiveOperationException {
        List<Object> copied = copies(items);
        if (areShared(items, copied)) {
            return items;
        } else if (items instanceof EnumSet) {
            return EnumSet.copyOf((Collection) copied);
        }
        Collection copy;
        if (items instanceof SortedSet<?> sorted) {
            Comparator order = (Comparator) copy(sorted.comparator());
            copy = items instanceof ConcurrentSkipListSet
                    ? new ConcurrentSkipListSet<>(order)
                    : new TreeSet<>(order);
        } else if (items instanceof PriorityQueue<?> queue) {
            copy = new PriorityQueue<>((Comparator) copy(queue.comparator()));
        } else {
            copy = (Collection) emptyLike(
                    items, items instanceof Set ? new LinkedHashSet<>() : new ArrayList<>());
        }
        copy.addAll(copied);
        return copy;
    }

    private List<Object> copies(Collection<?> items) throws ReflectiveOperationException {
        List<Object> all = new ArrayList<>();
        for (Object item : items) {
            all.add(copy(item));
        }
        return all;
    }

    @SuppressWarnings("ReferenceEquality") // an equal copy still has the other release's class
    private static boolean areShared(Collection<?> items, List<Object> copied) {
        Iterator<Object> copy = copied.iterator();
        return items.stream().allMatch(item -> item == copy.next());
    }

    /**
     * An empty container of the same class, or the fallback for views and immutable collections,
     * which have no public constructor.
     */
    private static Object emptyLike(Object container, Object otherwise)
            throws ReflectiveOperationException {
        try {
            return container.getClass().getConstructor().newInstance();
        } catch (NoSuchMethodException | IllegalAccessException e) {
            return otherwise;
        }
    }

    private Object record(Object object, Class<?> type) throws ReflectiveOperationException {
        Map<String, Field> from = fieldsOf(object.getClass());
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            Field field = from.get(components[i].getName());
            types[i] = components[i].getType();
            values[i] = field == null
                    ? Array.get(Array.newInstance(types[i], 1), 0)
                    : copy(field.get(object));
        }
        Constructor<?> constructor = type.getDeclaredConstructor(types);
        constructor.setAccessible(true);
        return constructor.newInstance(values);
    }

    private Object fields(Object object, Class<?> type) throws ReflectiveOperationException {
        for (Class<?> ancestor = type; ancestor != null; ancestor = ancestor.getSuperclass()) {
            if (FieldText.isOfJava(ancestor)
                    && Stream.of(ancestor.getDeclaredFields())
                            .anyMatch(field ->
                                    (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT))
                                            == 0)) {
                throw new NoSuchFieldException("Java hides the fields that " + type.getName()
                        + " has from " + ancestor.getName());
            }
        }
        Object copy = blank(type);
        copies.put(object, copy);
        Map<String, Field> from = fieldsOf(object.getClass());
        for (Map.Entry<String, Field> to : fieldsOf(type).entrySet()) {
            Field field = from.get(to.getKey());
            if (field != null) {
                to.getValue().set(copy, copy(field.get(object)));
            }
        }
        return copy;
    }

    /**
     * Creates an object without running its constructors. Java keeps this factory for serializers
     * (JEP 260), but javac hides it.
     */
    private static Object blank(Class<?> type) throws ReflectiveOperationException {
        Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
        Object constructor = factory.getMethod(
                        "newConstructorForSerialization", Class.class, Constructor.class)
                .invoke(
                        factory.getMethod("getReflectionFactory").invoke(null),
                        type,
                        Object.class.getConstructor());
        return ((Constructor<?>) constructor).newInstance();
    }

    private static Map<String, Field> fieldsOf(Class<?> type) {
        Map<String, Field> fields = new TreeMap<>();
        for (Class<?> ancestor = type;
                !FieldText.isOfJava(ancestor);
                ancestor = ancestor.getSuperclass()) {
            for (Field field : ancestor.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
                    // A superclass's field that a subclass hides gets its class's name as a prefix.
                    fields.put(
                            fields.containsKey(field.getName())
                                    ? ancestor.getName() + "." + field.getName()
                                    : field.getName(),
                            field);
                }
            }
        }
        return fields;
    }
}

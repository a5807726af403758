package dev.anachron.host;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Copies objects of one release of a library into the classes of another, by the names of classes and fields. As in Java's
 * serialization, a field that only one release has is dropped or stays zero.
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
            throw new IllegalStateException(
                    "its release cannot read the " + object.getClass().getSimpleName()
                            + " of the other one: " + e
                            + "; expected that the adapter sends and writes bytes in the library's own format",
                    e);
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

    /** Other objects of Java are taken to be values. */
    private Object container(Object object) throws ReflectiveOperationException {
        if (object instanceof Optional<?> optional) {
            return Optional.ofNullable(copy(optional.orElse(null)));
        } else if (object instanceof Map<?, ?> map) {
            Map<Object, Object> copy =
                    map instanceof SortedMap ? new TreeMap<>() : new LinkedHashMap<>();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                copy.put(copy(entry.getKey()), copy(entry.getValue()));
            }
            return copy;
        } else if (object instanceof Collection<?> items) {
            Collection<Object> copy = items instanceof SortedSet
                    ? new TreeSet<>()
                    : items instanceof Set
                            ? new LinkedHashSet<>()
                            : items instanceof ArrayDeque ? new ArrayDeque<>() : new ArrayList<>();
            for (Object item : items) {
                copy.add(copy(item));
            }
            return copy;
        }
        return object;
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

    /** Runs no constructor of the library. Java keeps this factory for serializers (JEP 260), but javac hides it. */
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
        for (Class<?> one = type; !FieldText.isOfJava(one); one = one.getSuperclass()) {
            for (Field field : one.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
                    // A hidden field keeps apart from the one that hides it.
                    fields.put(
                            fields.containsKey(field.getName())
                                    ? one.getName() + "." + field.getName()
                                    : field.getName(),
                            field);
                }
            }
        }
        return fields;
    }
}

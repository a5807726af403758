package dev.anachron.audit;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.explain.Claim;
import dev.anachron.trace.Trace;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes false claims out of true ones. */
final class Falsifier {
    /** Deep enough for a field of an event in a record in a list. */
    private static final int DEPTH = 3;

    private static final long FAR = 1_000 * SimTime.SECOND;

    private Falsifier() {}

    /** Copies of a claim with other values of one component; none if that is null or empty. */
    static Stream<Claim> falsified(Claim claim, RecordComponent component) {
        return changed(claim, component, DEPTH).map(Claim.class::cast);
    }

    private static Stream<?> others(@Nullable Object value, int depth) {
        switch (value) {
            case Long number -> {
                return Stream.of(number + FAR, number - FAR, number / 2);
            }
            case Integer number -> {
                return Stream.of(number + 1_000, number - 1);
            }
            case Double number -> {
                return Stream.of(2 * number + 1);
            }
            case Boolean flag -> {
                return Stream.of(!flag);
            }
            case String text -> {
                return Stream.of("not " + text);
            }
            case NodeId _ -> {
                return Stream.of("stranger", "n1", "n2", "n3").map(NodeId::new);
            }
            case Value _ -> {
                return Stream.of(Value.of(FAR));
            }
            case Shards _ -> {
                return Stream.of(Trace.NONE.shards());
            }
            case Enum<?> constant -> {
                return Stream.of(constant.getDeclaringClass().getEnumConstants());
            }
            case List<?> list
            when !list.isEmpty() -> {
                return others(list.get(0), depth)
                        .map(first -> Stream.concat(
                                        Stream.of(first), list.stream().skip(1))
                                .toList());
            }
            case Map<?, ?> _ -> {
                return Stream.of(new TreeMap<>());
            }
            case Record whole
            when depth > 0 -> {
                return Stream.of(whole.getClass().getRecordComponents())
                        .flatMap(part -> changed(whole, part, depth - 1));
            }
            case null, default -> {}
        }
        return Stream.empty();
    }

    private static Stream<Object> changed(Object whole, RecordComponent component, int depth) {
        Object value = value(whole, component);
        return others(value, depth)
                .filter(other -> !other.equals(value)
                        && (component.getType().isPrimitive()
                                || component.getType().isInstance(other)))
                .flatMap(other -> with(whole, component, other).stream());
    }

    /** Empty if the record refuses that value. */
    private static Optional<Object> with(Object whole, RecordComponent changed, Object other) {
        List<RecordComponent> all = List.of(whole.getClass().getRecordComponents());
        try {
            Constructor<?> constructor = whole.getClass()
                    .getDeclaredConstructor(
                            all.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return Optional.of(constructor.newInstance(all.stream()
                    .map(one -> one.getName().equals(changed.getName()) ? other : value(whole, one))
                    .toArray()));
        } catch (InvocationTargetException refused) {
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    static @Nullable Object value(Object whole, RecordComponent component) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(whole);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}

package dev.anachron.rewrite;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Looks up the substitute for a method or class of Java in rewritten code. Substitute methods are
 * found by their {@link InsteadOf} annotation.
 */
final class Substitutes {
    /** Rewritten code makes and extends the second class instead of the first. */
    private static final Map<String, String> SUBCLASSES = Map.of(
            name(HashMap.class), name(LinkedHashMap.class),
            name(HashSet.class), name(LinkedHashSet.class),
            name(Random.class), name(RandomCalls.NodeRandom.class),
            name(SecureRandom.class), name(RandomCalls.NodeSecureRandom.class),
            name(ThreadPoolExecutor.class), name(ThreadCalls.Pool.class),
            name(ScheduledThreadPoolExecutor.class), name(ThreadCalls.ScheduledPool.class));

    /** By the name and descriptor of the method of Java. */
    private static final Map<String, List<Substitute>> METHODS = methods(
            BlockingCalls.class,
            ClockCalls.class,
            LogCalls.class,
            OrderCalls.class,
            RandomCalls.class,
            ThreadCalls.class);

    private record Substitute(Class<?> type, boolean isStatic, Handle handle) {}

    private Substitutes() {}

    static String name(Class<?> type) {
        return Type.getInternalName(type);
    }

    static String subclass(String type) {
        return SUBCLASSES.getOrDefault(type, type);
    }

    /**
     * The static method to call instead; null if the call stays.
     *
     * @param isSubtype whether the class with this internal name is a subtype of a type of Java
     */
    static @Nullable Handle method(
            boolean isStatic,
            String owner,
            String name,
            String descriptor,
            BiPredicate<String, Class<?>> isSubtype) {
        for (Substitute candidate : METHODS.getOrDefault(name + descriptor, List.of())) {
            if (candidate.isStatic() == isStatic
                    && (isStatic
                            ? owner.equals(name(candidate.type()))
                            : isSubtype.test(owner, candidate.type()))) {
                return candidate.handle();
            }
        }
        return null;
    }

    private static Map<String, List<Substitute>> methods(Class<?>... holders) {
        Map<String, List<Substitute>> all = new HashMap<>();
        for (Class<?> holder : holders) {
            for (Method method : holder.getMethods()) {
                InsteadOf mark = method.getAnnotation(InsteadOf.class);
                if (mark != null) {
                    Method replaced = replaced(method, mark);
                    Handle handle = new Handle(
                            Opcodes.H_INVOKESTATIC,
                            name(holder),
                            method.getName(),
                            Type.getMethodDescriptor(method),
                            false);
                    all.computeIfAbsent(
                                    replaced.getName() + Type.getMethodDescriptor(replaced),
                                    key -> new ArrayList<>())
                            .add(new Substitute(
                                    mark.value(),
                                    Modifier.isStatic(replaced.getModifiers()),
                                    handle));
                }
            }
        }
        return all;
    }

    private static Method replaced(Method method, InsteadOf mark) {
        String name = mark.method().isEmpty() ? method.getName() : mark.method();
        Class<?>[] parameters = method.getParameterTypes();
        for (Method declared : mark.value().getMethods()) {
            int receiver = Modifier.isStatic(declared.getModifiers()) ? 0 : 1;
            if (declared.getName().equals(name)
                    && declared.getParameterCount() + receiver == parameters.length
                    && Arrays.equals(
                            declared.getParameterTypes(),
                            Arrays.copyOfRange(parameters, receiver, parameters.length))) {
                return declared;
            }
        }
        throw new IllegalStateException(method + " replaces nothing");
    }
}

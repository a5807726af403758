package dev.anachron.compat;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What other people's code can rely on in a type, as one line for each such thing. */
final class PublicApi {
    /** Marks the methods that an implementation must have. Unlike all other lines, a new one breaks users' code. */
    private static final String REQUIRED = "requires ";

    private PublicApi() {}

    static boolean isVisible(Class<?> type) {
        return isVisible(type.getModifiers())
                && (type.getEnclosingClass() == null || isVisible(type.getEnclosingClass()));
    }

    /** Inherited members count, so a member may move to a supertype. */
    static SortedSet<String> of(Class<?> type) {
        SortedSet<String> lines = new TreeSet<>();
        lines.add(
                (type.isInterface() ? "interface" : "class") + variables(type.getTypeParameters()));
        boolean open = !Modifier.isFinal(type.getModifiers()) && !type.isSealed();
        if (open) {
            lines.add("can be extended");
        }
        if (!Modifier.isAbstract(type.getModifiers()) && !type.isEnum()) {
            lines.add("not abstract");
        }
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (isVisible(constructor)) {
                lines.add(modifiers(constructor) + "new" + parameters(constructor));
            }
        }
        addMembers(type, lines);
        for (Method method : type.getMethods()) {
            if (open && Modifier.isAbstract(method.getModifiers())) {
                lines.add(REQUIRED + method.getName() + parameters(method));
            }
        }
        return lines;
    }

    /** The changes that can break code which was written for the released type. */
    static List<String> breaks(Set<String> released, Set<String> now) {
        return Stream.concat(
                        released.stream()
                                .filter(line -> !line.startsWith(REQUIRED) && !now.contains(line))
                                .map(line -> "lost: " + line),
                        now.stream()
                                .filter(line ->
                                        line.startsWith(REQUIRED) && !released.contains(line))
                                .map(line -> "now " + line))
                .toList();
    }

    private static void addMembers(Class<?> type, Set<String> lines) {
        for (Field field : type.getDeclaredFields()) {
            if (isVisible(field)) {
                lines.add(modifiers(field) + name(field.getGenericType()) + " " + field.getName());
            }
        }
        for (Method method : type.getDeclaredMethods()) {
            if (isVisible(method) && !isOfEveryObject(method)) {
                lines.add(modifiers(method) + variables(method.getTypeParameters())
                        + name(method.getGenericReturnType()) + " " + method.getName()
                        + parameters(method));
            }
        }
        for (Class<?> above : Stream.<Class<?>>concat(
                        Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .toList()) {
            if (isVisible(above) && above != Object.class) {
                lines.add("is a " + name(above));
            }
            if (above.getName().startsWith("dev.anachron.")) {
                addMembers(above, lines);
            }
        }
    }

    private static boolean isOfEveryObject(Method method) {
        return Set.of("toString()", "hashCode()", "equals(Object)")
                .contains(method.getName() + parameters(method));
    }

    private static boolean isVisible(Member member) {
        return isVisible(member.getModifiers()) && !member.isSynthetic();
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static String modifiers(Member member) {
        int kept = member.getModifiers() & (Modifier.PROTECTED | Modifier.STATIC | Modifier.FINAL);
        return kept == 0 ? "" : Modifier.toString(kept) + " ";
    }

    private static String variables(TypeVariable<?>[] variables) {
        return Stream.of(variables)
                .map(one -> "<" + one.getName() + " extends " + names(one.getBounds()) + ">")
                .collect(Collectors.joining());
    }

    private static String parameters(Executable code) {
        String thrown = names(code.getGenericExceptionTypes());
        return "(" + names(code.getGenericParameterTypes()) + (code.isVarArgs() ? "..." : "") + ")"
                + (thrown.isEmpty() ? "" : " throws " + thrown);
    }

    private static String names(Type[] types) {
        return Stream.of(types).map(PublicApi::name).collect(Collectors.joining(", "));
    }

    static String name(Type type) {
        return type.getTypeName().replaceAll("dev\\.anachron\\.|java\\.(lang|util)\\.", "");
    }
}

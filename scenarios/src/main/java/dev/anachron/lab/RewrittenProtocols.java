package dev.anachron.lab;

import dev.anachron.rewrite.RewritingClassLoader;
import dev.anachron.spi.Protocol;

import java.lang.reflect.Constructor;
import java.util.List;
import java.util.Objects;

/** Loads a protocol of the test's class path with all that it uses, once for all tests. */
final class RewrittenProtocols {
    private static final ClassValue<Protocol> LOADED = new ClassValue<>() {
        @Override
        protected Protocol computeValue(Class<?> type) {
            ClassLoader loader =
                    new RewritingClassLoader("hosted", List.of(), type.getClassLoader());
            loader.setDefaultAssertionStatus(type.desiredAssertionStatus());
            try {
                Constructor<?> constructor =
                        loader.loadClass(type.getName()).getDeclaredConstructor();
                constructor.setAccessible(true);
                return (Protocol) constructor.newInstance();
            } catch (NoSuchMethodException e) {
                throw new IllegalArgumentException(
                        type.getName()
                                + " has no constructor without parameters; a nested class must be static",
                        e);
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException(
                        type.getName() + " cannot be made: "
                                + Objects.requireNonNullElse(e.getCause(), e),
                        e);
            }
        }
    };

    private RewrittenProtocols() {}

    static Protocol of(Class<? extends Protocol> type) {
        return LOADED.get(type);
    }
}

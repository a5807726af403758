package dev.anachron.rewrite;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;

/**
 * Loads rewritten classes from its own jars, or else from those of its parent. Only Java and
 * Anachron are shared with the parent, so a library may bring its own Jackson or ASM.
 */
public final class RewritingClassLoader extends URLClassLoader {
    public RewritingClassLoader(String name, List<URL> jars, ClassLoader parent) {
        super(name, jars.toArray(URL[]::new), parent);
    }

    @Override
    public @Nullable URL getResource(String name) {
        URL own = findResource(name);
        return own == null ? super.getResource(name) : own;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> type = findLoadedClass(name);
            if (type == null) {
                type = platformClass(name);
            }
            if (type == null) {
                type = isOfAnachron(name) ? getParent().loadClass(name) : findClass(name);
            }
            return type;
        }
    }

    private boolean isOfAnachron(String name) {
        return name.startsWith("dev.anachron.")
                && !name.startsWith("dev.anachron.adapter.")
                && getParent().getResource(name.replace('.', '/') + ".class") != null;
    }

    private static @Nullable Class<?> platformClass(String name) {
        try {
            return Class.forName(name, false, getPlatformClassLoader());
        } catch (ClassNotFoundException e) {
            return null;
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] original = bytes(name.replace('.', '/'));
        if (original == null) {
            throw new ClassNotFoundException(name);
        }
        byte[] rewritten;
        try {
            rewritten = ClassRewriter.rewritten(original, this::isSubtype);
        } catch (RuntimeException e) { // too new, too large or damaged
            throw new ClassFormatError(name + " cannot be rewritten: " + e.getMessage());
        }
        return defineClass(name, rewritten, 0, rewritten.length);
    }

    private byte @Nullable [] bytes(String internalName) {
        try (InputStream in = getResourceAsStream(internalName + ".class")) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads the library's classes instead of loading them, since one of them is being loaded. */
    private boolean isSubtype(String internalName, Class<?> javaType) {
        Class<?> known = platformClass(internalName.replace('/', '.'));
        if (known != null) {
            return javaType.isAssignableFrom(known);
        }
        byte[] bytes = bytes(internalName);
        if (bytes == null) {
            return false;
        }
        ClassReader type = new ClassReader(bytes);
        return Stream.concat(Stream.of(type.getSuperName()), Stream.of(type.getInterfaces()))
                .anyMatch(parent -> isSubtype(parent, javaType));
    }
}

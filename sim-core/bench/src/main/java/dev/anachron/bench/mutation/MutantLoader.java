package dev.anachron.bench.mutation;

import dev.anachron.protocol.Protocols;
import dev.anachron.spi.Protocol;

import org.pitest.classpath.ClassloaderByteArraySource;

/** Loads only the package of a protocol again, so that the simulator and the hunt stay compiled. */
final class MutantLoader extends ClassLoader {

    private final Job job;

    private MutantLoader(Job job) {
        super(MutantLoader.class.getClassLoader());
        this.job = job;
    }

    /**
     * Replaces the protocol for the whole process, so that no scenario that is read again gets the
     * correct one.
     */
    static void install(Job job) throws ReflectiveOperationException {
        Protocol before = Protocols.known().stream()
                .filter(known -> known.name().equals(job.scenario().protocol()))
                .findFirst()
                .orElseThrow();
        Protocols.remove(before);
        Protocols.add(new MutantLoader(job)
                .loadClass(before.getClass().getName())
                .asSubclass(Protocol.class)
                .getConstructor()
                .newInstance());
    }

    static String prefix(String protocol) {
        return Protocols.class.getPackageName() + "." + protocol + ".";
    }

    static byte[] original(String className) {
        return new ClassloaderByteArraySource(MutantLoader.class.getClassLoader())
                .getBytes(className)
                .orElseThrow();
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
            throws ClassNotFoundException {
        if (!name.startsWith(prefix(job.scenario().protocol()))) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        byte[] code = job.changed().getOrDefault(name, original(name));
        return defineClass(name, code, 0, code.length);
    }
}

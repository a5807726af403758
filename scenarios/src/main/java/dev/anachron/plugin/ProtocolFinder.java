package dev.anachron.plugin;

import dev.anachron.rewrite.RewritingClassLoader;
import dev.anachron.spi.Protocol;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the classes in a user's jars and folders that implement {@link Protocol}, and instantiates
 * those with a constructor without parameters.
 */
final class ProtocolFinder {
    private static final String SOURCE = ".java";
    private static final Pattern IMPLEMENTS = Pattern.compile("implements [\\w, ]*\\bProtocol\\b");

    private final ClassLoader loader;
    private final List<Found> protocols = new ArrayList<>();
    private final List<CodeLocation> libraries;

    record Found(Path place, Protocol protocol) {}

    ProtocolFinder(List<CodeLocation> places, ClassLoader loader) throws UnusableProtocolException {
        this.loader = loader;
        this.libraries = new ArrayList<>(places);
        List<String> names = new ArrayList<>(List.of("dev.anachron."));
        for (CodeLocation place = nextPlace(names); place != null; place = nextPlace(names)) {
            libraries.remove(place);
            names.addAll(add(place));
        }
        if (protocols.isEmpty()) {
            add(places.getFirst()); // throws, with the reason why it has no protocol
        }
    }

    List<Found> protocols() {
        return protocols;
    }

    /** The places without protocols. */
    List<CodeLocation> libraries() {
        return libraries;
    }

    /**
     * The first place that may hold a protocol, since it refers to one of these names; null if
     * there is none.
     */
    private @Nullable CodeLocation nextPlace(List<String> names) throws UnusableProtocolException {
        for (CodeLocation place : libraries) {
            if (!place.isLibrary(names)) {
                return place;
            }
        }
        return null;
    }

    /**
     * Adds the protocols of a place, and returns the names of all its types that other protocols
     * may extend.
     */
    private List<String> add(CodeLocation found) throws UnusableProtocolException {
        Path place = found.given();
        int before = protocols.size();
        List<String> types = new ArrayList<>();
        UnusableProtocolException unloadable = null;
        for (String name : found.classNames()) {
            Class<?> type;
            try {
                type = load(place, name);
            } catch (UnusableProtocolException e) {
                // An adapter may have a class for each release, of which only one fits.
                if (!(loader instanceof RewritingClassLoader)) {
                    throw e;
                }
                unloadable = unloadable == null ? e : unloadable;
                continue;
            }
            if (Protocol.class.isAssignableFrom(type)) {
                types.add(name);
                if (!Modifier.isAbstract(type.getModifiers())) {
                    add(place, type);
                }
            }
        }
        if (protocols.size() == before && unloadable != null) {
            throw unloadable;
        }
        if (protocols.size() == before) {
            Path source = Files.isDirectory(place) ? sourceIn(place) : null;
            throw new UnusableProtocolException(
                    place,
                    source != null
                            ? "this folder holds sources, and no class of a protocol; expected --with "
                                    + source
                            : "no class in it implements " + Protocol.class.getName()
                                    + " and has a constructor without parameters");
        }
        return types;
    }

    /** The source file of a protocol; null if there is none. */
    private static @Nullable Path sourceIn(Path folder) throws UnusableProtocolException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(path -> path.toString().endsWith(SOURCE))
                    .sorted()
                    .toList()) {
                if (IMPLEMENTS
                        .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .find()) {
                    return file;
                }
            }
            return null;
        } catch (IOException | UncheckedIOException e) {
            throw new UnusableProtocolException(folder, "it cannot be read: " + e.getMessage());
        }
    }

    private Class<?> load(Path place, String name) throws UnusableProtocolException {
        try {
            return Class.forName(name, false, loader);
        } catch (UnsupportedClassVersionError e) {
            throw new UnusableProtocolException(
                    place,
                    name + " was compiled for a newer Java than this one ("
                            + Runtime.version().feature() + "); compile it with --release "
                            + Runtime.version().feature());
        } catch (ClassNotFoundException | LinkageError e) {
            throw new UnusableProtocolException(
                    place,
                    name + " cannot be loaded: " + e.getMessage()
                            + "; is a library missing, or the folder above its packages?");
        }
    }

    private void add(Path place, Class<?> type) throws UnusableProtocolException {
        Constructor<?> constructor;
        try {
            constructor = type.getDeclaredConstructor();
        } catch (NoSuchMethodException e) {
            return; // another class creates it, or it is a part of one
        } catch (LinkageError e) {
            throw new UnusableProtocolException(
                    place, type.getName() + " needs a class that is not there: " + e.getMessage());
        }
        try {
            constructor.setAccessible(true);
            Protocol protocol = (Protocol) constructor.newInstance();
            validate(place, protocol);
            protocols.add(new Found(place, protocol));
        } catch (InvocationTargetException e) {
            throw new UnusableProtocolException(
                    place, type.getName() + " cannot be made: " + e.getCause());
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new UnusableProtocolException(place, type.getName() + " cannot be made: " + e);
        }
    }

    /** Checks that the protocol returns what every command needs. */
    private static void validate(Path place, Protocol protocol) throws UnusableProtocolException {
        String type = protocol.getClass().getName();
        try {
            Objects.requireNonNull(protocol.name(), "its name() is null");
            Objects.requireNonNull(protocol.summary(), "its summary() is null");
            Objects.requireNonNull(protocol.settings(), "its settings() is null")
                    .forEach(setting ->
                            Objects.requireNonNull(setting, "one of its settings() is null"));
        } catch (RuntimeException | LinkageError e) {
            String line = OwnProtocols.lineAtFault(e);
            throw new UnusableProtocolException(
                    place,
                    type + " cannot be used: " + (e.getMessage() == null ? e : e.getMessage())
                            + (line == null ? "" : "\n  in " + line));
        }
    }
}

package dev.anachron.library;

import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.program.Program;
import dev.anachron.program.ProgramProtocol;
import dev.anachron.protocol.Protocols;
import dev.anachron.scenario.Scenario;
import dev.anachron.spi.Protocol;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * The protocols of the user: every class in a jar, a folder of classes or a source file that
 * implements {@link Protocol} and has a constructor without parameters. Scenarios can name them
 * until this object is closed.
 */
public final class OwnProtocols implements AutoCloseable {
    private static final String CLASS = ".class";
    private static final String SOURCE = ".java";
    private static final Pattern IMPLEMENTS = Pattern.compile("implements [\\w, ]*\\bProtocol\\b");
    private static final String LOADER = "own protocols";

    /**
     * The jars and folders in use, for a second Java process and for commands that repeat a run.
     */
    private static volatile List<Path> inUse = List.of();

    private static volatile List<String> namesInUse = List.of();

    private static volatile @Nullable OwnProtocols open;

    /** By each place that has Java's classes, their jar or folder. */
    private final Map<Path, Path> found = new LinkedHashMap<>();

    private boolean asserts;

    private final List<Protocol> added = new ArrayList<>();
    /**
     * Null without source files, since a Java installation without a compiler lacks the classes
     * that this one needs.
     */
    private @Nullable Compiled compiled;

    private @Nullable URLClassLoader classes;

    private OwnProtocols() {}

    /** The jars and folders whose protocols scenarios can name now. */
    public static List<Path> inUse() {
        return inUse;
    }

    /** The names of these protocols. */
    public static List<String> namesInUse() {
        return namesInUse;
    }

    /** The last line of a user's protocol in a stack trace; null if there is none. */
    public static @Nullable String lineAtFault(Throwable failure) {
        return Stream.of(failure.getStackTrace())
                .filter(frame -> LOADER.equals(frame.getClassLoaderName()))
                .map(frame -> frame.getClassName() + "." + frame.getMethodName() + " ("
                        + frame.getFileName() + ":" + frame.getLineNumber() + ")")
                .findFirst()
                .orElse(null);
    }

    /** Loads the protocols from all these jars, folders and source files. */
    public static OwnProtocols from(List<Path> places) throws UnusableProtocolException {
        OwnProtocols own = new OwnProtocols();
        if (places.isEmpty()) {
            return own;
        }
        try {
            own.load(places);
        } catch (UnusableProtocolException e) {
            own.close();
            throw e;
        }
        open = own;
        inUse = List.copyOf(places);
        namesInUse = own.added.stream().map(Protocol::name).toList();
        return own;
    }

    /**
     * Loads the user's classes again, now with their {@code assert} statements checked. Only runs in which a failed one crashes
     * its node need that; others go on ignoring them, as Java does.
     *
     * @return whether there are new classes, for which scenarios must be loaded again
     */
    public static boolean checkAssertions() {
        OwnProtocols own = open;
        if (own == null || own.asserts || own.found.isEmpty()) {
            return false;
        }
        own.asserts = true;
        List<Protocol> ofJava = own.added.stream()
                .filter(one -> !(one instanceof ProgramProtocol))
                .toList();
        ofJava.forEach(Protocols::remove);
        own.added.removeAll(ofJava);
        try {
            Objects.requireNonNull(own.classes).close();
            own.loadClasses();
        } catch (IOException | UnusableProtocolException e) {
            throw new IllegalStateException("what was loaded cannot be loaded again", e);
        }
        return true;
    }

    private void load(List<Path> places) throws UnusableProtocolException {
        for (Path place : places) {
            Program program = Program.in(place);
            if (program != null) {
                add(place, protocolOf(place, program));
            } else if (found.put(place, classesOf(place)) != null) {
                throw new UnusableProtocolException(place, "it is given twice");
            }
        }
        loadClasses();
    }

    private void loadClasses() throws UnusableProtocolException {
        List<URL> urls = new ArrayList<>();
        for (Path folderOrJar : found.values()) {
            urls.add(url(folderOrJar));
        }
        URLClassLoader loader = new URLClassLoader(
                LOADER, urls.toArray(URL[]::new), OwnProtocols.class.getClassLoader());
        if (asserts) {
            loader.setDefaultAssertionStatus(true);
        }
        classes = loader;
        Map<Path, Path> left = new LinkedHashMap<>(found);
        List<String> names = new ArrayList<>(List.of("dev.anachron."));
        for (Path place = next(left, names); place != null; place = next(left, names)) {
            names.addAll(add(place, Objects.requireNonNull(left.remove(place))));
        }
        // What is left are the libraries of those protocols. Without any protocol, the first gets
        // the error.
        if (!left.isEmpty() && left.size() == found.size()) {
            Map.Entry<Path, Path> first = left.entrySet().iterator().next();
            add(first.getKey(), first.getValue());
        }
    }

    /** The first place that may hold a protocol, since it refers to one of these names; null if there is none. */
    private static @Nullable Path next(Map<Path, Path> places, List<String> names) {
        return places.entrySet().stream()
                .filter(one -> !LibraryJar.isUnrelated(one.getValue(), names))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
    }

    private static ProgramProtocol protocolOf(Path place, Program program)
            throws UnusableProtocolException {
        try {
            return new ProgramProtocol(program);
        } catch (MisbehavedProgramException e) {
            throw new UnusableProtocolException(place, String.valueOf(e.getMessage()));
        }
    }

    private void add(Path place, ProgramProtocol program) throws UnusableProtocolException {
        if (added.stream().anyMatch(ProgramProtocol.class::isInstance)) {
            throw new UnusableProtocolException(
                    place, "there is a program already, and all nodes run the same");
        }
        Protocols.add(program);
        added.add(program);
    }

    /** Remarks for the user about the runs of programs. */
    public List<String> remarks() {
        return added.stream()
                .filter(ProgramProtocol.class::isInstance)
                .flatMap(program -> ((ProgramProtocol) program).remarks().stream())
                .toList();
    }

    private Path classesOf(Path place) throws UnusableProtocolException {
        if (!Files.exists(place)) {
            throw new UnusableProtocolException(place, "there is no such file or folder");
        }
        if (!place.toString().endsWith(SOURCE)) {
            return place;
        }
        try {
            if (compiled == null) {
                compiled = new Compiled();
            }
            return compiled.classesOf(place);
        } catch (NoClassDefFoundError e) {
            throw new UnusableProtocolException(place, Compiled.NO_COMPILER);
        }
    }

    private static URL url(Path place) throws UnusableProtocolException {
        try {
            return place.toAbsolutePath().toUri().toURL();
        } catch (IOException e) {
            throw new UnusableProtocolException(place, String.valueOf(e.getMessage()));
        }
    }

    /** Adds the protocols of a place, and returns the names of all its types that other protocols may extend. */
    private List<String> add(Path place, Path found) throws UnusableProtocolException {
        int before = added.size();
        List<String> types = new ArrayList<>();
        for (String name : classNames(place, found)) {
            Class<?> type = load(place, name);
            if (Protocol.class.isAssignableFrom(type)) {
                types.add(name);
                if (!Modifier.isAbstract(type.getModifiers())) {
                    add(place, type);
                }
            }
        }
        if (added.size() == before) {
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
            for (Path file : files.filter(one -> one.toString().endsWith(SOURCE))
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
            return Class.forName(name, false, classes);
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
            describe(place, protocol);
            Protocols.add(protocol);
            added.add(protocol);
        } catch (InvocationTargetException e) {
            throw new UnusableProtocolException(
                    place, type.getName() + " cannot be made: " + e.getCause());
        } catch (IllegalArgumentException e) {
            throw new UnusableProtocolException(place, String.valueOf(e.getMessage()));
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new UnusableProtocolException(place, type.getName() + " cannot be made: " + e);
        }
    }

    /** Checks that the protocol returns what every command needs. */
    private static void describe(Path place, Protocol protocol) throws UnusableProtocolException {
        String type = protocol.getClass().getName();
        try {
            Objects.requireNonNull(protocol.name(), "its name() is null");
            Objects.requireNonNull(protocol.summary(), "its summary() is null");
            Objects.requireNonNull(protocol.settings(), "its settings() is null")
                    .forEach(setting ->
                            Objects.requireNonNull(setting, "one of its settings() is null"));
        } catch (RuntimeException | LinkageError e) {
            String line = lineAtFault(e);
            throw new UnusableProtocolException(
                    place,
                    type + " cannot be used: " + (e.getMessage() == null ? e : e.getMessage())
                            + (line == null ? "" : "\n  in " + line));
        }
    }

    /**
     * The names of classes in alphabetical order, so that protocols are always listed in the same
     * order.
     */
    private static List<String> classNames(Path place, Path found)
            throws UnusableProtocolException {
        try {
            return Files.isDirectory(found) ? inFolder(found) : inJar(found);
        } catch (ZipException e) {
            throw new UnusableProtocolException(
                    place,
                    "this is no jar; expected one, a folder of classes, a file in Java or a program"
                            + " (a script begins with #! or ends with .py or .js)");
        } catch (IOException | UncheckedIOException e) {
            throw new UnusableProtocolException(place, "it cannot be read: " + e.getMessage());
        }
    }

    private static List<String> inFolder(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return names(files.map(file -> folder.relativize(file).toString()));
        }
    }

    private static List<String> inJar(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            return names(file.stream().map(ZipEntry::getName));
        }
    }

    private static List<String> names(Stream<String> files) {
        return files.filter(file -> file.endsWith(CLASS) && !file.endsWith("-info.class"))
                .filter(file -> !file.startsWith("META-INF"))
                .map(file -> file.substring(0, file.length() - CLASS.length())
                        .replace(File.separatorChar, '.')
                        .replace('/', '.'))
                .sorted()
                .toList();
    }

    @Override
    public void close() {
        added.forEach(Protocols::remove);
        open = null;
        inUse = List.of();
        namesInUse = List.of();
        try {
            if (classes != null) {
                classes.close();
            }
            if (compiled != null) {
                compiled.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether a scenario must be loaded again, since the classes that it needs have changed; see {@link #checkAssertions}. */
    public static boolean changeFor(Scenario scenario) {
        return scenario.variants().stream()
                        .anyMatch(variant -> variant.setup().cluster().work().exceptionsCrash())
                && checkAssertions();
    }
}

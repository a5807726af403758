package dev.anachron.plugin;

import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.program.JavaProgramClasses;
import dev.anachron.program.Program;
import dev.anachron.program.ProgramProtocol;
import dev.anachron.program.language.MissingToolException;
import dev.anachron.protocol.Protocols;
import dev.anachron.report.content.JarChecksum;
import dev.anachron.scenario.Scenario;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Settings;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads the user's code given with {@code --with} (jars, classes, sources or a program) and
 * registers its protocols, so that scenarios can name them until this object is closed. The static
 * methods describe the code that is loaded now.
 */
public final class OwnProtocols implements AutoCloseable {
    private static final String SOURCE = ".java";

    /**
     * The jars and folders in use, for a second Java process and for commands that repeat a run.
     */
    private static volatile List<Path> inUse = List.of();

    private static volatile List<String> namesInUse = List.of();

    private static volatile @Nullable OwnProtocols current;

    private final List<CodeLocation> locations = new ArrayList<>();
    private final List<JarChecksum> jars = new ArrayList<>();

    private final List<Path> code = new ArrayList<>();
    private boolean checksAsserts;

    private final List<Protocol> registered = new ArrayList<>();
    /**
     * Null without source files, since a Java installation without a compiler lacks the classes
     * that this one needs.
     */
    private @Nullable Compiled compiled;

    private final JavaProtocols classes = new JavaProtocols();

    private final List<String> arguments;

    private final Safeguards safeguards;

    private OwnProtocols(List<String> arguments, Safeguards safeguards) {
        this.safeguards = safeguards;
        this.arguments = List.copyOf(arguments);
    }

    /** The jars and folders whose protocols scenarios can name now. */
    public static List<Path> inUse() {
        return inUse;
    }

    /** Whether the protocols in use host a library. */
    public static boolean hostLibrary() {
        OwnProtocols loaded = current;
        return loaded != null && loaded.classes.areRewritten();
    }

    /** As {@link #inUse}, with the program in place of a folder of sources. */
    static List<Path> codeInUse() {
        OwnProtocols loaded = current;
        return loaded == null ? List.of() : loaded.code;
    }

    /** The checksums of the jars in use. */
    public static List<JarChecksum> jars() {
        OwnProtocols loaded = current;
        return loaded == null ? List.of() : List.copyOf(loaded.jars);
    }

    /** The names of the protocols in use. */
    public static List<String> namesInUse() {
        return namesInUse;
    }

    /** The last line of a user's protocol in a stack trace; null if there is none. */
    public static @Nullable String lineAtFault(Throwable failure) {
        return Stream.of(failure.getStackTrace())
                .filter(frame -> JavaProtocols.LOADER.equals(frame.getClassLoaderName()))
                .map(frame -> frame.getClassName() + "." + frame.getMethodName() + " ("
                        + frame.getFileName() + ":" + frame.getLineNumber() + ")")
                .findFirst()
                .orElse(null);
    }

    /** The arguments of the program in use. */
    public static List<String> argumentsInUse() {
        OwnProtocols loaded = current;
        return loaded == null ? List.of() : loaded.arguments;
    }

    /**
     * Loads the protocols from these jars, folders and source files, with arguments for the program
     * among them.
     */
    public static OwnProtocols from(List<Path> places, List<String> arguments)
            throws UnusableProtocolException {
        return from(places, arguments, new Safeguards.None());
    }

    /** Loads protocols with safeguards, since their code may be a student's. */
    public static OwnProtocols from(
            List<Path> places, List<String> arguments, Safeguards safeguards)
            throws UnusableProtocolException {
        OwnProtocols loaded = new OwnProtocols(arguments, safeguards);
        if (places.isEmpty()) {
            return loaded;
        }
        try {
            loaded.load(places);
        } catch (UnusableProtocolException e) {
            loaded.close();
            throw e;
        }
        current = loaded;
        inUse = List.copyOf(places);
        namesInUse = loaded.registered.stream().map(Protocol::name).toList();
        return loaded;
    }

    /**
     * Loads the user's classes again, now with their {@code assert} statements checked. Only runs
     * in which a failed one crashes its node need that; others go on ignoring them, as Java does.
     *
     * @return whether there are new classes, for which scenarios must be loaded again
     */
    public static boolean checkAssertions() {
        OwnProtocols loaded = current;
        if (loaded == null || loaded.checksAsserts || loaded.locations.isEmpty()) {
            return false;
        }
        loaded.checksAsserts = true;
        List<Protocol> javaProtocols = loaded.registered.stream()
                .filter(protocol -> !(protocol instanceof ProgramProtocol))
                .toList();
        javaProtocols.forEach(Protocols::remove);
        loaded.registered.removeAll(javaProtocols);
        try {
            loaded.classes.close();
            loaded.loadClasses();
        } catch (IOException | UnusableProtocolException e) {
            throw new IllegalStateException("what was loaded cannot be loaded again", e);
        }
        return true;
    }

    private void load(List<Path> places) throws UnusableProtocolException {
        boolean onlySources = safeguards instanceof Safeguards.Secret;
        for (Path given : places) {
            if (onlySources && Files.exists(given, LinkOption.NOFOLLOW_LINKS)) {
                Submission.files(given); // refuses links before anything follows one
            }
            Path submission = SourceZip.unpacked(given, onlySources);
            try {
                Path place = Submission.codeIn(submission, onlySources);
                code.add(place);
                Program program = Program.in(place);
                if (program != null) {
                    add(place, protocolOf(given, submission, place, program));
                } else if (locations.stream().anyMatch(other -> other.given().equals(place))) {
                    throw new UnusableProtocolException(place, "it is given twice");
                } else {
                    addJava(place, classesOf(place));
                }
            } catch (UnusableProtocolException e) {
                String why = e.reason().replace(submission + File.separator, "");
                boolean asGiven = submission.equals(given) || e.isOfMachine();
                throw asGiven ? e : new UnusableProtocolException(given, why);
            }
        }
        if (!locations.isEmpty()) {
            loadClasses();
        }
    }

    private void addJava(Path place, Path folder) throws UnusableProtocolException {
        JavaProgramClasses program;
        try {
            boolean isSource = place.toString().endsWith(SOURCE);
            if (isSource && !(safeguards instanceof Safeguards.None)) {
                AllowedCode.check(place, folder);
            } else if (safeguards instanceof Safeguards.Secret) {
                throw new UnusableProtocolException(
                        place,
                        "it is no program and no source file; hand in the source, since jars and classes need --trusted");
            }
            program = isSource ? JavaProgramClasses.in(folder) : null;
        } catch (IOException | MisbehavedProgramException e) {
            throw new UnusableProtocolException(place, String.valueOf(e.getMessage()));
        }
        if (program != null) {
            add(place, new ProgramProtocol(place, program));
        } else {
            CodeLocation location = CodeLocation.of(place, folder);
            locations.add(location);
            jars.addAll(location.checksums());
        }
    }

    private void loadClasses() throws UnusableProtocolException {
        for (ProtocolFinder.Found loadedClass : classes.load(locations, checksAsserts)) {
            try {
                Protocols.add(loadedClass.protocol());
            } catch (IllegalArgumentException e) {
                throw new UnusableProtocolException(
                        loadedClass.place(), String.valueOf(e.getMessage()));
            }
            registered.add(loadedClass.protocol());
        }
    }

    private ProgramProtocol protocolOf(Path given, Path submission, Path place, Program program)
            throws UnusableProtocolException {
        try {
            return safeguards instanceof Safeguards.Secret secret && program.isProcess()
                    ? ConfinedCopy.of(given, submission, place, arguments, secret)
                    : new ProgramProtocol(program.with(arguments));
        } catch (MissingToolException | IOException e) {
            throw UnusableProtocolException.ofMachine(place, String.valueOf(e.getMessage()));
        } catch (MisbehavedProgramException e) {
            throw new UnusableProtocolException(place, String.valueOf(e.getMessage()));
        }
    }

    private void add(Path place, ProgramProtocol program) throws UnusableProtocolException {
        if (programs().findAny().isPresent()) {
            throw new UnusableProtocolException(
                    place, "there is a program already, and all nodes run the same");
        }
        Protocols.add(program);
        registered.add(program);
    }

    /** Remarks for the user about the runs of programs. */
    public List<String> remarks() {
        return programs().flatMap(program -> program.remarks().stream()).toList();
    }

    public Stream<ProgramProtocol> programs() {
        return registered.stream()
                .filter(ProgramProtocol.class::isInstance)
                .map(ProgramProtocol.class::cast);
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
            throw UnusableProtocolException.ofMachine(place, Compiled.NO_COMPILER);
        }
    }

    @Override
    public void close() {
        registered.forEach(Protocols::remove);
        programs().forEach(ProgramProtocol::end);
        current = null;
        inUse = List.of();
        namesInUse = List.of();
        try {
            classes.close();
            if (compiled != null) {
                compiled.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Whether a scenario must be loaded again, since the classes that it needs have changed; see
     * {@link #checkAssertions}.
     */
    public static boolean changeFor(Scenario scenario) {
        return scenario.variants().stream()
                        .anyMatch(variant -> variant.setup().cluster().work().exceptionsCrash())
                && checkAssertions();
    }

    /** Whether these are the settings of programs that must note every fact. */
    public static boolean claimCompleteFacts(Settings settings) {
        return ProgramProtocol.isOn(ProgramProtocol.COMPLETE_FACTS, settings);
    }
}

package dev.anachron.run.replay;

import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.program.process.TemporaryFolders;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.JsonLines;
import dev.anachron.result.TraceLines;
import dev.anachron.result.TraceReader;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Setup;
import dev.anachron.store.TraceStores;

import java.io.BufferedReader;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a scenario in a new Java process. Its locale, time zone, encoding and current folder are
 * unusual, to find programs that depend on them. For a user's protocol it also has other identity
 * hash codes than this process, and the opposite order of {@code Set.of}.
 *
 * <p>The new process reads {@code scenario.yaml}. For each variant it writes a summary: the hash,
 * then the number of draws and the name of each random stream, and an empty line. Then it waits.
 * After {@code trace}, it sends the lines of {@code trace.jsonl} and an empty one. After
 * {@code next}, it continues with the next variant. So equal traces are neither written nor sent.
 */
public final class FreshRun implements AutoCloseable {
    private static final String SCENARIO = "scenario.yaml";
    private static final String TRACE = "trace";
    private static final String FAILED = "failed: ";
    private static final String NEXT = "next";
    private static final String ARGUMENTS = "--";
    private static final String NUMBER_PROPERTY = "anachron.process";

    /**
     * Each new Java has the other order of {@code Set.of} by a chance of one half. After this many
     * starts, any order is accepted.
     */
    private static final int STARTS_AT_MOST = 20;

    /** Loads the scenario's file. Tests can replace this to add a protocol. */
    public interface Loader {
        Scenario load(Source source) throws InvalidScenarioException;
    }

    private final Path workFolder;
    private final Process process;
    private final BufferedReader answers;
    private final PrintStream commands;

    private FreshRun(Path workFolder, Process process) {
        this.workFolder = workFolder;
        this.process = process;
        this.answers = new BufferedReader(
                new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        this.commands = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
    }

    /**
     * Starts the process.
     *
     * @param main the class whose main method calls {@link #serve}
     * @param number differs for each process, from 1
     */
    static FreshRun start(Loaded loaded, Class<?> main, int number)
            throws IOException, CannotWriteException {
        boolean checksOrder = main == FreshRun.class && !OwnProtocols.inUse().isEmpty();
        for (int start = 1; ; start++) {
            FreshRun fresh = begin(loaded, main, number);
            if (!checksOrder || !fresh.answer().equals(orderOfSets()) || start == STARTS_AT_MOST) {
                fresh.commands.print(checksOrder ? NEXT + "\n" : "");
                return fresh;
            }
            fresh.close();
        }
    }

    /**
     * The order in which {@code Set.of} iterates. Java chooses it at its start
     * (java.util.ImmutableCollections, REVERSE).
     */
    private static String orderOfSets() {
        return Set.of(1, 2).toString();
    }

    private static FreshRun begin(Loaded loaded, Class<?> main, int number)
            throws IOException, CannotWriteException {
        Path workFolder = newWorkFolder();
        Files.writeString(workFolder.resolve(SCENARIO), loaded.resolvedYaml());
        Process process = new ProcessBuilder(command(main, number))
                .directory(workFolder.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        return new FreshRun(workFolder, process);
    }

    private static Path newWorkFolder() throws CannotWriteException {
        try {
            return Files.createTempDirectory("anachron-verify");
        } catch (IOException e) {
            throw new CannotWriteException("no folder can be made for the second run in "
                    + System.getProperty("java.io.tmpdir") + ", the folder for temporary files");
        }
    }

    private static List<String> command(Class<?> main, int number) {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        // A user's protocol may read properties. Those below replace these.
        Stream.of(ProcessHandle.current().info().arguments().orElse(new String[0]))
                .filter(word -> word.startsWith("-D") && !OwnProtocols.inUse().isEmpty())
                .forEach(command::add);
        command.addAll(List.of(
                "-XX:+IgnoreUnrecognizedVMOptions",
                OwnProtocols.hostLibrary() ? "-XX:TieredStopAtLevel=1" : "-XX:+TieredCompilation",
                "-Duser.language=tr",
                "-Duser.country=TR",
                "-Duser.timezone=Pacific/Chatham",
                "-Dfile.encoding=ISO-8859-9",
                "-D" + NUMBER_PROPERTY + "=" + number,
                "-cp",
                absoluteClassPath(),
                main.getName()));
        OwnProtocols.inUse().forEach(place -> command.add(place.toAbsolutePath().toString()));
        if (!OwnProtocols.argumentsInUse().isEmpty()) {
            command.add(ARGUMENTS);
            command.addAll(OwnProtocols.argumentsInUse());
        }
        return command;
    }

    private static String absoluteClassPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    // In this process

    /** The summary of the next variant. */
    Account account() throws IOException {
        String hash = answer();
        SortedMap<String, Long> draws = new TreeMap<>();
        for (String line = answer(); !line.isEmpty(); line = answer()) {
            String[] words = line.split(" ", 2);
            draws.put(words[1], Long.valueOf(words[0]));
        }
        return new Account(hash, draws);
    }

    private String answer() throws IOException {
        String line = answers.readLine();
        if (line == null) {
            throw new IOException("the second Java ended too early");
        }
        if (line.startsWith(FAILED)) {
            throw new IOException(
                    "the run fails in a fresh Java: " + line.substring(FAILED.length()));
        }
        return line;
    }

    /** The trace of the last variant, which must be read to its end. */
    TraceLines trace() {
        commands.println(TRACE);
        return new TraceReader("the trace of the second Java", answers);
    }

    void next() {
        commands.println(NEXT);
    }

    @Override
    public void close() throws IOException {
        commands.close();
        answers.close();
        process.onExit().join();
        TemporaryFolders.delete(workFolder); // with all that a program has left there
    }

    // In the new process

    /**
     * Runs the new process.
     *
     * @param args the places of the user's protocols; after {@code --}, the arguments of a program
     */
    public static void main(String[] args) throws Exception {
        if (args.length > 0) {
            System.out.println(orderOfSets());
            if (System.in.readNBytes(NEXT.length() + 1).length == 0) {
                return;
            }
            // HotSpot gives each process the same series of identity hash codes, so some are
            // skipped.
            Stream.generate(Object::new)
                    .limit(Integer.getInteger(NUMBER_PROPERTY, 1))
                    .forEach(System::identityHashCode);
        }
        List<Path> places = Stream.of(args)
                .takeWhile(word -> !word.equals(ARGUMENTS))
                .map(Path::of)
                .toList();
        OwnProtocols own = OwnProtocols.from(
                places, Stream.of(args).skip(places.size() + 1L).toList());
        serve(source -> ScenarioLoader.load(source, Overrides.NONE).scenario());
        own.close();
    }

    /** Runs all variants as requested. */
    public static void serve(Loader loader) throws IOException, InvalidScenarioException {
        Scenario scenario = loader.load(new Source(SCENARIO, Files.readString(Path.of(SCENARIO))));
        BufferedReader commands =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (PrintStream out = new PrintStream(
                new FileOutputStream(FileDescriptor.out), false, StandardCharsets.UTF_8)) {
            for (Scenario.Variant variant : scenario.variants()) {
                if (!serve(variant.setup(), scenario.seed(), commands, out)) {
                    return;
                }
            }
        }
    }

    /** Runs one variant; returns false if no other one is requested. */
    private static boolean serve(Setup setup, long seed, BufferedReader commands, PrintStream out)
            throws IOException {
        try (TraceStores stores = TraceStores.temporary()) {
            Run run;
            try {
                run = Simulation.of(setup, seed).into(stores.store()).run();
            } catch (RuntimeException | StackOverflowError e) { // of the protocol
                out.print(FAILED + String.valueOf(e.getMessage()).replace('\n', ' ') + "\n");
                return false;
            }
            printSummary(run, out);
            String request = commands.readLine();
            if (TRACE.equals(request)) {
                printTrace(run, out);
                request = commands.readLine();
            }
            return request != null;
        }
    }

    private static void printSummary(Run run, PrintStream out) {
        out.print(run.trace().hash() + "\n");
        run.draws().forEach((stream, count) -> out.print(count + " " + stream + "\n"));
        out.print("\n");
        out.flush();
    }

    private static void printTrace(Run run, PrintStream out) throws IOException {
        JsonLines.trace(run.trace()).writeTo(out);
        out.print("\n");
        out.flush();
    }
}

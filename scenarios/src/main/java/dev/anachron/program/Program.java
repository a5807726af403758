package dev.anachron.program;

import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.guest.Sandbox;
import dev.anachron.program.language.FileStart;
import dev.anachron.program.language.GoPackage;
import dev.anachron.program.language.Interpreters;
import dev.anachron.program.process.Launcher;
import dev.anachron.program.process.SteppedProcess;
import dev.anachron.program.process.TemporaryFolders;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A program that the user named on the command line. Detects its kind, and builds the command that
 * starts it.
 *
 * @param file the file that the user named
 * @param command the command that starts it; empty for WebAssembly, which runs in a sandbox, and
 *     for sources in Go
 * @param arguments the user's further words for that command
 */
public record Program(Path file, List<String> command, List<String> arguments) {
    private static final String WEB_ASSEMBLY = "\0asm";
    private static final String ENV_SHEBANG = "#!/usr/bin/env ";
    private static final Pattern SHEBANG =
            Pattern.compile("#!.*[/ ](python|node|ruby|perl)[\\d.]*((?: .*)?)");
    private static final int FIRST_LINE_BYTES = 80;
    private static final int CODE_AT_MOST = 1 << 25;

    private static final Map<String, String> INTERPRETERS = Map.of(
            "py", "python3", "js", "node", "mjs", "node", "rb", "ruby", "pl", "perl", "sh", "sh");

    /** A program without arguments. */
    public Program(Path file, List<String> command) {
        this(file, command, List.of());
    }

    /** This program with these arguments. */
    public Program with(List<String> words) {
        return new Program(file, command, List.copyOf(words));
    }

    /** The program in a file; null if the file cannot be started. */
    public static @Nullable Program in(Path file) {
        String path = file.toAbsolutePath().toString();
        if (GoPackage.isAt(file)) {
            return new Program(file, List.of());
        }
        if (!Files.isRegularFile(file) || path.endsWith(".jar")) {
            return null;
        }
        String magic = FileStart.begin(file);
        if (magic.equals(WEB_ASSEMBLY)) {
            return new Program(file, List.of());
        }
        if (Files.isExecutable(file) && startsLikeProgram(magic)) {
            String line = firstLine(file);
            String named = line.startsWith(ENV_SHEBANG) ? line.substring(ENV_SHEBANG.length()) : "";
            String found = Interpreters.behind(named.strip());
            // Windows ignores the first line, and Unix takes its carriage return for a part of the
            // name.
            if (!path.endsWith(".py") || !(line.endsWith("\r") || File.separatorChar != '/')) {
                return new Program(
                        file, found.equals(named.strip()) ? List.of(path) : List.of(found, path));
            }
        }
        String ending = path.substring(path.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        String interpreter = INTERPRETERS.get(ending);
        return interpreter == null
                ? null
                : new Program(file, List.of(Interpreters.behind(interpreter), path));
    }

    /**
     * This program, ready to be started.
     *
     * @throws MisbehavedProgramException if it has to be built, and that fails
     */
    Program built(Launcher launcher, Consumer<String> remarks) {
        try {
            List<String> words =
                    launcher.confines() ? interpretedIn(launcher) : new ArrayList<>(command);
            if (isGo()) {
                words.add(new GoPackage(file, launcher)
                        .build(TemporaryFolders.untilExit("anachron-go"), isStepped(), remarks)
                        .toString());
            } else if (command.isEmpty() && !arguments.isEmpty()) {
                throw new MisbehavedProgramException("a program in WebAssembly takes no arguments");
            }
            words.addAll(arguments);
            return new Program(file, List.copyOf(words));
        } catch (IOException e) {
            throw new MisbehavedProgramException("it cannot be built: " + e.getMessage());
        }
    }

    /**
     * The command with an interpreter of this machine, which is tried first. A path that the script
     * names is never trusted.
     */
    private List<String> interpretedIn(Launcher launcher) throws IOException {
        List<String> words = new ArrayList<>(command);
        Matcher named = SHEBANG.matcher(firstLine(file).strip());
        if (words.size() == 1 && named.matches()) {
            words.addFirst(Interpreters.behind(named.group(1).replace("python", "python3")));
            Matcher options = Pattern.compile("\\S+").matcher(named.group(2));
            words.addAll(1, options.results().map(MatchResult::group).toList());
        }
        if (words.size() > 1) {
            words.set(0, Interpreters.offeredTo(launcher, words.getFirst()).toString());
        }
        return words;
    }

    /** Whether the program runs outside Anachron; WebAssembly does not. */
    public boolean isProcess() {
        return !command.isEmpty() || isGo();
    }

    /**
     * The interpreter, the script and its arguments; empty unless it is a script for plain
     * {@code python3}.
     */
    List<String> asPython() {
        if (command.isEmpty()
                || command.getFirst().matches("(.*[/\\\\])?python[3.\\d]*(\\.exe)?")) {
            return command;
        }
        String line = firstLine(file);
        if (!line.matches("#!(/usr/bin/env |/\\S*/)python3")) {
            return List.of();
        }
        List<String> words = new ArrayList<>(command);
        words.addFirst(line.startsWith(ENV_SHEBANG) ? "python3" : line.substring(2));
        return Collections.unmodifiableList(words);
    }

    /**
     * Whether the program is a package of sources in Go, which is built to read the virtual clock
     * by itself.
     */
    boolean isGo() {
        return GoPackage.isAt(file);
    }

    /**
     * Whether the program is a finished binary that asks the system itself for the time: a static
     * one, or one of Go.
     */
    public boolean isStatic() {
        if (!FileStart.begin(file).equals("\u007fELF")) {
            return false;
        }
        // Both the name of the dynamic loader and Go's note are near the beginning.
        String head = FileStart.head(file, 1 << 16);
        return !head.contains("/ld-") || head.contains("\4\0\0\0Go\0\0");
    }

    /**
     * Explains why the program did not start. Mostly its first line names an interpreter that is
     * not installed.
     */
    String obstacle(IOException refusal) {
        String named = firstLine(file);
        return named.startsWith("#!")
                ? "its first line names '" + named.substring(2).replace("\r", "\\r") + "'"
                        + (named.endsWith("\r") ? "; save it with the line ends of Unix" : "")
                        + " (" + refusal.getMessage() + ")"
                : String.valueOf(refusal.getMessage());
    }

    private static String firstLine(Path file) {
        return FileStart.head(file, FIRST_LINE_BYTES).split("\n", 2)[0];
    }

    /** Checks the first bytes, since some systems call every file executable. */
    private static boolean startsLikeProgram(String magic) {
        return magic.startsWith("#!")
                || magic.equals("\u007fELF")
                || magic.startsWith("MZ")
                || magic.startsWith("\u00cf") // Mach-O
                || magic.startsWith("\u00ca");
    }

    /**
     * The program's code, ready to run in a sandbox; null if the program runs as a process.
     *
     * @throws MisbehavedProgramException if no sandbox can run it
     */
    Sandbox.@Nullable Opened sandboxed() {
        if (!command.isEmpty()) {
            return null;
        }
        Sandbox sandbox = ServiceLoader.load(Sandbox.class)
                .findFirst()
                .orElseThrow(
                        () -> new MisbehavedProgramException(
                                "WebAssembly needs the dependency dev.anachron:anachron-wasm, or anachron.jar"));
        try {
            return sandbox.open(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new MisbehavedProgramException("it cannot be read: " + e.getMessage());
        }
    }

    /** Whether the program's code says that it works in steps; see {@link SteppedProcess}. */
    boolean isStepped() {
        return (isGo() ? GoPackage.files(file) : List.of(file))
                .stream()
                        .anyMatch(path ->
                                FileStart.head(path, CODE_AT_MOST).contains(SteppedProcess.STEP));
    }
}

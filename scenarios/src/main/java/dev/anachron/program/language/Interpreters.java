package dev.anachron.program.language;

import dev.anachron.program.process.Launcher;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the interpreters of scripts. Version managers such as pyenv put a script in their place,
 * which takes much longer than the interpreter's own start. Each run starts every node, so that
 * script is used only once.
 */
public final class Interpreters {
    private static final String PYTHON = "python3";

    /** The arguments with which an interpreter prints its own path. */
    private static final Map<String, List<String>> PATH_ARGUMENTS = Map.of(
            PYTHON,
            List.of("-c", "import os, sys; sys.stdout.buffer.write(os.fsencode(sys.executable))"),
            "node",
            List.of("-p", "process.execPath"),
            "ruby",
            List.of("-e", "puts RbConfig.ruby"));

    private static final int TIMEOUT_SECONDS = 20;

    private static final Map<String, String> FOUND = new ConcurrentHashMap<>();

    private Interpreters() {}

    /** The path of this interpreter if a script is in its place; otherwise its name. */
    public static String behind(String name) {
        return FOUND.computeIfAbsent(name, Interpreters::find);
    }

    private static String find(String name) {
        List<String> arguments = PATH_ARGUMENTS.get(name);
        Predicate<Path> isBinary = file -> !FileStart.begin(file).startsWith("#!");
        if (arguments == null || onPath(name).filter(isBinary).isPresent()) {
            return name;
        }
        // On Windows, python3 is at best a link to the store (docs.python.org, "Using Python on
        // Windows").
        return (name.equals(PYTHON) ? Stream.of(name, "py", "python") : Stream.of(name))
                .flatMap(alias -> askForPath(alias, arguments).stream())
                .findFirst()
                .orElse(name);
    }

    /** Whether this command starts Python 3. */
    public static boolean isPython(String command) {
        return askForPath(command, Objects.requireNonNull(PATH_ARGUMENTS.get(PYTHON)))
                .isPresent();
    }

    private static Optional<String> askForPath(String name, List<String> arguments) {
        try {
            Process probe = new ProcessBuilder(name, arguments.get(0), arguments.get(1))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String path = new String(probe.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .trim();
            return probe.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                            && probe.exitValue() == 0
                            && !path.isEmpty()
                            && new File(path).canExecute()
                    ? Optional.of(path)
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /**
     * The path of an interpreter, once it has run an empty script in a confinement.
     *
     * @throws MissingToolException if it cannot
     */
    public static Path offeredTo(Launcher launcher, String name) throws IOException {
        Path tool = Optional.of(Path.of(name))
                .filter(Path::isAbsolute)
                .or(() -> onPath(name))
                .orElseThrow(() -> new MissingToolException(
                        "'" + name + "' cannot be started; install it, or add it to the PATH"))
                .toAbsolutePath();
        launcher.offer(tool);
        Process trial = launcher.start(
                new ProcessBuilder(tool.toString()).redirectErrorStream(true), Map.of());
        trial.getOutputStream().close();
        String output = new String(trial.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (trial.onExit().join().exitValue() != 0) {
            throw new MissingToolException("a confined program cannot start " + tool
                    + "; put one from /usr first on the PATH"
                    + ("\n" + output).indent(2).stripTrailing());
        }
        return tool;
    }

    public static Optional<Path> onPath(String name) {
        String folders = Objects.requireNonNullElse(System.getenv("PATH"), "");
        return Stream.of(folders.split(File.pathSeparator, -1))
                .map(folder -> new File(folder, name))
                .filter(File::canExecute)
                .findFirst()
                .map(File::toPath);
    }
}

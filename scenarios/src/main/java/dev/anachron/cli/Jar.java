package dev.anachron.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The main class of {@code java -jar anachron.jar}. With Java's default options a run takes twice
 * as long as with the script {@code anachron}. So for such commands it starts a second Java process
 * with the options of the script.
 */
public final class Jar {
    private static final String SERIAL = "-XX:+UseSerialGC";
    private static final List<String> SHORT = List.of("-XX:TieredStopAtLevel=1", SERIAL);
    private static final List<String> MANY = List.of(
            "-XX:+UseParallelGC",
            "-XX:NewRatio=1",
            "-XX:InitialRAMPercentage=10",
            "-XX:MaxInlineLevel=6",
            "-XX:FreqInlineSize=100",
            "-XX:InlineSmallCode=1000");

    private Jar() {}

    public static void main(String[] args) throws InterruptedException {
        List<String> options = options(args.length == 0 ? "" : args[0]);
        if (options.equals(SHORT)
                && List.of(args).stream().anyMatch(arg -> arg.endsWith(".wasm"))) {
            options = List.of(SERIAL); // the interpreter of WebAssembly runs for long
        }
        Optional<String> jar = options.isEmpty() ? Optional.empty() : startedPlainly();
        if (jar.isEmpty()) {
            Main.main(args);
            return;
        }
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        command.addAll(List.of("-jar", jar.get()));
        command.addAll(List.of(args));
        Process java;
        try {
            java = new ProcessBuilder(command).inheritIO().start();
        } catch (IOException noSecondJava) {
            Main.main(args);
            return;
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(java)));
        System.exit(java.waitFor());
    }

    /**
     * The options of the script {@code anachron}; empty if the defaults are as good for this
     * command.
     */
    static List<String> options(String command) {
        return switch (command) {
            case "run", "shrink", "odds" -> SHORT;
            case "sweep", "explore", "test", "site" -> many();
            // Findings are told apart by their lines, which Java omits from exceptions that hot
            // code throws often.
            case "hunt" ->
                Stream.concat(many().stream(), Stream.of("-XX:-OmitStackTraceInFastThrow"))
                        .toList();
            default -> List.of();
        };
    }

    /** Only Java for Linux has the option for large pages. */
    private static List<String> many() {
        return Files.isDirectory(Path.of("/sys/kernel/mm/transparent_hugepage"))
                ? Stream.concat(MANY.stream(), Stream.of("-XX:+UseTransparentHugePages"))
                        .toList()
                : MANY;
    }

    /**
     * The path of the jar; empty if the user has given options for Java, which are used then, or if
     * the system does not show them. An application made by jpackage has no such options.
     */
    private static Optional<String> startedPlainly() {
        if (System.getProperty("jpackage.app-path") != null) {
            return Optional.of(System.getProperty("java.class.path"));
        }
        return ProcessHandle.current()
                .info()
                .arguments()
                .filter(given -> given.length > 1 && given[0].equals("-jar"))
                .map(given -> given[1]);
    }

    /** Passes a signal on to the command, which may still print how to continue. */
    private static void end(Process java) {
        java.destroy();
        try {
            java.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

package dev.anachron.cli;

import dev.anachron.result.ShutdownHook;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The main class of {@code java -jar anachron.jar}. With Java's default options a run takes twice
 * as long as with the script {@code anachron}. So for long commands it starts a second Java process
 * with the options of the script.
 */
public final class Jar {
    /** The commands that take long enough for a second start to pay. */
    private static final List<String> LONG_COMMANDS =
            List.of("run", "shrink", "odds", "sweep", "hunt", "explore", "test", "site");

    private Jar() {}

    public static void main(String[] args) throws InterruptedException {
        Optional<String> jar = args.length > 0 && LONG_COMMANDS.contains(args[0])
                ? jarWithoutOptions()
                : Optional.empty();
        if (jar.isEmpty()) {
            Main.main(args);
            return;
        }
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JavaOptions.of(List.of(args)));
        if (userChoseCollector()) {
            command.removeIf(option -> option.matches("-XX:[+-]Use\\w+GC"));
        }
        command.addAll(List.of("-jar", jar.get()));
        command.addAll(List.of(args));
        Process java;
        try {
            java = new ProcessBuilder(command).inheritIO().start();
        } catch (IOException noSecondJava) {
            Main.main(args);
            return;
        }
        ShutdownHook.add(() -> end(java));
        System.exit(java.waitFor());
    }

    /**
     * The path of the jar; empty if the user has given options for Java, which are used then, or if
     * the system does not show them. An application made by jpackage has no such options.
     */
    private static Optional<String> jarWithoutOptions() {
        if (System.getProperty("jpackage.app-path") != null) {
            return Optional.of(System.getProperty("java.class.path"));
        }
        return ProcessHandle.current()
                .info()
                .arguments()
                .filter(given -> given.length > 1 && given[0].equals("-jar"))
                .map(given -> given[1]);
    }

    /** The second Java inherits these variables, and refuses to start with two collectors. */
    private static boolean userChoseCollector() {
        return Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
                .map(variable -> System.getenv().getOrDefault(variable, ""))
                .anyMatch(options ->
                        options.matches("(?s).*-XX:\\+Use(G1|Z|Shenandoah|Serial|Parallel)GC.*"));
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

package dev.anachron.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures in a Java of its own, with the serial collector, so that no measurement finds the code
 * as another has warmed it up, or the heap as another has left it.
 */
final class OwnJava {
    private static final List<String> HEAP = List.of("-XX:+UseSerialGC", "-Xms3g", "-Xmx3g");

    private OwnJava() {}

    /**
     * What a class prints when it is run with some arguments.
     *
     * @param youngMegabytes the room for new objects; it should hold what one turn needs
     */
    static String run(int youngMegabytes, Class<?> main, Object... args) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(HEAP);
        command.add("-Xmn" + youngMegabytes + "m");
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        for (Object arg : args) {
            command.add(arg.toString());
        }
        return printed(command);
    }

    /** What any program prints. */
    static String printed(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException("this failed: " + String.join(" ", command));
        }
        return out;
    }
}

package dev.anachron.docs;

import dev.anachron.cli.Ran;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import tools.jackson.databind.ObjectMapper;

/**
 * One process that runs many commands in a folder, since a running Java cannot change its working
 * directory.
 */
final class CommandProcess implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Process process;

    CommandProcess(Path folder) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-Xmn300m",
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.awt.headless=true",
                        "-Dfile.encoding=UTF-8",
                        "-cp",
                        System.getProperty("java.class.path"),
                        CommandProcess.class.getName())
                .directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().remove("COLUMNS");
        process = builder.start();
    }

    Ran run(List<String> arguments) throws IOException {
        Writer requests = process.outputWriter(StandardCharsets.UTF_8);
        requests.write(JSON.writeValueAsString(arguments) + "\n");
        requests.flush();
        String answer = process.inputReader(StandardCharsets.UTF_8).readLine();
        return JSON.readValue(Objects.requireNonNull(answer, "the process has ended"), Ran.class);
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }

    public static void main(String[] args) throws IOException {
        PrintStream answers = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        System.setOut(System.err);
        BufferedReader requests =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            answers.println(JSON.writeValueAsString(Ran.of(JSON.readValue(line, String[].class))));
        }
    }
}

package dev.anachron.bench;

import dev.anachron.base.SimTime;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Starts {@code ./anachron} as a user does, in a folder and with a cache of its own, and reads the
 * clock.
 */
final class Launcher implements AutoCloseable {
    static final String SCENARIO = "dethroned-leader";
    /** A part of the last line of the answers. */
    private static final String ANSWERED = "of the scenario met.";

    private static final int PATIENCE_SECONDS = 120;

    private final Path script;
    private final Path scratch;

    /**
     * What a command took.
     *
     * @param answered the seconds until its answers were on the screen; NaN if it has none
     * @param ended the seconds until its end
     * @param out what it printed
     */
    record Took(double answered, double ended, String out) {}

    /** Prepares the launcher in this folder. */
    Launcher(Path root) throws IOException {
        this.script = root.toRealPath().resolve("anachron");
        this.scratch = Files.createTempDirectory("anachron");
    }

    /** Makes a result, and waits for the archives of classes that the first run and check leave. */
    String firstResult() throws IOException {
        String result = folder();
        took("run", SCENARIO, "--out", result);
        awaitArchives(1);
        took("check", result);
        awaitArchives(2);
        return result;
    }

    /** They are written in the background, which would disturb the measurement. */
    private void awaitArchives(int wanted) throws IOException {
        for (int second = 0; second < PATIENCE_SECONDS; second++) {
            try (Stream<Path> files = Files.list(scratch.resolve("cache/anachron"))) {
                List<Path> all = files.toList();
                if (all.size() == wanted && all.stream().allMatch(Files::isRegularFile)) {
                    return;
                }
            }
            LockSupport.parkNanos(SimTime.SECOND);
        }
        throw new IOException("Java wrote no archive of classes in " + PATIENCE_SECONDS + " s");
    }

    /** The name of a folder that is not there yet. */
    String folder() throws IOException {
        return Files.createTempDirectory(scratch, "out").resolve("new").toString();
    }

    Took took(String... args) throws IOException {
        List<String> command = new ArrayList<>(List.of(script.toString()));
        command.addAll(List.of(args));
        return took(command);
    }

    /** Any program. */
    Took took(List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(scratch.toFile())
                .redirectError(scratch.resolve("errors").toFile());
        Map<String, String> environment = builder.environment();
        environment.put("ANACHRON_JAVA_HOME", System.getProperty("java.home"));
        environment.put("ANACHRON_ENGINE", "no");
        environment.put("XDG_CACHE_HOME", scratch.resolve("cache").toString());
        long beganNanos = System.nanoTime();
        Process process = builder.start();
        double answered = Double.NaN;
        StringBuilder printed = new StringBuilder();
        try (BufferedReader out = new BufferedReader(
                new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                if (line.contains(ANSWERED)) {
                    answered = seconds(beganNanos);
                }
                printed.append(line).append('\n');
            }
        }
        int exit = process.onExit().join().exitValue();
        double ended = seconds(beganNanos);
        if (exit > 1) { // 1: a promise was broken
            throw new IOException("exit code " + exit + ": " + String.join(" ", command) + "\n"
                    + Files.readString(scratch.resolve("errors")));
        }
        return new Took(answered, ended, printed.toString());
    }

    static double seconds(long sinceNanos) {
        return (System.nanoTime() - sinceNanos) / (double) SimTime.SECOND;
    }

    @Override
    public void close() throws IOException {
        try (Stream<Path> files = Files.walk(scratch)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}

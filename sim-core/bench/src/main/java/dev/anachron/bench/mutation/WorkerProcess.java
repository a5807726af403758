package dev.anachron.bench.mutation;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Starts a {@link Worker} and limits its time from outside, since Java cannot stop a thread that
 * loops.
 */
final class WorkerProcess implements AutoCloseable {

    /** For the run that is under way when the time ends, and for each later step. */
    private static final double GRACE_SECONDS = 4;

    /** A blocked worker uses no processor time, so real time is limited to this multiple. */
    private static final int SLOWDOWN = 20;

    private final Process process;
    private final ObjectOutputStream jobs;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private double usedSeconds;

    /** The exception that ended the worker; empty if there was none. */
    private String crash = "";

    WorkerProcess() throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // Unloading a mutant would discard all compiled code that refers to it.
        command.addAll(List.of("-Xms1500m", "-Xmx1500m", "-Xnoclassgc"));
        command.add("-Xlog:disable"); // Java would print its warnings among the answers
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(
                List.of("-cp", System.getProperty("java.class.path"), Worker.class.getName()));
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        jobs = new ObjectOutputStream(process.getOutputStream());
        new Thread(this::read).start();
    }

    private void read() {
        try {
            process.inputReader().lines().forEach(lines::add);
            lines.add(Worker.CRASHED + "the worker ended");
        } catch (UncheckedIOException e) {
            lines.add(Worker.CRASHED + e);
        }
    }

    /**
     * The cells of the result. The worker has ended afterwards if the mutant did not let it become
     * idle.
     */
    String run(Job job) throws IOException, InterruptedException {
        double begun = usedSeconds();
        jobs.writeObject(job);
        jobs.reset();
        jobs.flush();
        Optional<String> prepared = next(job.seconds());
        Optional<String> result =
                prepared.isEmpty() ? prepared : next(begun + job.seconds() - usedSeconds());
        Optional<String> calm =
                result.isPresent() && next(0).isPresent() ? next(0) : Optional.empty();
        if (calm.isEmpty() || next(0).isEmpty()) {
            close();
        }
        String failure = TimedHunt.cells(
                crash.isEmpty() ? "stuck" : "crashed",
                usedSeconds - begun,
                "-",
                prepared.isEmpty() ? "PREPARING" : "HUNTING",
                crash.isEmpty() ? "-" : crash);
        return result.orElse(failure) + "\t" + calm.orElse("calm-unknown");
    }

    /** The next line; empty if the worker crashes or needs more processor time. */
    private Optional<String> next(double seconds) throws InterruptedException {
        double allowed = Math.max(0, seconds) + GRACE_SECONDS;
        double end = usedSeconds() + allowed;
        for (int waited = 0; usedSeconds() < end && waited < SLOWDOWN * allowed; waited++) {
            String line = lines.poll(1, TimeUnit.SECONDS);
            if (line != null && line.startsWith(Worker.CRASHED)) {
                crash = line.substring(Worker.CRASHED.length());
                break;
            } else if (line != null) {
                return Optional.of(line);
            }
        }
        return Optional.empty();
    }

    /** Remembers the value, since a process that has ended has none. */
    private double usedSeconds() {
        process.info().totalCpuDuration().ifPresent(used -> usedSeconds = used.toMillis() / 1e3);
        return usedSeconds;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}

package dev.anachron.bench;

import dev.anachron.cli.Main;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * How the cost of {@code anachron run} grows with the duration, for the scenarios in
 * {@code durations}. Each run is a whole process.
 */
final class GrowthWithDuration {
    private static final Path SCENARIOS = Path.of("sim-core", "bench", "durations");
    private static final int SHORT_SECONDS = 3;
    private static final int LONG_SECONDS = 30;

    private record Cost(double cpuSeconds, double historyBytes) {}

    private GrowthWithDuration() {}

    static String markdown() throws IOException {
        StringBuilder text =
                new StringBuilder(String.format(Locale.ROOT, """
                | scenario | %d s | %d s | growth | history's growth |
                |---|---|---|---|---|
                """, SHORT_SECONDS, LONG_SECONDS));
        List<Path> files;
        try (Stream<Path> listed = Files.list(SCENARIOS)) {
            files = listed.sorted().toList();
        }
        for (Path file : files) {
            System.err.println("durations: " + file);
            Cost brief = elsewhere(file, SHORT_SECONDS);
            Cost longer = elsewhere(file, LONG_SECONDS);
            text.append(String.format(
                    Locale.ROOT,
                    "| `%s` | %.1f | %.1f | %.1f | %.0f |\n",
                    file.getFileName(),
                    brief.cpuSeconds,
                    longer.cpuSeconds,
                    longer.cpuSeconds / brief.cpuSeconds,
                    longer.historyBytes / brief.historyBytes));
        }
        return text.toString();
    }

    private static Cost elsewhere(Path file, int seconds) throws IOException {
        String[] figures = OwnJava.run(256, GrowthWithDuration.class, file, seconds)
                .strip()
                .split(" ");
        return new Cost(Long.parseLong(figures[0]) / 1e9, Long.parseLong(figures[1]));
    }

    /**
     * Runs a file for some seconds, and prints the nanoseconds of processor time and the bytes of
     * the history.
     */
    public static void main(String[] args) throws IOException {
        Path folder = Files.createTempDirectory("anachron-durations");
        String[] command = {
            "run",
            args[0],
            "--set",
            "duration=" + args[1] + "s",
            "--charts",
            "none",
            "--out",
            folder.toString()
        };
        PrintWriter silent = new PrintWriter(Writer.nullWriter());
        int code = Main.run(command, silent, silent);
        long cpuNanos =
                ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
        long historyBytes = Files.size(folder.resolve("history.jsonl"));
        try (Stream<Path> written = Files.walk(folder)) {
            for (Path one : written.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(one);
            }
        }
        System.out.println(cpuNanos + " " + historyBytes);
        System.exit(code);
    }
}

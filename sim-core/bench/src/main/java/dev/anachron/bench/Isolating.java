package dev.anachron.bench;

import dev.anachron.bench.TransactionHistories.Size;
import dev.anachron.cli.bench.Timing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Judges histories of transactions from a file, as a user does, with the start of the program.
 * Peers judge the same files, alternately with ours: AWDIT if the environment names its program in
 * {@code AWDIT}, and Plume if it names its jar in {@code PLUME}.
 */
final class Isolating {
    private static final int ROUNDS = 3;
    private static final Size MILLION = new Size(1_000_000, 50, 100_000, 2);
    /**
     * Operations of histories by AWDIT's generator, whose time grows with the square of this. Plume
     * judges the short one only; it needs minutes for the other.
     */
    private static final int SHORT = 20_000;

    private static final int LONG = 200_000;
    /** A shell's report of the time that its children took. */
    private static final Pattern TIMES =
            Pattern.compile("(\\d+)m([\\d.]+)s (\\d+)m([\\d.]+)s\\s*$");

    private final Path folder;
    private final @Nullable String awdit = System.getenv("AWDIT");
    private final @Nullable String plume = System.getenv("PLUME");
    private final StringBuilder table = new StringBuilder("""
            | history | level | ours, s | AWDIT, s | Plume, s |
            |---|---|---|---|---|
            """);

    private Isolating(Path folder) {
        this.folder = folder;
    }

    public static void main(String[] args) throws IOException {
        System.out.println(Ratios.machine() + "\n" + markdown());
    }

    /** The table. */
    static String markdown() throws IOException {
        Path folder = Files.createTempDirectory("transactions");
        try {
            return new Isolating(folder).measured();
        } finally {
            for (String name :
                    List.of("registers", "lists", "generated" + SHORT, "generated" + LONG)) {
                Files.deleteIfExists(folder.resolve(name));
            }
            Files.delete(folder);
        }
    }

    private String measured() throws IOException {
        Path registers = folder.resolve("registers");
        TransactionHistories.registers(registers, MILLION);
        row("1,000,000 on registers", registers, "read-atomic", "read-atomic", null);
        row("1,000,000 on registers", registers, "transactional-causal", "causal", null);
        row("1,000,000 on registers", registers, "serializable", null, null);
        if (awdit != null) {
            generated(awdit, SHORT, "RA", "TCC");
            generated(awdit, LONG, null, null);
        }
        Path lists = folder.resolve("lists");
        TransactionHistories.lists(lists, MILLION);
        row("1,000,000 on lists", lists, "serializable", null, null);
        return table.toString();
    }

    /**
     * Histories by AWDIT's own generator, with Plume's names of the levels if it judges them, too.
     */
    private void generated(
            String program, int operations, @Nullable String atomic, @Nullable String causal)
            throws IOException {
        Path generated = folder.resolve("generated" + operations);
        seconds(List.of(
                program,
                "generate",
                "-l",
                "1000",
                "-r",
                "0.5",
                "-e",
                "" + operations,
                "-i",
                "causal",
                generated.toString()));
        String name = String.format(Locale.ROOT, "AWDIT's generator, %,d operations", operations);
        row(name, generated, "read-atomic", "read-atomic", atomic);
        row(name, generated, "transactional-causal", "causal", causal);
    }

    private void row(
            String name,
            Path history,
            String level,
            @Nullable String ofAwdit,
            @Nullable String ofPlume)
            throws IOException {
        System.err.println("transactions: " + name + ", " + level);
        List<String> ours = java(
                "-XX:Tier4InvocationThreshold=50000", // these four as ./anachron has them
                "-XX:Tier4MinInvocationThreshold=6000",
                "-XX:Tier4CompileThreshold=150000",
                "-XX:Tier4BackEdgeThreshold=400000",
                "-Xmx2g",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.anachron.cli.Main",
                "check",
                "--level",
                "strong-session-" + level,
                history.toString());
        List<String> awdits = awdit == null || ofAwdit == null
                ? List.of()
                : List.of(awdit, "check", "-i", ofAwdit, history.toString());
        List<String> plumes = plume == null || ofPlume == null
                ? List.of()
                : java("-Xmx6g", "-jar", plume, "-t", "PLUME", "-i", ofPlume, history.toString());
        double[] own = new double[ROUNDS];
        double[] first = new double[ROUNDS];
        for (int i = 0; i < ROUNDS; i++) {
            own[i] = seconds(ours);
            first[i] = awdits.isEmpty() ? 0 : seconds(awdits);
        }
        double third = plumes.isEmpty() ? 0 : seconds(plumes);
        double median = Timing.median(own);
        table.append(String.format(
                Locale.ROOT,
                "| %s | %s | %.2f | %s | %s |\n",
                name,
                level,
                median,
                peer(awdits, Timing.median(first), median),
                peer(plumes, third, median)));
    }

    private static String peer(List<String> command, double seconds, double ours) {
        if (command.isEmpty()) {
            return "";
        }
        // Shells count in hundredths of a second, so a shorter time gives no ratio.
        return seconds < 0.015
                ? "0.01 or less"
                : String.format(Locale.ROOT, "%.2f (%.2f)", seconds, seconds / ours);
    }

    private static List<String> java(String... args) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-XX:+UseSerialGC");
        command.addAll(List.of(args));
        return command;
    }

    /** The processor time of a program that accepts the history. */
    private static double seconds(List<String> command) throws IOException {
        List<String> timed =
                new ArrayList<>(List.of("sh", "-c", "\"$@\" > /dev/null || exit 1; times", "sh"));
        timed.addAll(command);
        Process process = new ProcessBuilder(timed)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Matcher times = TIMES.matcher(out);
        if (process.onExit().join().exitValue() != 0 || !times.find()) {
            throw new IOException("this failed: " + String.join(" ", command));
        }
        return seconds(times, 1) + seconds(times, 3);
    }

    private static double seconds(Matcher times, int from) {
        return 60 * Integer.parseInt(times.group(from)) + Double.parseDouble(times.group(from + 1));
    }
}

package dev.anachron.bench;

import static dev.anachron.bench.Launcher.SCENARIO;

import dev.anachron.bench.Launcher.Took;
import dev.anachron.cli.bench.PlainQueue;
import dev.anachron.cli.bench.Timing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * How long commands take on the clock, from the start of the launcher to their end. Short ones
 * alternate with a command that does less, long ones with a bare queue.
 */
final class Commands {
    private static final int SHORT_ROUNDS = 11;
    private static final int LONG_ROUNDS = 3;
    private static final int VARIANTS = 5;
    private static final int WARM_RUNS = 1_000;
    private static final int QUEUE_EVENTS = 20_000_000;

    private final Launcher launcher;
    private final String result;

    Commands(Launcher launcher) throws IOException {
        this.launcher = launcher;
        this.result = launcher.firstResult();
    }

    /** The table of short commands. */
    String start() throws IOException {
        PairedTimes times = new PairedTimes("the other");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        for (int round = 1; round <= SHORT_ROUNDS; round++) {
            System.err.println("commands: round " + round + " of " + SHORT_ROUNDS);
            double version = launcher.took(List.of(java, "--version")).ended();
            double help = launcher.took("--help").ended();
            double check = launcher.took("check", result).ended();
            double none = launcher.took("run", SCENARIO, "--no-report", "--out", launcher.folder())
                    .ended();
            Took whole = launcher.took("run", SCENARIO, "--out", launcher.folder());
            double page = launcher.took(
                            "run", SCENARIO, "--charts", "none", "--out", launcher.folder())
                    .ended();
            times.add("`--help`, beside `java --version`", help, version);
            times.add("`check` of 1,004 operations, beside `--help`", check, help);
            times.add("`run --no-report`, beside `--help`", none, help);
            if (Double.isNaN(whole.answered())) {
                throw new IOException("found no end of the answers in:\n" + whole.out());
            }
            times.add(
                    "`run` until the answers are on the screen, beside `--no-report`",
                    whole.answered(),
                    none);
            times.add("`run --charts none`, beside `--no-report`", page, none);
            times.add("`run` with its report, beside `--no-report`", whole.ended(), none);
        }
        return times.markdown();
    }

    /** The table of sweeps. */
    String sweeps() throws IOException {
        PairedTimes times = new PairedTimes("the queue");
        for (int round = 1; round <= LONG_ROUNDS; round++) {
            System.err.println("sweeps: round " + round + " of " + LONG_ROUNDS);
            for (int seeds : new int[] {100, 500}) {
                sweep(seeds, 1, times);
                sweep(seeds, 2, times);
            }
        }
        System.err.println("sweeps: after a warm-up");
        warm(times);
        return times.markdown();
    }

    private void sweep(int seeds, int jobs, PairedTimes times) throws IOException {
        Took took = launcher.took(
                "sweep",
                SCENARIO,
                "--seeds",
                "1.." + seeds,
                "--jobs",
                Integer.toString(jobs),
                "--out",
                launcher.folder());
        times.add(
                String.format(Locale.ROOT, "`sweep --jobs %d`, %,d runs", jobs, VARIANTS * seeds),
                took.ended(),
                queueSeconds());
    }

    private void warm(PairedTimes times) throws IOException {
        JsonNode rates = JsonMapper.shared()
                .readTree(launcher.took("bench", "--sweep", "--seconds", "20", "--json")
                        .out());
        double queue = queueSeconds();
        String runs = String.format(Locale.ROOT, "`bench --sweep`, %,d runs on ", WARM_RUNS);
        times.add(
                runs + "one thread", WARM_RUNS / rates.get("runsPerSecondOnOne").asDouble(), queue);
        times.add(runs + "all", WARM_RUNS / rates.get("runsPerSecondOnAll").asDouble(), queue);
    }

    /** The median of some turns, of which the first also compiles. */
    private static double queueSeconds() {
        double[] seconds = new double[5];
        for (int turn = 0; turn < seconds.length; turn++) {
            long beganNanos = System.nanoTime();
            new PlainQueue(100).run(QUEUE_EVENTS / seconds.length);
            seconds[turn] = Launcher.seconds(beganNanos) * seconds.length;
        }
        return Timing.median(seconds);
    }
}

package dev.anachron.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Runs the benchmarks round after round, all contenders in each. Absolute figures drift with the
 * machine; so a ratio is taken within a round, per processor second, and the median over the rounds
 * is what to quote.
 *
 * <p>Its main method prints the tables as Markdown; {@link Performance} writes them into a page.
 * Arguments: the number of rounds (3), and milliseconds for each iteration (1000): two of
 * measuring, and before them two of warming up, or ten where there is much to compile.
 */
public final class Ratios {
    private static final int ITERATIONS = 2;
    /** A protocol is a program, which Java takes ten seconds to compile on two processors. */
    private static final int WARM_UP_OF_PROGRAMS = 10;

    private static final int ROUNDS = 3;
    private static final int MILLIS = 1000;
    private static final String ALLOCATED = "gc.alloc.rate.norm";

    private final RatioTable table = new RatioTable();
    private final TimeValue iteration;
    private final @Nullable GoPeers peers;

    private Ratios(int iterationMillis, @Nullable GoPeers peers) {
        iteration = TimeValue.milliseconds(iterationMillis);
        this.peers = peers;
    }

    public static void main(String[] args) throws IOException, RunnerException {
        int rounds = args.length > 0 ? Integer.parseInt(args[0]) : ROUNDS;
        int millis = args.length > 1 ? Integer.parseInt(args[1]) : MILLIS;
        RatioTable table = measure(rounds, millis, GoPeers.build());
        System.out.printf(
                "%s%n%s%n%s%n%s", machine(), table.costs(), table.rates(), table.extras());
    }

    /** All of them, as often and as long as is to be quoted. */
    static RatioTable measure(@Nullable GoPeers peers) throws IOException, RunnerException {
        return measure(ROUNDS, MILLIS, peers);
    }

    private static RatioTable measure(int rounds, int iterationMillis, @Nullable GoPeers peers)
            throws IOException, RunnerException {
        Ratios ratios = new Ratios(iterationMillis, peers);
        for (int round = 1; round <= rounds; round++) {
            System.err.println("round " + round + " of " + rounds);
            ratios.hold();
            ratios.pingPong();
            ratios.raft();
            ratios.etcd(round);
            ratios.digest();
        }
        return ratios.table;
    }

    /** The sentence before a table. */
    static String machine() {
        return java() + ", serial collector; medians.\n";
    }

    static String java() {
        return "JDK %s, %s, %d processors"
                .formatted(
                        System.getProperty("java.version"),
                        processor(),
                        Runtime.getRuntime().availableProcessors());
    }

    /** Its name if Linux tells it, and otherwise its architecture. */
    private static String processor() {
        String architecture = System.getProperty("os.arch");
        try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"))) {
            return lines.filter(line -> line.startsWith("model name"))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .findFirst()
                    .orElse(architecture);
        } catch (IOException noLinux) {
            return architecture;
        }
    }

    private void hold() throws RunnerException {
        for (int pending : new int[] {100, 10_000, 1_000_000}) {
            String row = "hold " + pending + ", event";
            String[] able = Arrays.stream(Contender.values())
                    .filter(contender -> HoldBenchmark.canHold(contender, pending))
                    .filter(contender -> table.isWorthARound(row, contender))
                    .map(Contender::name)
                    .toArray(String[]::new);
            ChainedOptionsBuilder options = options(HoldBenchmark.class)
                    .param("pending", Integer.toString(pending))
                    .param("contender", able);
            for (RunResult result : new Runner(options.build()).run()) {
                double nanos = result.getPrimaryResult().getScore() * cpu(result);
                table.cost(row, contender(result), nanos);
                table.allocated(row, contender(result), secondary(result, ALLOCATED));
            }
        }
    }

    private void pingPong() throws RunnerException {
        String row = "pp20, delivery";
        String[] worth = Arrays.stream(Contender.values())
                .filter(contender -> contender != Contender.BARE)
                .filter(contender -> table.isWorthARound(row, contender))
                .map(Contender::name)
                .toArray(String[]::new);
        ChainedOptionsBuilder options = program(PingPongBenchmark.class).param("contender", worth);
        for (RunResult result : new Runner(options.build()).run()) {
            table.cost(row, contender(result), 1e9 / perCpuSecond(result, "deliveries"));
            table.allocated(row, contender(result), allocated(result, "deliveries"));
        }
    }

    private void raft() throws RunnerException {
        for (RunResult result : new Runner(program(RaftBenchmark.class).build()).run()) {
            String clients = result.getParams().getParam("clients");
            String load = clients == null ? "Raft, seeds of 32" : "Raft, clients: " + clients;
            double commits = perCpuSecond(result, "commits");
            table.cost(load + ", commit", contender(result), 1e9 / commits);
            table.allocated(load + ", event", contender(result), allocated(result, "events"));
            if (contender(result) == Contender.OURS) {
                table.rate(load, "commits", commits);
                table.rate(load, "messages", perCpuSecond(result, "messages"));
                table.rate(load, "events", perCpuSecond(result, "events"));
                table.rate(load, "runs", result.getPrimaryResult().getScore() / cpu(result));
            }
        }
    }

    /** The loads of {@link RaftBenchmark}. */
    private void etcd(int seed) throws IOException {
        if (peers == null) {
            return;
        }
        for (int clients : new int[] {1, 16, 64}) {
            GoPeers.Simulated load = peers.raft(clients, RaftBenchmark.DURATION_NANOS, seed);
            table.etcd("Raft, clients: " + clients + ", commit", load.nanosPerCommit());
        }
        RaftLoad seeds = RaftLoad.of32Commits(Contender.OURS);
        table.etcd(
                "Raft, seeds of 32, commit",
                peers.raft(seeds.clients(), seeds.durationNanos(), seed).nanosPerCommit());
    }

    private void digest() throws IOException {
        for (DigestCost load : DigestCost.values()) {
            table.digest(load.text, load.share());
        }
    }

    private ChainedOptionsBuilder program(Class<?> benchmark) {
        return options(benchmark).warmupIterations(WARM_UP_OF_PROGRAMS);
    }

    private ChainedOptionsBuilder options(Class<?> benchmark) {
        return new OptionsBuilder()
                .include("\\b" + benchmark.getSimpleName() + "\\b")
                .addProfiler(CpuProfiler.class)
                .addProfiler(GCProfiler.class)
                .verbosity(VerboseMode.SILENT)
                .shouldFailOnError(true)
                .forks(1)
                .warmupIterations(ITERATIONS)
                .warmupTime(iteration)
                .measurementIterations(ITERATIONS)
                .measurementTime(iteration);
    }

    private static Contender contender(RunResult result) {
        return Contender.valueOf(result.getParams().getParam("contender"));
    }

    private static double cpu(RunResult result) {
        return secondary(result, CpuProfiler.LABEL);
    }

    private static double perCpuSecond(RunResult result, String counter) {
        return secondary(result, counter) / cpu(result);
    }

    /** Bytes for each of what is counted. */
    private static double allocated(RunResult result, String counter) {
        double perRun = secondary(result, counter) / result.getPrimaryResult().getScore();
        return secondary(result, ALLOCATED) / perRun;
    }

    private static double secondary(RunResult result, String label) {
        Result<?> found = result.getSecondaryResults().get(label);
        return Objects.requireNonNull(found, label).getScore();
    }
}

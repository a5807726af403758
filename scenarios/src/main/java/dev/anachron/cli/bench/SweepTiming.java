package dev.anachron.cli.bench;

import dev.anachron.library.Library;
import dev.anachron.library.UnknownScenarioException;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.run.bounded.RunLimits;
import dev.anachron.search.parallel.Engine.Crew;
import dev.anachron.search.parallel.ThisMachine;
import dev.anachron.search.sweep.Experiment;
import dev.anachron.search.sweep.Task;
import dev.anachron.search.sweep.Trials;
import dev.anachron.sweep.RunLine.Ending;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures the gain of a sweep from several processors. It simulates and judges the same runs on
 * one thread and on one thread per processor, alternately. Processors share memory with each other
 * and with other programs, so the gain is less than their number; a plain queue on each thread
 * shows the possible gain. Start-up, compilation and the writing of files are not included.
 */
public final class SweepTiming {
    /** The best-known scenario: five variants with ten simulated seconds each. */
    public static final String SCENARIO = "dethroned-leader";

    /** Both clients work from the start, so that figures of different versions compare. */
    static final Overrides FULL_LOAD =
            new Overrides(List.of("clients.c2.from=0s"), null, List.of());

    private static final RunLimits LIMITS = new RunLimits(Long.MAX_VALUE, 60_000_000_000L);
    private static final double NANOS_PER_SECOND = 1e9;
    /**
     * The warm-up takes this many times as long as one measurement, since Java compiles during the
     * first ten thousand runs or so.
     */
    private static final int WARM_UP = 3;

    private static final int QUEUE_SIZE = 100;
    private static final int QUEUE_EVENTS = 1_000_000;

    private final int turns;
    private final int seeds;
    private final AtomicLong nextSeed = new AtomicLong(1);

    /**
     * The result in real time, as medians of the turns. Other programs can only slow a turn down,
     * so the fastest turn shows the speed without them.
     *
     * @param threads the number of parallel threads
     * @param alone runs per second on one thread
     * @param aloneAtBest the same in the fastest turn
     * @param together runs per second on all threads
     * @param togetherAtBest the same in the fastest turn
     * @param gain the median ratio of all threads to one thread just before
     * @param plainGain the same ratio for the events of a plain queue
     */
    public record Scaling(
            int threads,
            double alone,
            double aloneAtBest,
            double together,
            double togetherAtBest,
            double gain,
            double plainGain) {}

    /**
     * Prepares the measurement.
     *
     * @param turns the number of turns of one thread and of all threads
     * @param seeds the number of seeds per thread in a turn
     */
    public SweepTiming(int turns, int seeds) {
        this.turns = turns;
        this.seeds = seeds;
    }

    public Scaling measure(int threads) throws InterruptedException, ExecutionException {
        Crew<Task, List<Ending>> crew = new ThisMachine().crew(trials(), null, threads);
        ExecutorService workers = Executors.newFixedThreadPool(threads);
        Callable<Long> sweeping = () -> sweep(crew);
        Callable<Long> queueing = SweepTiming::queue;
        try {
            for (int turn = 0; turn < WARM_UP * turns; turn++) {
                perSecond(sweeping, workers, threads);
            }
            perSecond(queueing, workers, threads);
            double[] alone = new double[turns];
            double[] together = new double[turns];
            double[] gains = new double[turns];
            double[] plainGains = new double[turns];
            for (int turn = 0; turn < turns; turn++) {
                alone[turn] = perSecond(sweeping, workers, 1);
                together[turn] = perSecond(sweeping, workers, threads);
                gains[turn] = together[turn] / alone[turn];
                double plain = perSecond(queueing, workers, 1);
                plainGains[turn] = perSecond(queueing, workers, threads) / plain;
            }
            return new Scaling(
                    threads,
                    Timing.median(alone),
                    Arrays.stream(alone).max().orElseThrow(),
                    Timing.median(together),
                    Arrays.stream(together).max().orElseThrow(),
                    Timing.median(gains),
                    Timing.median(plainGains));
        } finally {
            workers.shutdownNow();
        }
    }

    private static Trials trials() {
        try {
            return new Experiment(new Library().find(SCENARIO), FULL_LOAD, LIMITS).trials();
        } catch (UnknownScenarioException | InvalidScenarioException e) {
            throw new IllegalStateException("a scenario of the library cannot be read", e);
        }
    }

    private long sweep(Crew<Task, List<Ending>> crew) {
        long runs = 0;
        for (int i = 0; i < seeds; i++) {
            runs += crew.run(List.of(new Task(0, nextSeed.getAndIncrement())))
                    .getFirst()
                    .size();
        }
        return runs;
    }

    private static long queue() {
        new PlainQueue(QUEUE_SIZE).run(QUEUE_EVENTS);
        return QUEUE_EVENTS;
    }

    private static double perSecond(Callable<Long> work, ExecutorService workers, int threads)
            throws InterruptedException, ExecutionException {
        long beganNanos = System.nanoTime();
        long done = 0;
        for (Future<Long> share : workers.invokeAll(Collections.nCopies(threads, work))) {
            done += share.get();
        }
        return done * NANOS_PER_SECOND / (System.nanoTime() - beganNanos);
    }
}

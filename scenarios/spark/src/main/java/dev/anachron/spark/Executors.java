package dev.anachron.spark;

import dev.anachron.search.parallel.Engine.Crew;
import dev.anachron.search.parallel.EngineException;
import java.util.List;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;
import org.jspecify.annotations.Nullable;

/**
 * Runs batches of a search's tasks on the executors of a Spark cluster. Each batch is a Spark job
 * of its own with one Spark task, so results come to the driver as they are wanted, and never all
 * at once. A Spark task that fails, or whose machine does, is tried again by Spark; its job has one
 * result nevertheless.
 */
final class Executors<T, R> implements Crew<T, R> {
    /** Enough for an executor to have the next batch at hand when it has done one. */
    private static final int BATCHES_PER_CORE = 2;

    /** With this many tasks, Spark's overhead of some milliseconds per batch hardly counts. */
    private static final int LARGEST_BATCH = 50;

    /** With few tasks, smaller batches: so that all cores are busy until the end. */
    private static final int BATCHES_PER_JOB = 4;

    private final JavaSparkContext spark;
    private final Broadcast<Baggage<T, R>> baggage;
    private final int jobs;

    Executors(JavaSparkContext spark, Baggage<T, R> baggage, @Nullable Integer jobs) {
        this.spark = spark;
        this.baggage = spark.broadcast(baggage);
        this.jobs = jobs == null ? BATCHES_PER_CORE * cores() : jobs;
    }

    /**
     * The number of cores. Spark knows it only after an executor has joined, so an empty job runs
     * first.
     */
    private int cores() {
        run(List.of());
        return spark.defaultParallelism();
    }

    @Override
    public int jobs() {
        return jobs;
    }

    @Override
    public int batch(long tasks) {
        long share = tasks / jobs / BATCHES_PER_JOB;
        return (int) Math.max(1, Math.min(LARGEST_BATCH, share));
    }

    @Override
    public List<R> run(List<T> tasks) {
        Broadcast<Baggage<T, R>> shared = baggage;
        try {
            return spark.parallelize(List.of(tasks), 1)
                    .map(batch -> shared.value().work().inTurn(batch))
                    .first();
        } catch (Exception e) { // Spark's are checked ones that its methods do not declare
            throw new EngineException("Spark gave up: " + e.getMessage());
        }
    }

    /**
     * Practically unlimited, since executors end tasks that hang, and Spark drops executors that do
     * not answer.
     */
    @Override
    public long patienceNanos() {
        return Long.MAX_VALUE / 2;
    }

    @Override
    public void close() {
        spark.close();
    }
}

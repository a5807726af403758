package dev.anachron.search.parallel;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The machines that execute the runs of a sweep or a hunt. All engines give the same files, since
 * an engine only returns the results of runs; the sweep decides their order and when to stop.
 * {@link java.util.ServiceLoader} finds engines of other modules.
 */
public interface Engine {
    /** The name for the option {@code --engine}. */
    String name();

    /**
     * Prepares the machines.
     *
     * @param master the address that the engine asks for machines; null for the default
     * @param jobs the number of parallel batches; null for as many as keep all machines busy
     * @throws EngineException if it cannot
     */
    <T, R> Crew<T, R> crew(Tasks<T, R> work, @Nullable String master, @Nullable Integer jobs);

    /** Executes runs. Several threads may call it at the same time. */
    interface Crew<T, R> extends AutoCloseable {
        /** The number of parallel batches that keep it busy. */
        int jobs();

        /** A good number of tasks in one batch, for this number of tasks. */
        int batch(long tasks);

        /**
         * The result of each task.
         *
         * @throws EngineException if they cannot be computed
         */
        List<R> run(List<T> tasks);

        /** The real time after which a batch is given up. */
        long patienceNanos();

        @Override
        void close();
    }
}

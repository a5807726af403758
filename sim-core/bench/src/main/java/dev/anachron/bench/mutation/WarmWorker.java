package dev.anachron.bench.mutation;

import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps one worker for as long as it lives, and lets Java compile the hunt in each new one. */
final class WarmWorker implements AutoCloseable {

    /** For each protocol. */
    private static final double WARM_SECONDS_AT_MOST = 4;

    private @Nullable WorkerProcess worker;

    String run(Job job) throws IOException, InterruptedException {
        if (worker == null || !worker.isAlive()) {
            worker = new WorkerProcess();
            warmUp(worker, Math.min(WARM_SECONDS_AT_MOST, job.seconds() / 2));
        }
        return worker.run(job);
    }

    private static void warmUp(WorkerProcess fresh, double seconds)
            throws IOException, InterruptedException {
        for (String protocol : MutantFinder.PROTOCOLS) {
            String result =
                    fresh.run(new Job(new PlainScenario(protocol, "", ""), Map.of(), seconds));
            if (!result.startsWith("survived") || !fresh.isAlive()) {
                throw new IllegalStateException(protocol + " fails without a mutation: " + result);
            }
        }
    }

    @Override
    public void close() {
        if (worker != null) {
            worker.close();
        }
    }
}

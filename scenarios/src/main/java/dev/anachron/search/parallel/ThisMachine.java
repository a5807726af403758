package dev.anachron.search.parallel;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Uses the processors of this machine, with one run on each. */
public final class ThisMachine implements Engine {
    public static final String NAME = "local";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public <T, R> Crew<T, R> crew(
            Tasks<T, R> work, @Nullable String master, @Nullable Integer jobs) {
        if (master != null) {
            throw new EngineException(
                    "--master belongs to an engine with other machines, for example --engine spark");
        }
        return new Processors<>(work, jobs(jobs));
    }

    /** The number of parallel runs: as requested, or one per processor. */
    public static int jobs(@Nullable Integer requested) {
        return requested == null ? Runtime.getRuntime().availableProcessors() : requested;
    }

    private record Processors<T, R>(Tasks<T, R> work, int jobs) implements Crew<T, R> {
        @Override
        public int batch(long tasks) {
            return 1;
        }

        @Override
        public List<R> run(List<T> tasks) {
            return tasks.stream().map(work::result).toList();
        }

        @Override
        public long patienceNanos() {
            return work.patienceNanos();
        }

        @Override
        public void close() {}
    }
}

package dev.anachron.search.hunt;

import java.io.Serializable;
import java.util.List;

/**
 * Some runs of a hunt that learn from each other and from no others. So rounds can run anywhere and
 * in any order, and a search that has gone astray begins again.
 *
 * @param first the number of runs in the rounds before it
 * @param nanos the real time after which it ends early
 */
public record Round(long seed, long index, long first, long runs, long nanos)
        implements Serializable {

    /** Short rounds come first, so that all processors work on a short hunt. */
    private static final List<Long> RUNS =
            List.of(50L, 50L, 100L, 100L, 200L, 200L, 400L, 400L, 500L, 500L, 500L, 1_000L);

    /**
     * The round with this index, from 0, in a hunt of this many runs. It has no runs if the hunt is
     * over by then.
     */
    static Round of(long seed, long index, long allRuns, long nanos) {
        int last = RUNS.size() - 1;
        long first = RUNS.stream()
                        .limit(Math.min(index, last))
                        .mapToLong(Long::longValue)
                        .sum()
                + Math.max(0, index - last) * RUNS.get(last);
        long planned = RUNS.get((int) Math.min(index, last));
        return new Round(seed, index, first, Math.clamp(allRuns - first, 0, planned), nanos);
    }

    /** The result of a round. */
    public record Result(HuntStatistics statistics, List<FailedRun> failedRuns)
            implements Serializable {
        static Result withoutRuns() {
            return new Result(new HuntStatistics(), List.of());
        }
    }
}

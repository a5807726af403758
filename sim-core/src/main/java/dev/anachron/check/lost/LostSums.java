package dev.anachron.check.lost;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Judges counters by their last reads. These must contain every addition that was acknowledged
 * before them, and may contain those still under way.
 */
final class LostSums {
    /**
     * Up to this many possible sums are computed. Beyond, every sum between the least and the
     * greatest counts as possible.
     */
    private static final int SUMS_AT_MOST = 200_000;

    /** By amount, the number of additions that may or may not count. */
    private final Map<Long, Integer> doubtful = new TreeMap<>();

    /** Whether the counter certainly has a value. */
    private boolean mustHaveValue;

    private long certainSum;
    private long least;
    private long greatest;

    private LostSums() {}

    static Verdict judge(History history, Set<Long> lastReads) {
        long rightReads = 0;
        for (History ofKey : history.byKey().values()) {

            for (Operation read : ofKey.operations()) {
                if (lastReads.contains(read.invokedNanos()) && read.ok()) {
                    LostSums sums = new LostSums();
                    ofKey.operations().forEach(operation -> sums.add(operation, read));
                    Verdict wrong = sums.wrong(read);
                    if (wrong != null) {
                        return wrong;
                    }
                    rightReads++;
                }
            }
        }
        return rightReads == 0
                ? Verdict.untested("There was no last read.")
                : Verdict.valid("Nothing is lost: "
                        + (rightReads == 1
                                ? "the last read shows"
                                : "all " + rightReads + " last reads show")
                        + " every acknowledged addition.");
    }

    private void add(Operation operation, Operation read) {
        if (!(operation.command() instanceof Command.Add add)) {
            return;
        }
        if (operation.ok() && operation.returnedNanos() <= read.invokedNanos()) {
            certainSum += add.delta();
            mustHaveValue = true;
        } else if (operation.outcome() != Outcome.FAIL && !read.precedes(operation)) {
            least += Math.min(0, add.delta());
            greatest += Math.max(0, add.delta());
            doubtful.merge(add.delta(), 1, Integer::sum);
        }
    }

    /** Equal additions are taken 1, 2, 4, … at a time, which gives every number of them. */
    private boolean isPossible(long sum) {
        if (sum < least || sum > greatest) {
            return false;
        }
        long[] sums = {0};
        for (Map.Entry<Long, Integer> equal : doubtful.entrySet()) {
            int left = equal.getValue();
            for (int count = 1; left > 0; count = Math.min(2 * count, left)) {
                sums = withAndWithout(sums, count * equal.getKey());
                left -= count;
                if (sums.length > SUMS_AT_MOST) {
                    return true;
                }
            }
        }
        return Arrays.binarySearch(sums, sum) >= 0;
    }

    /** Merges ascending sums with the same sums plus an amount. */
    private static long[] withAndWithout(long[] sums, long amount) {
        long[] both = new long[2 * sums.length];
        int size = 0;
        int with = 0;
        int without = 0;
        while (with < sums.length || without < sums.length) {
            boolean adds = without == sums.length
                    || (with < sums.length && sums[with] + amount < sums[without]);
            long next = adds ? sums[with++] + amount : sums[without++];
            if (size == 0 || both[size - 1] != next) {
                both[size++] = next;
            }
        }
        return Arrays.copyOf(both, size);
    }

    private @Nullable Verdict wrong(Operation read) {
        long shown = LastRead.sum(read);
        if (isPossible(shown - certainSum)) {
            return mustHaveValue && read.value().equals(Value.NIL)
                    ? Verdict.invalid(
                            read.client().owner()
                                    + " found no value in the end, although additions were acknowledged.",
                            List.of(Evidence.of(read)))
                    : null;
        }
        String unknown = least == 0 && greatest == 0
                ? ""
                : ", and additions of unknown outcome cannot account for the difference";
        return Verdict.invalid(
                read.client().owner() + " read " + shown
                        + " in the end, but the acknowledged additions come to " + certainSum
                        + unknown + ".",
                List.of(Evidence.of(read)));
    }
}

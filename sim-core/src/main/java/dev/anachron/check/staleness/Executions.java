package dev.anachron.check.staleness;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.SimTime;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An index over executed changes of one object, in the store's order. It finds the last change that
 * a read may show, and those committed before a read began. The times of calls and commits need not
 * follow that order.
 */
final class Executions {
    static final Executions NONE = new Executions(List.of());

    private final List<Execution> all;

    /** By index, the earliest call time from there on. */
    private final long[] firstCallNanos;

    /** By index, the earliest commit time from there on. */
    private final long[] firstCommitNanos;

    Executions(List<Execution> byRank) {
        all = byRank;
        firstCallNanos = new long[all.size() + 1];
        firstCommitNanos = new long[all.size() + 1];
        firstCallNanos[all.size()] = SimTime.NEVER;
        firstCommitNanos[all.size()] = SimTime.NEVER;
        for (int i = all.size() - 1; i >= 0; i--) {
            firstCallNanos[i] = Math.min(firstCallNanos[i + 1], all.get(i).beganNanos());
            firstCommitNanos[i] = Math.min(firstCommitNanos[i + 1], all.get(i).committedNanos());
        }
    }

    /** Groups changes, and keeps their order. */
    static <K> Map<K, Executions> by(Function<Execution, K> groupOf, List<Execution> changes) {
        Map<K, List<Execution>> lists = new LinkedHashMap<>();
        changes.forEach(
                execution -> lists.computeIfAbsent(groupOf.apply(execution), _ -> new ArrayList<>())
                        .add(execution));
        Map<K, Executions> groups = new LinkedHashMap<>();
        lists.forEach((key, group) -> groups.put(key, new Executions(group)));
        return groups;
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** The last change that a read may show; null for none. */
    @Nullable
    Execution lastFor(Operation read) {
        for (int place = begunBy(read.returnedNanos()) - 1; place >= 0; place--) {
            if (all.get(place).mayBeShownBy(read)) {
                return all.get(place);
            }
        }
        return null;
    }

    boolean hasCallDuring(Operation read) {
        return begunBy(read.returnedNanos()) > begunBy(read.invokedNanos() - 1);
    }

    /** The number of changes up to the last one that had begun by a moment. */
    private int begunBy(long nanos) {
        return BinarySearch.first(0, all.size(), place -> firstCallNanos[place] > nanos);
    }

    /**
     * The executions that follow an earlier one and were committed before a read began; from the
     * start if {@code earlier} is null.
     */
    List<Execution> between(@Nullable Execution earlier, Operation read) {
        List<Execution> found = new ArrayList<>();
        int next = earlier == null
                ? 0
                : firstIndex(all, execution -> execution.rank() > earlier.rank());
        for (; firstCommitNanos[next] < read.invokedNanos(); next++) {
            if (all.get(next).committedNanos() < read.invokedNanos()) {
                found.add(all.get(next));
            }
        }
        return found;
    }

    static @Nullable Execution later(@Nullable Execution left, @Nullable Execution right) {
        return left == null || (right != null && right.rank() > left.rank()) ? right : left;
    }
}
